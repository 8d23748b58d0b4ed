// The scenario of the memtable figure: writes, a flush in slices, and a lookup of a deleted key.

import type { Recorded } from '../../../kit/engine.ts';
import { oneOf, optional } from '../../../kit/play/action-schema.ts';
import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import { cutPower, SURVIVALS } from '../../../kit/worlds/store/world.ts';
import { isHidden, type MemtableState, NO_STORE, project } from './projection.ts';
import { events, narrate } from './story.ts';
import { KEYS, type MemtableAction, type MemtableFigureEvent, MemtableWorld } from './world.ts';

const WRITES_MAX = 30;
const TABLES_MAX = 4;
/** The key that the script writes, deletes and then looks up. */
export const DELETED_KEY = 'eel';
const DELETE_RANGE = { do: 'delete-range', start: 'krill', end: 'shrimp' } as const;
const isKey = oneOf(KEYS);

const put = (key: string): MemtableAction => ({ do: 'put', key });
const FLUSH_SLICE: MemtableAction = { do: 'work' };
const FLUSH: MemtableAction = { do: 'flush' };

export const memtable = defineScenario<
  MemtableWorld,
  MemtableAction,
  MemtableState,
  MemtableFigureEvent
>({
  id: 'memtable',
  seed: 3,
  script: [
    ...['crab', 'eel', 'lobster', 'ray', 'crab', 'shrimp'].map(put),
    { do: 'delete', key: DELETED_KEY },
    FLUSH_SLICE,
    FLUSH_SLICE,
    FLUSH_SLICE,
    FLUSH_SLICE,
    put('squid'),
    FLUSH,
    { do: 'get', key: DELETED_KEY },
  ],
  actions: {
    put: { label: ({ key }) => `Put ${key}`, fields: { key: isKey } },
    delete: { label: ({ key }) => `Delete ${key}`, fields: { key: isKey } },
    get: {
      label: ({ key, old }) => `Get ${key}${old ? ' as of the snapshot' : ''}`,
      fields: { key: isKey, old: optional(oneOf([true])) },
    },
    'delete-range': {
      label: ({ start, end }) => `Delete ${start} up to ${end}`,
      fields: { start: isKey, end: isKey },
    },
    work: 'Flush a slice',
    flush: 'Flush to a table',
    snapshot: 'Take a snapshot',
    release: 'Release the snapshot',
    restart: {
      label: ({ survive }) => (survive === 'nothing' ? 'Restart: all unsynced lost' : 'Restart'),
      fields: { survive: oneOf(SURVIVALS) },
    },
    cut: 'Cut the power',
  },

  create: (context) => new MemtableWorld(context),
  cutPower: ({ store }) => cutPower(store),

  initial: NO_STORE,
  project,

  opening: 'The store is empty, and a client is about to write.',
  poster: beforeTheDelete,
  prompt: ({ writes }) =>
    `After ${writes.length} writes, the memtable is full. Press “Flush to a table” to move its entries to disk.`,
  narrate,
  events,
  buttons,
});

/** Returns the cursor at which the first memtable is full, just before the script's delete. */
function beforeTheDelete(entries: readonly Recorded<MemtableFigureEvent>[]): number {
  return entries.findIndex(
    ({ event }) => event.type === 'client.write' && event.operations[0]?.[1] === null,
  );
}

/** Returns the reason that the store accepts no requests, if there is one. */
function whyNoRequest({ isOff }: MemtableState): string | undefined {
  return isOff ? 'The machine has no power.' : undefined;
}

/** Returns the reason that writing is unavailable, if there is one. */
function whyNoWrite(state: MemtableState): string | undefined {
  const isFull = state.writes.length >= WRITES_MAX || state.tables.length > TABLES_MAX;
  return whyNoRequest(state) ?? (isFull ? 'The figure has no room for more.' : undefined);
}

/** Returns the reason that flushing is unavailable, if there is one. */
function whyNoFlush(state: MemtableState): string | undefined {
  const isEmpty = state.memtable.rows.length === 0 && !state.frozen;
  return whyNoWrite(state) ?? (isEmpty ? 'There is nothing to flush.' : undefined);
}

function buttons(state: MemtableState): ActionButton<MemtableAction>[] {
  const off = whyNoRequest(state);
  const full = whyNoWrite(state);
  const nothingFrozen = state.frozen
    ? undefined
    : 'No memtable is frozen. Fill the active one first.';
  const running = state.isOff ? undefined : 'The machine is running.';
  const snapshot: MemtableAction = { do: state.hasSnapshot ? 'release' : 'snapshot' };
  return [
    { action: FLUSH_SLICE, unavailable: off ?? nothingFrozen },
    { action: FLUSH, unavailable: whyNoFlush(state), isSuggested: true },
    { action: DELETE_RANGE, unavailable: full },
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
    { action: FLUSH, unavailable: whyNoFlush(state) },
    { action: { do: exists ? 'delete' : 'put', key }, unavailable: whyNoWrite(state) },
    {
      action: { do: 'get', key },
      unavailable: whyNoRequest(state),
      isSuggested: !exists && !state.lookup,
    },
  ];
}

/** Returns the buttons that write and read a key of the reader's choice. */
export function keyButtons(state: MemtableState, key: string): ActionButton<MemtableAction>[] {
  const noSnapshot = state.hasSnapshot ? undefined : 'No snapshot is held.';
  return [
    { action: { do: 'put', key }, label: 'Put', unavailable: whyNoWrite(state) },
    { action: { do: 'delete', key }, label: 'Delete', unavailable: whyNoWrite(state) },
    { action: { do: 'get', key }, label: 'Get', unavailable: whyNoRequest(state) },
    {
      action: { do: 'get', key, old: true },
      label: 'Get as of the snapshot',
      unavailable: noSnapshot,
    },
  ];
}
