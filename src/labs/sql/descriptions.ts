// Descriptions of the lab's events.

import type { Descriptions } from '../../kit/events/description.ts';
import { counted } from '../../kit/text/format.ts';
import { code, sentence } from '../../kit/text/sentence.ts';
import { firstMisestimate } from '../../systems/sql/misestimate.ts';
import { suggestionsOf, verdictOf } from './advice.ts';
import { durationText } from './duration-text.ts';
import { type LabEvent, type Outcome, STOPPED, type Tuning } from './events.ts';
import type { LabState, StatementState } from './state.ts';

/** Descriptions of a statement's transactions, by purpose. */
const COMMITS: Readonly<Record<string, string>> = {
  'reserve ids': 'The client reserves a block of IDs',
  'add index': 'The index is added to the catalog, but queries do not use it yet',
  'backfill index': 'A batch of index entries commits together with the build’s position',
  'publish index': 'The index is complete, and queries can now use it',
  'cancel index': 'The unfinished index is removed',
  'store statistics': 'The client stores the statistics of a table',
};

export const LAB_EVENTS: Descriptions<LabEvent, LabState> = {
  'lab.ready': ({ isOnStore }) =>
    isOnStore ? 'An empty store opens.' : 'Three servers start with empty disks.',
  'lab.open': (_, { state }) => openCaption(state),
  'lab.trial'({ tuning }) {
    const { problem, trial, cost } = tuning as Tuning;
    return problem ?? (trial ? verdictOf(trial, cost) : '');
  },
  'lab.load': ({ rowCount, table }) =>
    sentence`The client loads ${counted(rowCount, 'row')} into ${code(table)}.`,
  'lab.statement': ({ who }) => `Connection ${who} starts a statement.`,
  'lab.plan': () => 'The planner chooses how to find the rows.',
  'lab.read': ({ read: { keyCount, strip } }) =>
    keyCount === 0
      ? sentence`The client finds no further keys in its range of ${code(strip)}.`
      : sentence`The client reads ${counted(keyCount, 'key')} of ${code(strip)}.`,
  'lab.commit'({ record, purpose }) {
    const size = counted(record.sizeBytes, 'byte');
    return record.isConflict
      ? sentence`The leader logs ${size}, finds a conflict and ${{ concept: 'aborted', text: 'aborts' }} the transaction.`
      : `${COMMITS[purpose] ?? 'The transaction commits'}. The log grows by ${size}.`;
  },
  'lab.result': ({ outcome }, { state }) => resultCaption(outcome, state),
  'lab.crash': ({ server }) =>
    `Server ${server} crashes. The other two servers have all committed data.`,
  'lab.restart': ({ server }) => `Server ${server} restarts and catches up with the log.`,
  'lab.leader': ({ server }) => sentence`Server ${server} is elected ${{ concept: 'leader' }}.`,
  'lab.rejected': ({ message }) => message,
};

function openCaption({ schema, isOnStore, lookups }: LabState): string {
  const tables = schema.filter(({ viewSql }) => viewSql === undefined);
  const rowCount = tables.reduce((sum, table) => sum + table.rowCount, 0);
  const next = lookups.length > 0 ? 'Run a suggested query' : 'Select a table';
  return `The ${isOnStore ? 'store' : 'cluster'} holds your ${counted(tables.length, 'table')} and ${counted(rowCount, 'row')}. ${next}, or paste a query from your application’s log.`;
}

function resultCaption(outcome: Outcome, { statements, isOnStore, tuning }: LabState): string {
  const { who, text, keysRead, records, elapsedMs, plan } = statements.at(-1) as StatementState;
  const { failure, columns, rowCount, changes, inTransaction } = outcome;
  const keys = counted(keysRead, 'key');
  if (failure?.code === STOPPED)
    return `The statement is stopped after reading ${keys}. It has no effect, and earlier changes remain.`;
  // The editor marks the position.
  if (failure) return `The statement fails: ${failure.message.replace(/ \(line [^)]*\)$/, '')}.`;
  if (columns.length > 0) {
    const before = statements.slice(0, -1).findLast((earlier) => earlier.text === text);
    const differs = before?.outcome && !before.outcome.failure && before.keysRead !== keysRead;
    const time = (words: string, ms: number) => (isOnStore ? '' : `${words} ${durationText(ms)}`);
    let remark = plan && firstMisestimate(plan) ? ' An estimate in its plan is wrong.' : '';
    if (suggestionsOf(tuning).length > 0) remark = ' An index is missing.';
    if (differs)
      remark = ` Last time, it read ${counted(before.keysRead, 'key')}${time(' in', before.elapsedMs)}.`;
    return `The statement reads ${keys} to return ${counted(rowCount, 'row')}${time(', and takes', elapsedMs)}.${remark}`;
  }
  if (inTransaction && changes > 0)
    return `The statement changes ${counted(changes, 'row')}. The writes stay in the client until ${who} commits.`;
  if (inTransaction) return `Connection ${who} has an open transaction.`;
  if (changes > 0) return `The statement reads ${keys} and changes ${counted(changes, 'row')}.`;
  if (isOnStore) return 'The statement succeeds.';
  return `The statement succeeds after ${counted(records.length, 'commit')}.`;
}
