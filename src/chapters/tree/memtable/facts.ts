// Numbers and link targets for the memtable page, computed by running the engine.

import type { EventOf, Recorded } from '../../../kit/engine.ts';
import { actionsAt, run, scriptOf } from '../../../kit/play/history.ts';
import { recorded } from '../../../kit/recorded.ts';
import { tableFile } from '../../../kit/worlds/store/tables.ts';
import { DELETED_KEY, memtable } from './scenario.ts';
import {
  KEYS,
  MEMTABLE_BYTES,
  type MemtableAction,
  type MemtableFigureEvent,
  MemtableWorld,
} from './world.ts';

export { DELETED_KEY, MEMTABLE_BYTES };

type EventOfType<T extends MemtableFigureEvent['type']> = Extract<MemtableFigureEvent, { type: T }>;

const script = run(memtable, scriptOf(memtable));

function eventsOf<T extends MemtableFigureEvent['type']>(
  entries: readonly Recorded<MemtableFigureEvent>[],
  type: T,
): EventOfType<T>[] {
  return entries
    .map(({ event }) => event)
    .filter((event): event is EventOfType<T> => event.type === type);
}

const [freeze] = eventsOf(script.entries, 'memtable.freeze') as [EventOf<'memtable.freeze'>];
const [first, second] = eventsOf(script.entries, 'client.contents');

/** The first memtable to be frozen, and the table that it is flushed to. */
export const FLUSHED = {
  entries: freeze.entries,
  bytes: freeze.bytes,
  table: first?.table ?? 0,
  kept: first?.rows.length ?? 0,
  left: freeze.entries - (first?.rows.length ?? 0),
  tombstoneTable: second?.table ?? 0,
} as const;

/** The cursor at which the lookup of the deleted key ends. */
export const LOOKUP_CURSOR = script.entries.length;

/** Returns the contents of the first table's file after these actions. */
function bytesAfter(actions: readonly MemtableAction[]): string {
  const world = new MemtableWorld({ seed: memtable.seed, trace: () => {}, stamp: () => {} });
  for (const action of actions) world.apply(action);
  return world.store.disk.bytesOf(tableFile(FLUSHED.table)).join(' ');
}

/** Reports whether deleting a key and flushing modifies the table that holds its value. */
export function isTableChanged(): boolean {
  const deleted = memtable.script.findIndex((action) => action.do === 'delete');
  const before = memtable.script.slice(0, deleted);
  return (
    bytesAfter([...before, { do: 'flush' }]) !==
    bytesAfter([...before, { do: 'flush' }, ...memtable.script.slice(deleted)])
  );
}

/** The writes that fill the first memtable. */
export const FULL: readonly MemtableAction[] = memtable.script.slice(0, 6);
export const FLUSH: MemtableAction = { do: 'flush' };
export const DELETE: MemtableAction = { do: 'delete', key: DELETED_KEY };
export const DELETE_RANGE: MemtableAction = { do: 'delete-range', start: 'krill', end: 'shrimp' };

/** The script's first six writes, with a snapshot taken before a key is overwritten. */
export const WITH_SNAPSHOT: readonly MemtableAction[] = [
  ...memtable.script.slice(0, 4),
  { do: 'snapshot' },
  ...memtable.script.slice(4, 6),
  { do: 'flush' },
  { do: 'get', key: 'crab', old: true },
];

/** A delete in a store that has no table yet. */
export const ONLY_DELETE: readonly MemtableAction[] = [
  { do: 'put', key: 'crab' },
  { do: 'delete', key: 'eel' },
  { do: 'flush' },
];

export interface CutsTried {
  /** The number of crash points tested. */
  readonly cuts: number;
  /** The number of reads, over all runs, that returned a wrong value. */
  readonly wrong: number;
}

/** Cuts the power after each event of the script, drops all unsynced data and reads every key. */
function cutEverywhere(): CutsTried {
  let wrong = 0;
  for (let cursor = 0; cursor <= script.entries.length; cursor++) {
    const actions = [
      ...actionsAt(script, cursor, { do: 'cut' }),
      { do: 'restart', survive: 'nothing' } as const,
      ...KEYS.map((key): MemtableAction => ({ do: 'get', key })),
    ];
    wrong += wrongReads(run(memtable, { ...scriptOf(memtable), actions }).entries);
  }
  return { cuts: script.entries.length + 1, wrong };
}

/** Counts the reads that match neither the acknowledged value nor the in-flight write. */
function wrongReads(entries: readonly Recorded<MemtableFigureEvent>[]): number {
  const acknowledged = new Map<string, string | null>();
  let pending: readonly [string, string | null] | undefined;
  let wrong = 0;
  for (const { event } of entries) {
    if (event.type === 'client.write') pending = event.operations[0];
    if (event.type === 'store.write.acknowledge' && pending) {
      acknowledged.set(...pending);
      pending = undefined;
    }
    if (event.type !== 'client.read') continue;
    const { key, value } = event;
    const isPending = pending?.[0] === key && pending[1] === value;
    if (!isPending && value !== (acknowledged.get(key) ?? null)) wrong++;
  }
  return wrong;
}

export const CUTS = recorded('memtable/cuts', cutEverywhere);
