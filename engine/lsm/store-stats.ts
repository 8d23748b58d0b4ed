// Store statistics, and the amplification factors derived from them.

import type { StallStats } from './background.ts';
import type { CompactionStats } from './compaction/compactor.ts';
import type { TableRecord } from './manifest/edit.ts';
import type { Memtable } from './memtable/memtable.ts';
import type { BlockCacheStats } from './table/block-cache.ts';
import type { TableCacheStats } from './table-cache.ts';

/** The contents of one level. */
export interface LevelStats {
  readonly level: number;
  readonly tables: number;
  readonly bytes: number;
  readonly entries: number;
}

/** Counters since the store was opened. Byte counts measure data passed to the file system. */
export interface StoreStats extends CompactionStats, StallStats {
  readonly writeGroups: number;
  readonly writtenEntries: number;
  /** Total size of the batches that callers wrote. */
  readonly writtenBytes: number;
  readonly logSyncs: number;
  readonly logBytes: number;
  readonly flushes: number;
  readonly flushedBytes: number;
  readonly tables: number;
  /** Every level, including empty ones, starting with level 0. */
  readonly levels: readonly LevelStats[];
  readonly memtableBytes: number;
  readonly memtableEntries: number;
  /** Number of unreleased snapshots. */
  readonly snapshots: number;
  /** Sequence number of the oldest snapshot. Keys written since may have several versions. */
  readonly oldestSnapshot: number | undefined;
  readonly pinnedRunSets: number;
  readonly blockCache: BlockCacheStats;
  readonly tableCache: TableCacheStats;
  readonly lastSequence: number;
  readonly durableSequence: number;
}

/** Summarizes the tables and the memtable. */
export function contentStats(levels: readonly (readonly TableRecord[])[], memtable: Memtable) {
  return {
    tables: levels.flat().length,
    levels: levelStats(levels),
    memtableBytes: memtable.approximateBytes,
    memtableEntries: memtable.count,
  };
}

function levelStats(levels: readonly (readonly TableRecord[])[]): LevelStats[] {
  return levels.map((tables, level) => ({
    level,
    tables: tables.length,
    bytes: tables.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0),
    entries: tables.reduce((sum, { entries }) => sum + entries, 0),
  }));
}

/**
 * Returns the bytes written to logs and tables per byte of user data, or 0 before the first write.
 */
export function writeAmplification(stats: StoreStats): number {
  const { writtenBytes, logBytes, flushedBytes, compactedBytesOut } = stats;
  return writtenBytes === 0 ? 0 : (logBytes + flushedBytes + compactedBytesOut) / writtenBytes;
}

/**
 * Estimates space amplification as RocksDB does: the size of all tables divided by the size of the
 * deepest level, which holds about one copy of the live data. Returns 1 if there are no tables.
 */
export function spaceAmplification({ levels }: StoreStats): number {
  const total = levels.reduce((sum, { bytes }) => sum + bytes, 0);
  const deepest = levels.findLast(({ bytes }) => bytes > 0)?.bytes ?? 0;
  return deepest === 0 ? 1 : total / deepest;
}

/** Returns the number of sorted runs, including the memtable, that a lookup may have to search. */
export function readAmplification({ levels }: StoreStats): number {
  const [level0, ...deeper] = levels;
  return 1 + (level0?.tables ?? 0) + deeper.filter(({ tables }) => tables > 0).length;
}
