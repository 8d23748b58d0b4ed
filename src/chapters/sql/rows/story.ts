// The steps and captions of the rows figure.

import type { Recorded } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { listText, plural } from '../../../kit/ui/format.ts';
import { bare } from '../../../kit/worlds/sql/events.ts';
import type { RowsState } from './scenario.ts';
import type { RowsAction, RowsEvent, StoredKey } from './world.ts';

export function narrate(passage: Passage<RowsAction, RowsState, RowsEvent>): StepDrafts {
  const stepAt = (at: Recorded<RowsEvent> | undefined, ...focus: string[]) =>
    at && { caption: caption(at, passage.stateAfter(at)), at, focus };
  const [row, ...entries] = passage.all('shop.key');
  return [
    stepAt(passage.find('shop.create'), 'table'),
    stepAt(row, 'new-row'),
    entries.length > 0 && {
      caption: entriesCaption(entries.map(({ event }) => event.key)),
      at: entries.at(-1),
      focus: 'new-entry',
    },
    stepAt(passage.find('file.append'), 'record'),
    stepAt(
      passage.find('sql.result') ?? passage.find('file.durable'),
      'record',
      'new-row',
      'new-entry',
    ),
    stepAt(passage.find('power.cut'), 'memory'),
    stepAt(passage.find('power.file'), 'record'),
    stepAt(passage.find('shop.recover'), 'memory'),
  ];
}

export function caption({ event }: Recorded<RowsEvent>, state: RowsState): Caption {
  const keys = plural(state.added.length, 'key');
  switch (event.type) {
    case 'shop.create':
      return [
        `With ${plural(event.indexCount, 'index', 'indexes')}, the table is stored as ${event.keys.length} keys.`,
      ];
    case 'sql.statement':
      return ['The client inserts one order.'];
    case 'shop.key':
      return event.key.column === undefined
        ? [
            `The row is stored under its primary key, ${event.key.values[0]}. The other columns are the value.`,
          ]
        : entriesCaption([event.key]);
    case 'file.append':
      return [
        `The commit appends the ${keys} to the log as one record of ${event.bytes.length} bytes.`,
      ];
    case 'file.durable':
      return ['The log is synced, so the record is ', { concept: 'durable' }, '.'];
    case 'sql.result':
      return [
        'The log is synced, and the INSERT returns. One order took ',
        `${keys}, and one record made ${state.added.length > 1 ? 'them all' : 'it'} `,
        { concept: 'durable' },
        '.',
      ];
    case 'power.cut': {
      const when = state.record && state.fate === 'volatile' ? ' before the sync' : '';
      return [`The power fails${when}, and memory is erased. Restart to see what survived.`];
    }
    case 'power.file':
      return [
        `Only the first ${state.tornAtBytes} of the record’s ${state.record?.length} bytes reached the disk.`,
      ];
    case 'shop.recover':
      return recoveryCaption(state);
  }
}

function entriesCaption(entries: readonly StoredKey[]): Caption {
  const subject = entries.length > 1 ? 'Each index' : `The index on ${entries[0]?.column}`;
  const keys = listText(entries.map(({ values }) => `(${values.map(bare).join(', ')})`));
  return [`${subject} gets one more key, which ends with the row’s ID: ${keys}.`];
}

function recoveryCaption({ added, fate, record, indexCount }: RowsState): Caption {
  const order = indexCount === 0 ? 'the row is ' : 'the row and its index entries are all ';
  if (added.length === 0) return ['Recovery replays the log and restores every committed key.'];
  if (fate === 'durable')
    return ['Recovery replays the record, so ', order, { concept: fate }, '.'];
  const reason = record ? 'Recovery discards the torn record' : 'The INSERT had logged nothing';
  return [`${reason}, so `, order, { concept: 'lost' }, '. The INSERT never returned.'];
}
