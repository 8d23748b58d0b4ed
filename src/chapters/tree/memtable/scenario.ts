// The scenario of the memtable figure: writes, a flush in slices, and a lookup of a deleted key.

import type { Recorded } from '../../../kit/engine.ts';
import { anyText, oneOf, optional } from '../../../kit/play/action-schema.ts';
import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import { cutPower, SURVIVALS } from '../../../systems/store/world.ts';
import { isHidden, type MemtableState, NO_STORE, project } from './projection.ts';
import { events, narrate } from './story.ts';
import { KEYS, type MemtableAction, type MemtableFigureEvent, MemtableWorld } from './world.ts';

const WRITES_MAX = 40;
const TABLES_MAX = 4;
/** The key that the script writes, deletes and then looks up. */
export const DELETED_KEY = 'eel';
export const KEY_LENGTH_MAX = 10;
const isKey = anyText(KEY_LENGTH_MAX);
const isBound = oneOf(KEYS);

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
      fields: { start: isBound, end: isBound },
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

/** Returns the limit that an action would exceed, if any. */
export function limitOf(state: MemtableState, action: MemtableAction): string | undefined {
  const { writes, tables, frozen, memtable } = state;
  const waiting = frozen ? 1 : 0;
  if (action.do === 'flush') {
    const count = tables.length + waiting + Math.min(memtable.rows.length, 1);
    return count > TABLES_MAX ? `${TABLES_MAX} tables` : undefined;
  }
  if (action.do !== 'put' && action.do !== 'delete') return undefined;
  // A write that finds both memtables full finishes a flush.
  if (tables.length + waiting > TABLES_MAX) return `${TABLES_MAX} tables`;
  return writes.length >= WRITES_MAX ? `${WRITES_MAX} writes` : undefined;
}

/** Returns the console's actions: the flush, and the write and the get that apply to the example. */
function buttons(state: MemtableState): ActionButton<MemtableAction>[] {
  const omitted = exists(state, DELETED_KEY) ? 'put' : 'delete';
  return buttonsFor(state, DELETED_KEY)
    .filter(({ action }) => action.do !== omitted)
    .map((button) =>
      limitOf(state, button.action) ? { ...button, unavailable: 'The figure is full.' } : button,
    );
}

function exists(state: MemtableState, key: string): boolean {
  return [state.memtable, state.frozen, ...state.tables].some((source) =>
    source?.rows.some((row) => row.key === key && row.value !== null && !isHidden(state, row)),
  );
}

/** Returns the flush or the restart, and the requests for a key. It suggests a delete and a get. */
export function buttonsFor(state: MemtableState, key: string): ActionButton<MemtableAction>[] {
  const isEmpty = state.memtable.rows.length === 0 && !state.frozen;
  const unavailable = state.isOff ? 'The machine has no power.' : undefined;
  const last = state.writes.at(-1);
  const isGetDue = !state.lookup && last?.key === key && last.value === null;
  return [
    state.isOff
      ? { action: { do: 'restart', survive: 'nothing' }, label: 'Restart' }
      : { action: FLUSH, unavailable: isEmpty ? 'There is nothing to flush.' : undefined },
    { action: put(key), unavailable },
    { action: { do: 'delete', key }, unavailable, isSuggested: isEmpty && exists(state, key) },
    { action: { do: 'get', key }, unavailable, isSuggested: isGetDue },
  ];
}
