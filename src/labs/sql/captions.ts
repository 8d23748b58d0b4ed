// The captions of the lab's events.

import type { Caption } from '../../kit/play/caption.ts';
import { verdictOf } from './advice.ts';
import { counted, durationText } from './counted.ts';
import type { LabEvent, Outcome, Tuning } from './events.ts';
import type { LabState, StatementState } from './state.ts';

/** Descriptions of a statement's transactions, by purpose. */
const COMMITS: Readonly<Record<string, string>> = {
  'reserve ids': 'The client reserves a block of IDs',
  'add index': 'The index is added to the catalog, but queries do not use it yet',
  'backfill index': 'A batch of index entries commits together with the build’s position',
  'publish index': 'The index is complete, and queries can now use it',
  'cancel index': 'The unfinished index is removed',
};

export function captionOf(event: LabEvent, state: LabState): Caption {
  switch (event.type) {
    case 'lab.ready':
      return ['Three servers start with empty disks.'];
    case 'lab.open':
      return [openCaption(state)];
    case 'lab.trial': {
      const { problem, trial, cost } = event.tuning as Tuning;
      return [problem ?? (trial ? verdictOf(trial, cost) : '')];
    }
    case 'lab.load':
      return [
        `The client loads ${counted(event.rowCount, 'row')} into `,
        { code: event.table },
        '.',
      ];
    case 'lab.statement':
      return [`Connection ${event.who} starts a statement.`];
    case 'lab.plan':
      return ['The planner chooses how to find the rows.'];
    case 'lab.read': {
      const { keyCount, strip } = event.read;
      if (keyCount === 0)
        return ['The client finds no further keys in its range of ', { code: strip }, '.'];
      return [`The client reads ${counted(keyCount, 'key')} of `, { code: strip }, '.'];
    }
    case 'lab.commit': {
      const size = counted(event.record.sizeBytes, 'byte');
      return event.record.isConflict
        ? [
            `The leader logs ${size}, finds a conflict and `,
            { concept: 'aborted', text: 'aborts' },
            ' the transaction.',
          ]
        : [`${COMMITS[event.purpose] ?? 'The transaction commits'}. The log grows by ${size}.`];
    }
    case 'lab.result':
      return [resultCaption(event.outcome, state.statements)];
    case 'lab.crash':
      return [`Server ${event.server} crashes. The other two servers have all committed data.`];
    case 'lab.restart':
      return [`Server ${event.server} restarts and catches up with the log.`];
    case 'lab.leader':
      return [`Server ${event.server} is elected `, { concept: 'leader' }, '.'];
    case 'lab.rejected':
      return [event.message];
  }
}

function openCaption({ schema }: LabState): string {
  const tables = schema.filter(({ viewSql }) => viewSql === undefined);
  const rowCount = tables.reduce((sum, table) => sum + table.rowCount, 0);
  return `The cluster now holds your ${counted(tables.length, 'table')} and ${counted(rowCount, 'row')}. Paste a query from your application’s log, and run it.`;
}

function resultCaption(outcome: Outcome, statements: readonly StatementState[]): string {
  const { who, text, keysRead, records, elapsedMs } = statements.at(-1) as StatementState;
  const { failure, columns, rowCount, changes, inTransaction } = outcome;
  if (failure) return `The statement fails: ${failure.message}.`;
  const keys = counted(keysRead, 'key');
  if (columns.length > 0) {
    const before = statements.slice(0, -1).findLast((earlier) => earlier.text === text);
    const differs = before?.outcome && !before.outcome.failure && before.keysRead !== keysRead;
    const comparison = differs
      ? ` Last time, it read ${counted(before.keysRead, 'key')} in ${durationText(before.elapsedMs)}.`
      : '';
    return `The statement reads ${keys} to return ${counted(rowCount, 'row')}, and takes ${durationText(elapsedMs)}.${comparison}`;
  }
  if (inTransaction && changes > 0)
    return `The statement changes ${counted(changes, 'row')}. The writes stay in the client until ${who} commits.`;
  if (inTransaction) return `Connection ${who} has an open transaction.`;
  if (changes > 0) return `The statement reads ${keys} and changes ${counted(changes, 'row')}.`;
  return `The statement succeeds after ${counted(records.length, 'commit')}.`;
}
