// The simulation behind the memtable figure: a store whose memtable holds about six entries, and a
// client that makes one request at a time.
//
//     client ──> memtable ──freeze──> frozen memtable ──slices──> table in level 0
//                 its log               its log                    (no compaction here)
//
// 1. Flushes do not run automatically. The reader advances them two entries at a time, and so can
//    inspect a frozen memtable or cut the power during its flush. (If the next memtable also fills
//    up, the engine finishes the flush, because it allows only one frozen memtable.)
// 2. The figure reads each finished table back, so the drawing shows the real contents of its file.
// 3. Events about the manifest's files, the directory, filters and block reads are omitted. A table
//    is reported as finished once its name is durable too, because only then is it drawn on the disk.

import {
  Batch,
  type EngineEvent,
  type EventOf,
  type Snapshot,
  text,
  utf8,
} from '../../../kit/engine.ts';
import type { Context, Cut } from '../../../kit/play/scenario.ts';
import { type Row, readRows } from '../../../systems/store/tables.ts';
import {
  applyStoreAction,
  createStoreWorld,
  type StoreFigureEvent,
  type StoreWorld,
  type Survival,
} from '../../../systems/store/world.ts';

/** The memtable size limit. The engine's default is 4 MiB. */
export const MEMTABLE_BYTES = 256;
/** The number of entries that one slice of a flush processes. */
const SLICE_ENTRIES = 2;
/** The keys of the chapter's examples. */
export const KEYS: readonly string[] = [
  'crab',
  'eel',
  'krill',
  'lobster',
  'ray',
  'shrimp',
  'squid',
  'tuna',
];

export type MemtableAction =
  | { readonly do: 'put'; readonly key: string }
  | { readonly do: 'delete'; readonly key: string }
  /** Deletes the half-open range [`start`, `end`). */
  | { readonly do: 'delete-range'; readonly start: string; readonly end: string }
  /** With `old`, reads as of the snapshot. */
  | { readonly do: 'get'; readonly key: string; readonly old?: boolean }
  | { readonly do: 'work' }
  | { readonly do: 'flush' }
  | { readonly do: 'snapshot' }
  | { readonly do: 'release' }
  | { readonly do: 'restart'; readonly survive: Survival }
  | Cut;

/** Events that this figure adds to those of the shared store simulation. */
export type OwnEvent =
  | { readonly type: 'client.delete-range'; readonly start: string; readonly end: string }
  | { readonly type: 'client.get'; readonly key: string; readonly sequence: number }
  | { readonly type: 'client.snapshot'; readonly sequence: number }
  | { readonly type: 'client.release'; readonly sequence: number }
  | { readonly type: 'client.work'; readonly entries: number }
  /** The contents of a table that was just written, as read back from its file. */
  | { readonly type: 'client.contents'; readonly table: number; readonly rows: readonly Row[] };

export type MemtableFigureEvent = StoreFigureEvent | OwnEvent;

export class MemtableWorld {
  readonly #trace: (event: MemtableFigureEvent) => void;
  readonly store: StoreWorld;
  #snapshot: Snapshot | undefined;
  #puts = 0;
  /** The table whose bytes are durable, but whose name is not yet. */
  #unnamed: EventOf<'table.finish'> | undefined;

  constructor(context: Context<MemtableFigureEvent>) {
    this.#trace = context.trace;
    const trace = (event: StoreFigureEvent) => this.#onEvent(event);
    this.store = createStoreWorld(
      { ...context, trace },
      {
        memtableBytes: MEMTABLE_BYTES,
        blockBytes: 128,
        compaction: 'none',
        slowdownTables: 64,
        stopTables: 64,
      },
    );
  }

  apply(action: MemtableAction): void {
    switch (action.do) {
      case 'put':
        this.#write(action.key, String(++this.#puts));
        break;
      case 'delete':
        this.#write(action.key, null);
        break;
      case 'get':
        this.#get(action.key, action.old ?? false);
        break;
      case 'flush':
        applyStoreAction(this.store, action);
        break;
      case 'restart':
        this.#snapshot = undefined;
        applyStoreAction(this.store, action);
        break;
      default:
        this.#applyToStore(action);
    }
  }

  #applyToStore(action: MemtableAction): void {
    const { store } = this.store;
    if (store === undefined) return;
    if (action.do === 'delete-range') {
      const { start, end } = action;
      this.#trace({ type: 'client.delete-range', start, end });
      store.write(new Batch().deleteRange(utf8(start), utf8(end)), 'full');
    } else if (action.do === 'work') {
      this.#trace({ type: 'client.work', entries: SLICE_ENTRIES });
      store.work(SLICE_ENTRIES);
    } else if (action.do === 'snapshot' && this.#snapshot === undefined) {
      this.#snapshot = store.snapshot();
      this.#trace({ type: 'client.snapshot', sequence: this.#snapshot.sequence });
    } else if (action.do === 'release' && this.#snapshot !== undefined) {
      this.#trace({ type: 'client.release', sequence: this.#snapshot.sequence });
      this.#snapshot.release();
      this.#snapshot = undefined;
    }
  }

  #write(key: string, value: string | null): void {
    applyStoreAction(this.store, { do: 'write', operations: [[key, value]], sync: 'full' });
  }

  #get(key: string, old: boolean): void {
    const { store } = this.store;
    const snapshot = old ? this.#snapshot : undefined;
    if (store === undefined || (old && snapshot === undefined)) return;
    const sequence = snapshot?.sequence ?? store.lastSequence;
    this.#trace({ type: 'client.get', key, sequence });
    const value = store.get(utf8(key), snapshot);
    this.#trace({ type: 'client.read', key, value: value === undefined ? null : text(value) });
  }

  #onEvent(event: StoreFigureEvent): void {
    if (event.type === 'table.finish') this.#unnamed = event;
    else if (isShown(event)) this.#trace(event);
    if (event.type === 'power.cut') this.#unnamed = undefined;
    const finished = event.type === 'directory.durable' && this.#unnamed;
    if (!finished) return;
    this.#unnamed = undefined;
    const { table } = finished;
    const rows = readRows(this.store.disk, table);
    this.#trace(finished);
    this.#trace({ type: 'client.contents', table, rows });
  }
}

const SHOWN = new Set<EngineEvent['type']>([
  'wal.create',
  'wal.append',
  'wal.sync',
  'wal.replay.end',
  'memtable.insert',
  'memtable.range-delete',
  'memtable.freeze',
  'table.create',
  'table.block.write',
  'manifest.load',
  'store.open.begin',
  'store.open.end',
  'store.write.acknowledge',
  'lookup.ask',
  'store.flush.begin',
  'store.flush.end',
  'power.cut',
  'power.restored',
]);

function isShown(event: StoreFigureEvent): boolean {
  if (event.type.startsWith('client.')) return true;
  switch (event.type) {
    case 'manifest.edit':
      return event.added.length > 0;
    case 'file.durable':
      return event.file.endsWith('.sst');
    case 'file.delete':
      return event.file.endsWith('.wal');
    case 'power.file':
      return /\.(wal|sst)$/.test(event.file);
    default:
      return SHOWN.has(event.type as EngineEvent['type']);
  }
}
