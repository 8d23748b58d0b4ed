// The scenario of the memtable figure: writes, a flush in slices, and a lookup of a deleted key.

import type { Recorded } from '../../../kit/engine.ts';
import type { ActionButton, Mark, Scenario } from '../../../kit/play/scenario.ts';
import { cutPower, type Survival } from '../../../kit/worlds/store/world.ts';
import { caption, OPENING } from './caption.ts';
import { type MemtableState, NO_LANES, projectLanes } from './projection.ts';
import { KEYS, type MemtableAction, type MemtableFigureEvent, MemtableWorld } from './world.ts';

const WRITES_MAX = 30;
const TABLES_MAX = 4;
/** The key that the script writes, deletes and then looks up. */
export const DELETED_KEY = 'eel';
const RANGE = { do: 'delete-range', start: 'krill', end: 'shrimp' } as const;
const SURVIVALS: readonly Survival[] = ['everything', 'nothing', 'torn', 'chance'];

const put = (key: string): MemtableAction => ({ do: 'put', key });
const WORK: MemtableAction = { do: 'work' };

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
    { do: 'flush' },
    { do: 'get', key: DELETED_KEY },
  ],

  create: (context) => new MemtableWorld(context),
  apply: (world, action) => world.apply(action),
  cut: ({ store }) => cutPower(store),

  initial: NO_LANES,
  project: projectLanes,

  opening: OPENING,
  caption,
  mark,
  label,
  buttons,
  parse,
  poster: beforeTheDelete,
  posed: ({ writes }) => [
    `After ${writes} writes, the memtable is full. Flush it to a table on disk, then delete `,
    { code: DELETED_KEY },
    ' and watch what happens to its value.',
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
export function noWrite(state: MemtableState): string | undefined {
  const isFull = state.writes >= WRITES_MAX || state.tables.length > TABLES_MAX;
  return stopped(state) ?? (isFull ? 'The figure has no room for more.' : undefined);
}

/** Returns the reason that reading is unavailable, if there is one. */
export const noRead = stopped;

/** Returns the reason that flushing is unavailable, if there is one. */
export function noFlush(state: MemtableState): string | undefined {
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
    button(WORK, off ?? idle),
    button({ do: 'flush' }, noFlush(state)),
    button(RANGE, full),
    button(snapshot, off),
    { ...button({ do: 'cut' }, off), kind: 'fault' },
    button({ do: 'restart', survive: 'nothing' }, running),
  ];
}

function button(
  action: MemtableAction,
  unavailable: string | undefined,
): ActionButton<MemtableAction> {
  return unavailable === undefined ? { action } : { action, unavailable };
}

function parse(given: unknown): MemtableAction | undefined {
  const { do: name, key, old, start, end, survive, after } = given as Record<string, unknown>;
  switch (name) {
    case 'put':
    case 'delete':
      return isKey(key) ? { do: name, key } : undefined;
    case 'get':
      if (!isKey(key) || (old !== undefined && old !== true)) return undefined;
      return old ? { do: name, key, old } : { do: name, key };
    case 'delete-range':
      return isKey(start) && isKey(end) ? { do: name, start, end } : undefined;
    case 'work':
    case 'flush':
    case 'snapshot':
    case 'release':
      return { do: name };
    case 'restart':
      return SURVIVALS.includes(survive as Survival)
        ? { do: name, survive: survive as Survival }
        : undefined;
    case 'cut':
      return typeof after === 'number' ? { do: name, after } : { do: name };
    default:
      return undefined;
  }
}

function isKey(given: unknown): given is string {
  return typeof given === 'string' && KEYS.includes(given);
}
