// State of the recovery figures: the store and its disk, the contents of the manifests and
// superblocks, and the progress of recovery.

import type { EventOf, Recorded } from '../../../kit/engine.ts';
import {
  type LogState,
  NO_STORE,
  projectStore,
  type StoreState,
  type WriteState,
} from '../../../kit/worlds/projections/store.ts';
import type { StoreFigureEvent } from '../../../kit/worlds/store/world.ts';
import { type CrashEvent, type DiskChoice, HONEST_DISK, type MapEntry } from './world.ts';

/** One record of a manifest. */
export interface EditState {
  readonly offset: number;
  readonly size: number;
  /** The tables that the edit adds. Undefined until its `manifest.edit` event. */
  readonly added: readonly number[] | undefined;
}

export interface ManifestState {
  readonly number: number;
  readonly edits: readonly EditState[];
}

/** A superblock as it was last written or read. */
export interface SuperblockState {
  readonly slot: number;
  readonly generation: number;
  readonly manifest: number;
}

/** The phases of opening a store, in order. */
export const RECOVERY_PHASES = [
  'list',
  'superblocks',
  'manifest',
  'tables',
  'replay',
  'sync',
  'open',
] as const;
export type RecoveryPhase = (typeof RECOVERY_PHASES)[number];

/** The result of one completed recovery. */
export interface RecoveryOutcome {
  readonly lastSequence: number;
  readonly records: number;
}

export interface CrashState {
  readonly disk: DiskChoice;
  readonly store: StoreState;
  readonly manifests: readonly ManifestState[];
  readonly superblocks: readonly SuperblockState[];
  /** Logs that the store has deleted. A power cut can undo the deletion. */
  readonly retired: readonly LogState[];
  /** The IDs of the writes in each table. */
  readonly tableWrites: readonly { readonly table: number; readonly writes: readonly number[] }[];
  /** The manifest that recovery loaded, with its edit count and the first log to replay. */
  readonly loaded: EventOf<'manifest.load'> | undefined;
  /** The current phase of recovery, or undefined if no recovery is in progress. */
  readonly recoveryPhase: RecoveryPhase | undefined;
  readonly outcomes: readonly RecoveryOutcome[];
  /** The number of recoveries that a power cut interrupted. */
  readonly interruptions: number;
  /** The result of a full scan after recovery. Undefined before a recovery. */
  readonly scanned: readonly MapEntry[] | undefined;
}

export const NO_CRASH: CrashState = {
  disk: HONEST_DISK,
  store: NO_STORE,
  manifests: [],
  superblocks: [],
  retired: [],
  tableWrites: [],
  loaded: undefined,
  recoveryPhase: undefined,
  outcomes: [],
  interruptions: 0,
  scanned: undefined,
};

/** Folds one event into the state without mutating it. */
export function projectCrash(state: CrashState, entry: Recorded<CrashEvent>): CrashState {
  const { event } = entry;
  if (event.type === 'client.disk') {
    const { keeps, roll, lies } = event;
    return { ...NO_CRASH, disk: { keeps, roll, lies } };
  }
  if (event.type === 'client.map') return { ...state, scanned: event.entries };
  const before = event.type === 'wal.replay.begin' ? recalled(state, event.log) : state;
  const store = projectStore(before.store, entry as Recorded<StoreFigureEvent>);
  return projectOpening(projectFormats({ ...before, store }, event, before.store), event);
}

/** Restores a deleted log that reappeared after a power cut and is being replayed. */
function recalled(state: CrashState, number: number): CrashState {
  const back = state.retired.filter((log) => log.number === number);
  if (back.length === 0) return state;
  const retired = state.retired.filter((log) => log.number !== number);
  return { ...state, retired, store: { ...state.store, logs: [...state.store.logs, ...back] } };
}

/** Returns the client's writes that were neither rejected nor lost, oldest first. */
export function livingWrites({ store }: CrashState): WriteState[] {
  return store.writes.filter(({ stage, fate }) => stage !== 'refused' && fate !== 'lost');
}

/** Returns the length of the prefix of `livingWrites` that was acknowledged as durable. */
export function promisedCount(state: CrashState): number {
  return livingWrites(state).findLastIndex(({ promised }) => promised) + 1;
}

/** Returns how many of `livingWrites` the disk reports as durable, acknowledged or not. */
export function durableCount(state: CrashState): number {
  const { store, tableWrites } = state;
  const safe = new Set<number>();
  for (const { table, writes } of tableWrites) {
    if (store.tables.some(({ number, live }) => number === table && live))
      for (const write of writes) safe.add(write);
  }
  for (const log of [...store.logs, ...state.retired]) {
    const name = `${String(log.number).padStart(6, '0')}.wal`;
    const file = store.files.files.find((each) => each.name === name && each.named === 'durable');
    for (const { write, offset, size } of log.records)
      if (file && write !== undefined && offset + size <= file.durableBytes) safe.add(write);
  }
  return livingWrites(state).findLastIndex(({ id }) => safe.has(id)) + 1;
}

