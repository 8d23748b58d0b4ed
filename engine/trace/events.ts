// The engine's trace events, as one union of plain data.
//
// Figures fold these events into pictures, tests print them as transcripts, and checkers extract
// histories from them. An event therefore holds only numbers, strings and copied bytes, never a
// live object, and uses the same names as the code.
//
// Code emits an event through one optional function:
//
//     this.trace?.({ type: 'wal.append', log, offset, size, firstSequence, count });
//
// With `?.`, the object is never built when tracing is off. Events are emitted per operation, never
// per byte. Each type is emitted in exactly one place, so that the source panel can highlight that
// line (tests/conventions/conventions.extended.test.ts enforces this).

import type { BTreeEvent } from './events-btree.ts';
import type { DatabaseEvent } from './events-database.ts';
import type { HashEvent } from './events-hash.ts';
import type { RaftEvent, ReplicaEvent } from './events-raft.ts';
import type { SimEvent } from './events-sim.ts';
import type { SqlEvent } from './events-sql.ts';
import type { TransactionEvent } from './events-transaction.ts';
import type { TwoPhaseEvent } from './events-two-phase.ts';

/** The effect of a power failure on one sector that was not durable. */
export interface SectorFate {
  readonly offset: number;
  readonly size: number;
  readonly fate: 'kept' | 'lost' | 'torn';
}

/** A file system event, emitted by the traced and the faulty file systems. */
export type FileEvent =
  | { readonly type: 'file.create'; readonly file: string }
  | {
      readonly type: 'file.append';
      readonly file: string;
      readonly offset: number;
      readonly bytes: Uint8Array;
    }
  | {
      readonly type: 'file.read';
      readonly file: string;
      readonly offset: number;
      readonly size: number;
    }
  | { readonly type: 'file.sync'; readonly file: string; readonly size: number }
  | { readonly type: 'file.durable'; readonly file: string; readonly durableBytes: number }
  | { readonly type: 'file.delete'; readonly file: string }
  | { readonly type: 'directory.sync' }
  | { readonly type: 'directory.durable' }
  /** An injected fault: `call` threw an error with this code. */
  | {
      readonly type: 'disk.error';
      readonly file: string;
      readonly call: string;
      readonly code: string;
    }
  /** Bit rot: one bit of a stored byte flipped. */
  | {
      readonly type: 'disk.rot';
      readonly file: string;
      readonly offset: number;
      readonly before: number;
      readonly after: number;
    }
  /** The machine lost power, and with it everything in memory. */
  | { readonly type: 'power.cut' }
  /** A file's state after a power failure: `tail` replaces all bytes from `durableBytes` on. */
  | {
      readonly type: 'power.file';
      readonly file: string;
      readonly outcome: 'kept' | 'vanished' | 'returned';
      readonly durableBytes: number;
      readonly sectors: readonly SectorFate[];
      readonly tail: Uint8Array;
    }
  | { readonly type: 'power.restored' };

/**
 * The reason that a log has no valid record at some offset. The first four are framing errors.
 * `payload refused` means that the checksum is valid but the payload cannot be decoded. The last
 * two are reported at offset 0.
 */
export type BadRecordReason =
  | 'header cut short'
  | 'header checksum'
  | 'payload cut short'
  | 'payload checksum'
  | 'payload refused'
  | 'file header'
  | 'file missing';

/** Recovery's classification of the end of a log. */
export type LogVerdict = 'whole' | 'torn tail' | 'corrupt' | 'ended by decree' | 'dropped';

