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
const isKey = oneOf(KEYS);

export const put = (key: string): MemtableAction => ({ do: 'put', key });
const FLUSH_SLICE: MemtableAction = { do: 'work' };
export const FLUSH: MemtableAction = { do: 'flush' };
export const DELETE: MemtableAction = { do: 'delete', key: DELETED_KEY };
/** The writes that fill the first memtable, out of key order. */
export const FULL = ['shrimp', 'crab', 'ray', 'eel', 'crab', 'lobster'].map(put);

export const memtable = defineScenario<
  MemtableWorld,
  MemtableAction,
  MemtableState,
  MemtableFigureEvent
>({
  id: 'memtable',
  seed: 3,
  script: [
    ...FULL,
    DELETE,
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

  initial: { ...NO_STORE, isOff: false },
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

/** Suggests a flush, a delete and then a get. Only a link or the console can cut the power. */
function buttons(state: MemtableState): ActionButton<MemtableAction>[] {
  const key = DELETED_KEY;
  const exists = [state.memtable, state.frozen, ...state.tables].some((source) =>
    source?.rows.some((row) => row.key === key && row.value !== null && !isHidden(state, row)),
  );
  return [
    state.isOff
      ? { action: { do: 'restart', survive: 'nothing' } }
      : { action: FLUSH, unavailable: whyNoFlush(state) },
    { action: { do: exists ? 'delete' : 'put', key }, unavailable: whyNoWrite(state) },
    {
      action: { do: 'get', key },
      unavailable: whyNoRequest(state),
      isSuggested: !exists && !state.lookup,
    },
  ];
}