/** Tracks tables, manifests and superblocks. `before` is the store before `event`. */
function projectFormats(state: CrashState, event: CrashEvent, before: StoreState): CrashState {
  switch (event.type) {
    case 'file.append':
      return event.file.endsWith('.man') ? withEdit(state, event) : state;
    case 'manifest.create':
      return { ...state, manifests: [...state.manifests, { number: event.manifest, edits: [] }] };
    case 'manifest.edit':
      return withAdded(state, event);
    case 'superblock.write':
      return withSuperblock(state, event);
    case 'superblock.read':
      return event.valid ? withSuperblock(state, event) : state;
    case 'table.finish':
      return withTable(state, event.table, before);
    case 'store.obsolete':
      return { ...state, retired: [...state.retired, ...retiredBy(state, before)] };
    default:
      return state;
  }
}

/** Tracks the progress of recovery. */
function projectOpening(state: CrashState, event: CrashEvent): CrashState {
  switch (event.type) {
    case 'power.cut':
      return {
        ...state,
        recoveryPhase: undefined,
        scanned: undefined,
        loaded: undefined,
        interruptions: state.interruptions + (state.recoveryPhase === undefined ? 0 : 1),
      };
    case 'store.open.begin':
      return { ...state, recoveryPhase: 'list' };
    case 'manifest.load':
      return { ...state, recoveryPhase: 'tables', loaded: event };
    case 'store.open.end': {
      const { lastSequence, records } = event;
      return {
        ...state,
        recoveryPhase: undefined,
        outcomes: [...state.outcomes, { lastSequence, records }],
      };
    }
    case 'client.refused':
      return { ...state, recoveryPhase: undefined };
    default:
      return state.recoveryPhase === undefined
        ? state
        : { ...state, recoveryPhase: phaseAfter(state.recoveryPhase, event) };
  }
}

/**
 * Returns the phase after `event`. Only syncs of logs count as the `sync` phase, because the
 * superblock and the manifest are synced as they are read.
 */
function phaseAfter(recoveryPhase: RecoveryPhase, event: CrashEvent): RecoveryPhase {
  const reads = event.type === 'file.read' ? event.file : '';
  if (event.type === 'superblock.read' || reads.startsWith('superblock')) return 'superblocks';
  if (reads.endsWith('.man')) return 'manifest';
  if (reads.endsWith('.sst')) return 'tables';
  if (event.type.startsWith('wal.replay.') || (reads.endsWith('.wal') && recoveryPhase !== 'list'))
    return 'replay';
  return event.type === 'file.sync' && event.file.endsWith('.wal') ? 'sync' : recoveryPhase;
}

function withSuperblock(
  state: CrashState,
  { slot, generation, manifest }: SuperblockState,
): CrashState {
  const others = state.superblocks.filter((each) => each.slot !== slot);
  return { ...state, superblocks: [...others, { slot, generation, manifest }] };
}

function withEdit(state: CrashState, { file, offset, bytes }: EventOf<'file.append'>): CrashState {
  if (offset === 0) return state;
  const edit: EditState = { offset, size: bytes.length, added: undefined };
  return changeManifest(state, Number.parseInt(file, 10), (edits) => [...edits, edit]);
}

function withAdded(state: CrashState, { manifest, added }: EventOf<'manifest.edit'>): CrashState {
  return changeManifest(state, manifest, (edits) =>
    edits.map((edit, index) => (index === edits.length - 1 ? { ...edit, added } : edit)),
  );
}

function changeManifest(
  state: CrashState,
  number: number,
  how: (edits: readonly EditState[]) => readonly EditState[],
): CrashState {
  const manifests = state.manifests.map((each) =>
    each.number === number ? { ...each, edits: how(each.edits) } : each,
  );
  return { ...state, manifests };
}

/** Records that the table holds the writes of the frozen memtable. */
function withTable(state: CrashState, table: number, { frozen, writes }: StoreState): CrashState {
  const sequences = new Set(frozen.map(({ sequence }) => sequence));
  const held = writes
    .filter(({ lastSequence, fate }) => fate !== 'lost' && sequences.has(lastSequence))
    .map(({ id }) => id);
  const others = state.tableWrites.filter((each) => each.table !== table);
  return { ...state, tableWrites: [...others, { table, writes: held }] };
}

/** Returns the logs that the latest event removed from the store. */
function retiredBy({ store }: CrashState, before: StoreState): LogState[] {
  return before.logs.filter((log) => !store.logs.some(({ number }) => number === log.number));
}