/** A write-ahead log event. */
export type WalEvent =
  | {
      readonly type: 'wal.create';
      readonly log: number;
      readonly previousLog: number;
      readonly previousEndBytes: number;
    }
  | {
      readonly type: 'wal.append';
      readonly log: number;
      readonly offset: number;
      /** The size of the frame and payload together. */
      readonly size: number;
      /** The durable size of the log when the record was written, as stored in the record. */
      readonly durableBytes: number;
    }
  | { readonly type: 'wal.sync'; readonly log: number; readonly size: number }
  | {
      readonly type: 'wal.replay.begin';
      readonly log: number;
      readonly size: number;
      readonly mode: string;
    }
  | {
      readonly type: 'wal.replay.record';
      readonly log: number;
      readonly offset: number;
      readonly size: number;
    }
  | {
      readonly type: 'wal.replay.bad';
      readonly log: number;
      readonly offset: number;
      readonly reason: BadRecordReason;
    }
  | {
      readonly type: 'wal.replay.end';
      readonly log: number;
      readonly endBytes: number;
      readonly records: number;
      readonly verdict: LogVerdict;
    };

/** A memtable event. Memtables are numbered from 1 in order of creation. */
export type MemtableEvent =
  | {
      readonly type: 'memtable.insert';
      readonly memtable: number;
      readonly key: Uint8Array;
      readonly sequence: number;
      readonly kind: 'put' | 'delete' | 'merge' | 'expiring';
      readonly value: Uint8Array;
      /** The number of skip list levels that the new node is linked into. */
      readonly height: number;
    }
  | {
      readonly type: 'memtable.range-delete';
      readonly memtable: number;
      readonly start: Uint8Array;
      /** The exclusive end of the range. */
      readonly end: Uint8Array;
      readonly sequence: number;
    }
  | {
      readonly type: 'memtable.freeze';
      readonly memtable: number;
      readonly entries: number;
      readonly bytes: number;
    };

/** An SSTable event. `table` is the file number. */
export type TableEvent =
  | { readonly type: 'table.create'; readonly table: number }
  | {
      readonly type: 'table.block.write';
      readonly table: number;
      readonly offset: number;
      readonly size: number;
      readonly entries: number;
      readonly firstKey: Uint8Array;
      readonly lastKey: Uint8Array;
    }
  | {
      readonly type: 'table.finish';
      readonly table: number;
      readonly size: number;
      readonly entries: number;
      readonly blocks: number;
      readonly smallestKey: Uint8Array;
      readonly largestKey: Uint8Array;
    }
  | { readonly type: 'table.open'; readonly table: number; readonly entries: number }
  | {
      readonly type: 'table.bloom';
      readonly table: number;
      readonly key: Uint8Array;
      /** Also 'maybe' if a long streak of hits made the table skip its filter. */
      readonly verdict: 'no' | 'maybe';
    }
  | {
      readonly type: 'table.block.read';
      readonly table: number;
      readonly offset: number;
      readonly size: number;
    }
  /** A table's index, filter and file handle were released until its next `table.open`. */
  | { readonly type: 'table.sleep'; readonly table: number };

/** A block cache event. `block` numbers a table's data blocks from 0. */
export type CacheEvent =
  | { readonly type: 'cache.hit'; readonly table: number; readonly block: number }
  /** A block was added to the cache. `bytes` is its charge against the capacity. */
  | {
      readonly type: 'cache.admit';
      readonly table: number;
      readonly block: number;
      readonly queue: 'small' | 'main';
      readonly bytes: number;
    }
  /** A block was accessed while queued, so it moves to the end of the main queue. */
  | {
      readonly type: 'cache.move';
      readonly table: number;
      readonly block: number;
      readonly from: 'small' | 'main';
    }
  | { readonly type: 'cache.evict'; readonly table: number; readonly block: number }
  /** An evicted block was removed from the ghost queue. */
  | { readonly type: 'cache.forget'; readonly table: number; readonly block: number };

/** An event of the manifest, which records the files that make up the database. */
export type ManifestEvent =
  | {
      readonly type: 'superblock.read';
      readonly slot: number;
      readonly valid: boolean;
      readonly generation: number;
      readonly manifest: number;
    }
  | {
      readonly type: 'superblock.write';
      readonly slot: number;
      readonly generation: number;
      readonly manifest: number;
    }
  | { readonly type: 'manifest.create'; readonly manifest: number }
  | {
      readonly type: 'manifest.edit';
      readonly manifest: number;
      readonly added: readonly number[];
      /** The level of each added table. A table that is both added and removed has moved. */
      readonly levels: readonly number[];
      readonly removed: readonly number[];
      readonly logNumber: number;
      readonly lastSequence: number;
    }
  | {
      readonly type: 'manifest.load';
      readonly manifest: number;
      readonly edits: number;
      readonly tables: readonly number[];
      /** The level of each table. */
      readonly levels: readonly number[];
      readonly logNumber: number;
    };

