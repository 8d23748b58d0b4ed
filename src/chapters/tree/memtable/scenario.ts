// The scenario of the memtable figure: writes, a flush in slices, and a lookup of a deleted key.

import type { Recorded } from '../../../kit/engine.ts';
import { actionParser, CUT, oneOf, optional } from '../../../kit/play/action-schema.ts';
import type { ActionButton, Mark, Scenario } from '../../../kit/play/scenario.ts';
import { cutPower, SURVIVALS } from '../../../kit/worlds/store/world.ts';
import { caption } from './caption.ts';
import { isHidden, type MemtableState, NO_LANES, projectLanes } from './projection.ts';
import { narrateMemtable } from './story.ts';
import { KEYS, type MemtableAction, type MemtableFigureEvent, MemtableWorld } from './world.ts';

const WRITES_MAX = 30;
const TABLES_MAX = 4;
/** The key that the script writes, deletes and then looks up. */
export const DELETED_KEY = 'eel';
const RANGE = { do: 'delete-range', start: 'krill', end: 'shrimp' } as const;
const isKey = oneOf(KEYS);

const put = (key: string): MemtableAction => ({ do: 'put', key });
const WORK: MemtableAction = { do: 'work' };
const FLUSH: MemtableAction = { do: 'flush' };

export type MemtableScenario = Scenario<
  MemtableWorld,
  MemtableAction,
  MemtableState,
  MemtableFigureEvent
>;

export const memtable: MemtableScenario = {
  id: 'memtable',
  version: 1,
  seed: 3,
  script: [
    ...['crab', 'eel', 'lobster', 'ray', 'crab', 'shrimp'].map(put),
    { do: 'delete', key: DELETED_KEY },
    WORK,
    WORK,
    WORK,
    WORK,
    put('squid'),
    FLUSH,
    { do: 'get', key: DELETED_KEY },
  ],

  create: (context) => new MemtableWorld(context),
  apply: (world, action) => world.apply(action),
  cutPower: ({ store }) => cutPower(store),

  initial: NO_LANES,
  project: projectLanes,

  opening: ['The store is empty, and a client is about to write.'],
  narrate: narrateMemtable,
  caption,
  mark,
  label,
  buttons,
  parse: actionParser<MemtableAction>({
    put: { key: isKey },
    delete: { key: isKey },
    get: { key: isKey, old: optional(oneOf([true])) },
    'delete-range': { start: isKey, end: isKey },
    work: {},
    flush: {},
    snapshot: {},
    release: {},
    restart: { survive: oneOf(SURVIVALS) },
    cut: CUT,
  }),
  poster: beforeTheDelete,
  prompt: ({ writes }) => [
    `After ${writes.length} writes, the memtable is full. Press “Flush to a table” to move its entries to disk.`,
  ],
};

/** Returns the cursor at which the first memtable is full, just before the script's delete. */
function beforeTheDelete(entries: readonly Recorded<MemtableFigureEvent>[]): number {
  return entries.findIndex(
    ({ event }) => event.type === 'client.write' && event.operations[0]?.[1] === null,
  );
}

function mark({ event }: Recorded<MemtableFigureEvent>): Mark | undefined {
  switch (event.type) {
    case 'memtable.freeze':
      return { kind: 'fork', label: `memtable ${event.memtable} is frozen` };
    case 'store.flush.end':
      return { kind: 'sync', label: `table ${event.table} is part of the database` };
    case 'client.delete-range':
      return { kind: 'write', label: 'a range is deleted' };
    case 'client.get':
      return { kind: 'write', label: `get ${event.key}` };
    case 'power.cut':
      return { kind: 'crash', label: 'the power is cut' };
    case 'client.refused':
      return { kind: 'error', label: 'rejected' };
    default:
      return undefined;
  }
}

function label(action: MemtableAction): string {
  switch (action.do) {
    case 'put':
      return `Put ${action.key}`;
    case 'delete':
      return `Delete ${action.key}`;
    case 'delete-range':
      return `Delete ${action.start} up to ${action.end}`;
    case 'get':
      return `Get ${action.key}${action.old ? ' as of the snapshot' : ''}`;
    case 'work':
      return 'Flush a slice';
    case 'flush':
      return 'Flush to a table';
    case 'snapshot':
      return 'Take a snapshot';
    case 'release':
      return 'Release the snapshot';
    case 'cut':
      return 'Cut the power';
    case 'restart':
      return action.survive === 'nothing' ? 'Restart: all unsynced lost' : 'Restart';
  }
}

/** Returns the reason that the store accepts no requests, if there is one. */
function stopped({ phase }: MemtableState): string | undefined {
  return phase === 'off' ? 'The machine has no power.' : undefined;
}

/** Returns the reason that writing is unavailable, if there is one. */
function noWrite(state: MemtableState): string | undefined {
  const isFull = state.writes.length >= WRITES_MAX || state.tables.length > TABLES_MAX;
  return stopped(state) ?? (isFull ? 'The figure has no room for more.' : undefined);
}

/** Returns the reason that flushing is unavailable, if there is one. */
function noFlush(state: MemtableState): string | undefined {
  const isEmpty = state.memtable.rows.length === 0 && !state.frozen;
  return noWrite(state) ?? (isEmpty ? 'There is nothing to flush.' : undefined);
}

function buttons(state: MemtableState): ActionButton<MemtableAction>[] {
  const off = stopped(state);
  const full = noWrite(state);
  const idle = state.frozen ? undefined : 'No memtable is frozen. Fill the active one first.';
  const running = state.phase === 'off' ? undefined : 'The machine is running.';
  const snapshot: MemtableAction = { do: state.snapshot === undefined ? 'snapshot' : 'release' };
  return [
    { action: WORK, unavailable: off ?? idle },
    { action: FLUSH, unavailable: noFlush(state), isSuggested: true },
    { action: RANGE, unavailable: full },
    { action: snapshot, unavailable: off },
    { action: { do: 'cut' }, kind: 'fault', unavailable: off },
    { action: { do: 'restart', survive: 'nothing' }, unavailable: running },
  ];
}

/** Returns the buttons of the first tab, which suggest a flush, a delete and then a get. */
export function openingButtons(state: MemtableState): ActionButton<MemtableAction>[] {
  const key = DELETED_KEY;
  const exists = [state.memtable, state.frozen, ...state.tables].some((source) =>
    source?.rows.some((row) => row.key === key && row.value !== null && !isHidden(state, row)),
  );
  return [
    { action: FLUSH, unavailable: noFlush(state) },
    { action: { do: exists ? 'delete' : 'put', key }, unavailable: noWrite(state) },
    {
      action: { do: 'get', key },
      unavailable: stopped(state),
      isSuggested: !exists && !state.lookup,
    },
  ];
}

/** Returns the buttons that write and read a key of the reader's choice. */
export function keyButtons(state: MemtableState, key: string): ActionButton<MemtableAction>[] {
  const noSnapshot = state.snapshot === undefined ? 'No snapshot is held.' : undefined;
  return [
    { action: { do: 'put', key }, label: 'Put', unavailable: noWrite(state) },
    { action: { do: 'delete', key }, label: 'Delete', unavailable: noWrite(state) },
    { action: { do: 'get', key }, label: 'Get', unavailable: stopped(state) },
    {
      action: { do: 'get', key, old: true },
      label: 'Get as of the snapshot',
      unavailable: noSnapshot,
    },
  ];
}
