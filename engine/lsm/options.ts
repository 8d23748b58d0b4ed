// Store options, with their defaults and validation.

import { FerrisError } from '../base/errors.ts';
import { type Clock, fixedClock } from '../env/clock.ts';
import type { Files } from '../env/files.ts';
import type { Trace } from '../trace/events.ts';
import type { CompactionName, CompactionSizes } from './compaction/policy.ts';
import type { CompactionFilter } from './compaction/retention.ts';
import { HEIGHT_MAX } from './memtable/skip-list.ts';
import type { UserMerge } from './operators.ts';
import { CODECS, type Codec, requireDeflate } from './table/codec.ts';
import type { TableWriterOptions } from './table/writer.ts';
import type { RecoveryMode } from './wal/recovery-report.ts';

/**
 * Controls when a write is acknowledged.
 *
 * - `full`: once the write would survive a power failure.
 * - `normal`: immediately. The log is synced every `syncEveryBytes` and on rotation, and a database
 *   from `open` also syncs each write within about a second.
 * - `none`: immediately. The log is synced only on rotation, flush and close.
 *
 * In every mode, recovery yields a prefix of the writes, and batches are atomic. Ending the process
 * or page loses no writes, with two exceptions in the `normal` and `none` modes. On OPFS, up to 64
 * KiB written by the current task can be lost. On IndexedDB, the most recent writes can be lost if
 * the tab crashes or the store runs in a worker. See docs/decisions/0014.
 */
export type SyncMode = 'none' | 'normal' | 'full';
export const SYNC_MODES: readonly SyncMode[] = ['none', 'normal', 'full'];

/** The keys of `RECOVERY_MODES`, listed here so that bundles can omit its descriptions. */
export const RECOVERY_MODE_NAMES: readonly RecoveryMode[] = [
  'tolerate-torn-tail',
  'absolute',
  'point-in-time',
  'skip-corrupt',
];

/** Options that can be changed while a store is open; see `Store.setOptions`. */
export interface TuningOptions {
  /** Sync mode for writes that do not specify one. Default 'full'. */
  readonly sync?: SyncMode | undefined;
  /** Size at which the memtable is frozen and flushed. Default 4 MiB. */
  readonly memtableBytes?: number | undefined;
  /** Size at which the write-ahead log is rotated. Default 16 MiB. */
  readonly logBytes?: number | undefined;
  /** Bytes written to the log between syncs when `sync` is 'normal'. Default 1 MiB. */
  readonly syncEveryBytes?: number | undefined;
  /** Target size of a table's data blocks, before compression. Default 4 KiB. */
  readonly blockBytes?: number | undefined;
  /** Bloom filter bits per key. Default 10, which gives about 1% false positives. */
  readonly bloomBitsPerKey?: number | undefined;
  /**
   * Compression for the blocks of new tables. A list sets one codec per level, and its last element
   * applies to all deeper levels. Default 'none'.
   */
  readonly codec?: Codec | readonly Codec[] | undefined;
  /**
   * Compaction policy: 'leveled', 'tiered', or 'none' for manual only. Default 'leveled'. In a large
   * store, 'tiered' writes less only if you raise `level0Tables`, `slowdownTables` and `stopTables`,
   * for example to 8, 16 and 32.
   */
  readonly compaction?: CompactionName | undefined;
  /** Number of level 0 tables (sorted runs, if tiered) that triggers a compaction. Default 4. */
  readonly level0Tables?: number | undefined;
  /** Target size of level 1, above which it is compacted. Default 16 MiB. */
  readonly levelBytes?: number | undefined;
  /** Size ratio between each deeper level and the level above it. Default 10. */
  readonly levelFanout?: number | undefined;
  /** Target size of the tables that compaction writes. Default 4 MiB. */
  readonly tableBytes?: number | undefined;
  /**
   * Number of level 0 tables (sorted runs, if tiered) at which writes are slowed down so that
   * compaction can catch up. Default 8.
   */
  readonly slowdownTables?: number | undefined;
  /**
   * Number of level 0 tables (sorted runs, if tiered) at which writes stop until compaction catches
   * up. Default 16.
   */
  readonly stopTables?: number | undefined;
}