/** An event of compaction, which merges tables into a lower level. */
export type CompactionEvent =
  | {
      readonly type: 'compaction.begin';
      readonly inputs: readonly number[];
      readonly outputLevel: number;
      readonly reason: string;
      /** The urgency, in hundredths. A compaction is due at 100. */
      readonly score: number;
    }
  /** A trivial move: the table changed levels without being rewritten. */
  | { readonly type: 'compaction.move'; readonly table: number; readonly outputLevel: number }
  | {
      readonly type: 'compaction.end';
      readonly outputs: readonly number[];
      readonly outputLevel: number;
      readonly entriesIn: number;
      readonly entriesOut: number;
      readonly bytesIn: number;
      readonly bytesOut: number;
    }
  /** The compaction failed or the store was closed, so these output tables are discarded. */
  | { readonly type: 'compaction.abandon'; readonly tables: readonly number[] };

/** An event of the store as a whole. */
export type StoreEvent =
  | { readonly type: 'store.open.begin'; readonly mode: string }
  | {
      readonly type: 'store.open.end';
      readonly tables: number;
      readonly logs: number;
      readonly records: number;
      readonly lastSequence: number;
    }
  | {
      readonly type: 'store.write.begin';
      readonly firstSequence: number;
      readonly count: number;
      readonly sync: string;
    }
  /** A write was acknowledged. `durable` is true if it would survive a power failure now. */
  | {
      readonly type: 'store.write.acknowledge';
      readonly lastSequence: number;
      readonly durable: boolean;
    }
  /** A lookup searched one run. `ends` is true if older runs need not be searched. */
  | {
      readonly type: 'lookup.ask';
      readonly run: 'memtable' | 'table';
      readonly number: number;
      /** The kind of the newest visible entry, or `range delete` if one hides it. */
      readonly answer: 'put' | 'delete' | 'merge' | 'expiring' | 'range delete' | 'nothing';
      readonly ends: boolean;
    }
  | {
      readonly type: 'store.get';
      readonly key: Uint8Array;
      readonly found: 'memtable' | 'frozen' | 'table' | 'deleted' | 'nowhere';
    }
  | { readonly type: 'store.flush.begin'; readonly memtable: number; readonly table: number }
  | {
      readonly type: 'store.flush.end';
      readonly memtable: number;
      readonly table: number;
      readonly size: number;
    }
  /** A write stall: the writer performs some (`slowdown`) or all (`stop`) due compaction. */
  | {
      readonly type: 'store.stall';
      readonly verdict: 'slowdown' | 'stop';
      readonly runs: number;
      readonly debtBytes: number;
    }
  | { readonly type: 'store.obsolete'; readonly file: string }
  | { readonly type: 'store.close' };

/** Any event of the engine. */
export type EngineEvent =
  | FileEvent
  | HashEvent
  | TransactionEvent
  | WalEvent
  | MemtableEvent
  | TableEvent
  | CacheEvent
  | BTreeEvent
  | ManifestEvent
  | CompactionEvent
  | StoreEvent;
export type EventType = EngineEvent['type'];
export type EventOf<T extends EventType> = Extract<EngineEvent, { type: T }>;

/** A listener for engine events. */
export type Trace = (event: EngineEvent) => void;

/** Any event of a multi-node simulation: each node's engine events, and those between nodes. */
export type WorldEvent =
  EngineEvent | RaftEvent | ReplicaEvent | DatabaseEvent | SqlEvent | TwoPhaseEvent | SimEvent;
/** A listener for all events of a simulation. It can be used wherever a `Trace` is expected. */
export type WorldTrace = (event: WorldEvent) => void;
