// Scenario: an INSERT becomes keys and then one log record, which a power cut keeps or loses whole.

import { integer } from '../../../kit/play/action-schema.ts';
import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import type { Caption } from '../../../kit/text/caption.ts';
import { listText, plural } from '../../../kit/text/format.ts';
import { sentence } from '../../../kit/text/sentence.ts';
import { SQL_EVENTS } from '../../../systems/sql/descriptions.ts';
import { bare } from '../../../systems/sql/events.ts';
import { INITIAL, project, type RowsState, survivors } from './projection.ts';
import {
  INDEXED_COLUMNS,
  ORDERS,
  type RowsAction,
  type RowsEvent,
  RowsWorld,
  type StoredKey,
} from './world.ts';

const INTERRUPT_LABEL = 'Crash mid-INSERT';
/** The time in which a key travels to its place. */
const KEY_MS = 2000;

export const rows = defineScenario<RowsWorld, RowsAction, RowsState, RowsEvent>({
  id: 'rows',
  script: firstInsert(INDEXED_COLUMNS.length),
  actions: {
    create: {
      label: ({ indexCount }) => plural(indexCount, 'index', 'indexes'),
      fields: { indexCount: integer(0, INDEXED_COLUMNS.length) },
    },
    insert: 'Insert an order',
    interrupt: INTERRUPT_LABEL,
    restart: 'Restart',
    cut: 'Cut the power',
  },
  create: (context) => new RowsWorld(context),
  cutPower: (world) => world.cutPower(),
  initial: INITIAL,
  project,
  opening: 'The database is empty.',
  prompt:
    'The table has two indexes, whose entries point to its rows. Insert an order, and count the keys that it writes.',
  narrate,
  events: {
    ...SQL_EVENTS,
    'shop.create': ({ indexCount, keys }) =>
      `With ${plural(indexCount, 'index', 'indexes')}, the table is stored as ${keys.length} keys.`,
    'shop.key': ({ key }) =>
      key.column === undefined
        ? `The row is stored under its primary key, ${key.values[0]}. The other columns are the value.`
        : entriesCaption([key]),
    'shop.recover': (_, { state }) => recoveryCaption(state),
  },
  buttons,
  poster: () => 1,
});

export function firstInsert(indexCount: number): RowsAction[] {
  return [{ do: 'create', indexCount }, { do: 'insert' }];
}

/** The fault comes first under every label, because “Cut the power” always does. */
function buttons(state: RowsState): ActionButton<RowsAction>[] {
  const insert = { action: { do: 'insert' } } as const;
  if (state.isOff)
    return [{ action: { do: 'restart' } }, { ...insert, unavailable: 'The power is off.' }];
  const isFull = survivors(state).filter(({ column }) => !column).length >= ORDERS.length;
  // An INSERT that is in progress is cut at the current event. Otherwise, the button starts one.
  const crash = { do: state.isInserting || isFull ? 'cut' : 'interrupt' } as const;
  return [
    {
      action: crash,
      label: state.isInserting ? INTERRUPT_LABEL : undefined,
      kind: 'fault',
      isSuggested: state.fate === 'durable' && !state.isInserting,
    },
    { ...insert, isSuggested: true, unavailable: isFull ? 'The figure is full.' : undefined },
  ];
}

function narrate(passage: Passage<RowsAction, RowsState, RowsEvent>): StepDrafts {
  const { added, record, fate, tornAtBytes } = passage.after;
  const [row, ...entries] = passage.all('shop.key');
  const append = passage.find('file.append');
  const synced = passage.find('file.durable');
  const result = passage.find('sql.result');
  const powerCut = passage.find('power.cut');
  const tear = passage.find('power.file');
  const recovery = passage.stepAt('shop.recover', 'memory', 'Recovery');
  const isReplayed = added.length > 0 && fate === 'durable';
  const keys = plural(added.length, 'key');
  const kinds = entries.length > 0 ? ': the row, and an entry for each index' : '';
  return [
    passage.stepAt('shop.create', 'table'),
    row && {
      name: 'Row',
      phrase: 'The row goes into the table',
      caption: passage.describe(row),
      from: row,
      at: row,
      legs: [row],
      motionMs: KEY_MS,
      focus: 'new-row',
    },
    entries.length > 0 && {
      name: 'Entries',
      phrase: 'An entry goes into each index',
      caption: entriesCaption(entries.map(({ event }) => event.key)),
      at: entries.at(-1),
      legs: entries,
      motionMs: entries.length * KEY_MS,
      focus: 'new-entry',
      code: 'sql.entry',
    },
    append && {
      name: 'Append',
      phrase: `One log record collects ${keys}`,
      caption: `The store appends ${keys} to its log, as one record of ${append.event.bytes.length} bytes that is not synced yet.`,
      at: append,
      legs: [append],
      motionMs: 1.5 * KEY_MS,
      focus: 'record',
    },
    synced && {
      name: 'Sync',
      phrase: 'The sync puts the record on disk',
      caption: result
        ? sentence`The log is synced, and the INSERT returns. The order is ${{ concept: 'durable' }}, and is stored as ${keys}${kinds}.`
        : passage.describe(synced),
      at: result ?? synced,
      legs: [synced],
      motionMs: KEY_MS,
      focus: ['record', 'new-row', 'new-entry'],
      code: synced,
    },
    powerCut && {
      name: 'Crash',
      caption: `The power fails${record && fate === 'volatile' ? ' before the sync' : ''}, and memory is erased. Restart to see what survived.`,
      at: powerCut,
      focus: 'memory',
    },
    tear && {
      name: 'Disk',
      caption: `Only the first ${tornAtBytes} of the record’s ${record?.length} bytes reached the disk.`,
      at: tear,
      focus: 'record',
    },
    recovery && { ...recovery, ...(isReplayed && { code: 'replayed' }) },
  ];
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