export interface StoreOptions extends TuningOptions {
  readonly files: Files;
  /**
   * Time source for expiry and for creation times in file headers. Default: the system clock in
   * `open`, and a clock fixed at 0 in `Store.open`.
   */
  readonly clock?: Clock | undefined;
  /** Called with every event that the store emits. */
  readonly trace?: Trace | undefined;
  /** Seed for the random node heights in skip lists. Default 1. */
  readonly seed?: number | undefined;
  /**
   * Returns the skip list height of a memtable's nth entry (from 0), which is clamped to 1 to 8.
   * Default: random heights, of which one in 16 reaches each next level.
   */
  readonly heights?: ((nth: number) => number) | undefined;
  /** Policy for corrupt log records during recovery. Default 'tolerate-torn-tail'. */
  readonly recovery?: RecoveryMode | undefined;
  /** Capacity of the cache of decoded blocks, or 0 to disable it. Default 32 MiB. */
  readonly blockCacheBytes?: number | undefined;
  /** Maximum number of table files open at once. Default 256. */
  readonly openTablesMax?: number | undefined;
  /**
   * Set this if the caller runs `work` between writes and throttles them according to `pressure`.
   * Writes then do no compaction work themselves. Default false. `open` always sets it.
   */
  readonly driven?: boolean | undefined;
  /** A user-defined merge operator, applied by merges with the operator 'own'. */
  readonly merge?: UserMerge | undefined;
  /**
   * Called during compaction for each put that no snapshot can see. Return 'remove' to delete it.
   */
  readonly compactionFilter?: CompactionFilter | undefined;
  /** The identity for a database that has none (manifest/identity.ts). `open` always sets it. */
  readonly newIdentity?: number | undefined;
  /** Receives warnings, and turns on the checks in unreadable.ts. `open` always sets it. */
  readonly warn?: ((message: string) => void) | undefined;
}

/** Tuning options with all defaults filled in. */
export interface Tuning extends CompactionSizes {
  readonly sync: SyncMode;
  readonly memtableBytes: number;
  readonly logBytes: number;
  readonly syncEveryBytes: number;
  readonly blockBytes: number;
  readonly bloomBitsPerKey: number;
  readonly codec: readonly Codec[];
  readonly compaction: CompactionName;
  readonly slowdownTables: number;
  readonly stopTables: number;
}

/** The options of one store. `current` is replaced as a whole when options change. */
export interface Settings {
  readonly files: Files;
  readonly clock: Clock;
  readonly trace: Trace | undefined;
  readonly seed: number;
  readonly heights: StoreOptions['heights'];
  readonly recovery: RecoveryMode;
  readonly blockCacheBytes: number;
  readonly openTablesMax: number;
  readonly driven: boolean;
  readonly merge: UserMerge | undefined;
  readonly filter: CompactionFilter | undefined;
  readonly newIdentity: number | undefined;
  readonly warn: StoreOptions['warn'];
  current: Tuning;
}

const DEFAULTS: Tuning = {
  sync: 'full',
  memtableBytes: 4 << 20,
  logBytes: 16 << 20,
  syncEveryBytes: 1 << 20,
  blockBytes: 4 << 10,
  bloomBitsPerKey: 10,
  codec: ['none'],
  compaction: 'leveled',
  level0Tables: 4,
  levelBytes: 16 << 20,
  levelFanout: 10,
  tableBytes: 4 << 20,
  slowdownTables: 8,
  stopTables: 16,
};

/** Fills in the defaults. @throws FERRIS_INVALID_ARGUMENT for a value out of range */
export function settingsOf(options: StoreOptions): Settings {
  return {
    files: options.files,
    clock: options.clock ?? fixedClock(0),
    trace: options.trace,
    seed: options.seed ?? 1,
    heights: typeof options.heights === 'function' ? clamped(options.heights) : undefined,
    recovery: oneOf('recovery', RECOVERY_MODE_NAMES, options.recovery ?? 'tolerate-torn-tail'),
    blockCacheBytes: between('blockCacheBytes', 0, 1 << 30, options.blockCacheBytes ?? 32 << 20),
    openTablesMax: between('openTablesMax', 1, 1 << 20, options.openTablesMax ?? 256),
    driven: options.driven ?? false,
    merge: options.merge,
    filter: options.compactionFilter,
    newIdentity: options.newIdentity,
    warn: options.warn,
    current: tuned(DEFAULTS, options),
  };
}

/** Returns `tuning` overridden by `options`. @throws FERRIS_INVALID_ARGUMENT if out of range */
export function tuned(tuning: Tuning, options: TuningOptions): Tuning {
  const size = (name: keyof typeof RANGES): number => {
    const [low, high] = RANGES[name];
    return between(name, low, high, options[name] ?? tuning[name]);
  };
  const next: Tuning = {
    sync: oneOf('sync', SYNC_MODES, options.sync ?? tuning.sync),
    codec: codecsOf(options.codec ?? tuning.codec),
    compaction: oneOf('compaction', COMPACTIONS, options.compaction ?? tuning.compaction),
    memtableBytes: size('memtableBytes'),
    logBytes: size('logBytes'),
    syncEveryBytes: size('syncEveryBytes'),
    blockBytes: size('blockBytes'),
    bloomBitsPerKey: size('bloomBitsPerKey'),
    level0Tables: size('level0Tables'),
    levelBytes: size('levelBytes'),
    levelFanout: size('levelFanout'),
    tableBytes: size('tableBytes'),
    slowdownTables: size('slowdownTables'),
    stopTables: size('stopTables'),
  };
  if (next.slowdownTables <= next.stopTables && next.level0Tables <= next.slowdownTables)
    return next;
  throw invalid('level0Tables, slowdownTables and stopTables must be in ascending order');
}

/** Returns the writer options for a table in `level`. */
export function writerOptions(
  { current, clock, trace }: Settings,
  level: number,
): TableWriterOptions {
  const { blockBytes, bloomBitsPerKey, codec } = current;
  const createdMs = clock.nowMs();
  return { createdMs, blockBytes, bloomBitsPerKey, codec: codec[level] ?? codec.at(-1), trace };
}

const COMPACTIONS: readonly CompactionName[] = ['leveled', 'tiered', 'none'];

/** Minimum and maximum of each numeric option. */
const RANGES = {
  memtableBytes: [1 << 8, 1 << 30],
  logBytes: [1 << 8, 1 << 30],
  syncEveryBytes: [1, 1 << 30],
  blockBytes: [128, 1 << 20],
  bloomBitsPerKey: [1, 64],
  level0Tables: [1, 1 << 10],
  levelBytes: [1 << 8, 2 ** 40],
  levelFanout: [2, 1 << 10],
  tableBytes: [1 << 8, 1 << 30],
  slowdownTables: [1, 1 << 16],
  stopTables: [2, 1 << 16],
} as const;

/** A height is chosen after its write is logged, when it is too late to reject the write. */
function clamped(heights: (nth: number) => number): (nth: number) => number {
  return (nth) => Math.min(Math.max(heights(nth) | 0, 1), HEIGHT_MAX);
}

function codecsOf(given: Codec | readonly Codec[]): readonly Codec[] {
  const list = typeof given === 'string' ? [given] : [...given];
  if (list.length === 0) throw invalid('codec must name a codec, or one for each level');
  for (const codec of list) if (oneOf('codec', CODECS, codec) !== 'none') requireDeflate();
  return list;
}

function oneOf<T extends string>(name: string, allowed: readonly T[], value: T): T {
  if (allowed.includes(value)) return value;
  throw invalid(`${name} must be one of ${allowed.join(', ')}, not ${String(value)}`);
}

function between(name: string, low: number, high: number, value: number): number {
  if (Number.isInteger(value) && value >= low && value <= high) return value;
  throw invalid(`${name} must be an integer from ${low} to ${high}, not ${value}`);
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
