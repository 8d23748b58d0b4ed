// Metrics of a run, computed from its trace events.
//
// The computation is a pure fold, so the same events give the same numbers and the engine needs no
// counters of its own. File events exist only if the file system is traced, so metrics that must
// always be available are derived from the events of the WAL, memtable and tables.

import type { EngineEvent, EventOf, EventType } from './events.ts';

/** A file's kind, by extension. Superblocks and all remaining files are `other`. */
export type FileKind = 'wal' | 'sst' | 'man' | 'other';

/** Totals since the start of the run. */
export interface Metrics {
  // Files, if they are traced.
  readonly fileAppends: number;
  readonly fileAppendedBytes: Readonly<Record<FileKind, number>>;
  readonly fileSyncs: number;
  readonly fileReads: number;
  readonly fileReadBytes: number;
  readonly powerCuts: number;
  // The write-ahead log.
  readonly walRecords: number;
  /** The size of frames and payloads together. */
  readonly walBytes: number;
  readonly walSyncs: number;
  /** Records appended since the last sync. */
  readonly walUnsyncedRecords: number;
  /** Records covered by a sync. */
  readonly walSyncedRecords: number;
  /** The most records covered by a single sync. */
  readonly walGroupRecordsMax: number;
  readonly walReplayedRecords: number;
  readonly walBadPlaces: number;
  /** True during recovery, whose memtable inserts were already counted when first written. */
  readonly isReplaying: boolean;
  // The memtable, excluding replayed entries.
  readonly puts: number;
  readonly deletes: number;
  /** The size of the keys and values of puts, and of the keys of deletes. */
  readonly entryBytes: number;
  // Tables and the manifest.
  readonly flushes: number;
  readonly tables: number;
  readonly tableBytes: number;
  readonly tableBlockReads: number;
  readonly tableBlockReadBytes: number;
  /** Bloom filter checks that avoided a block read, and those that did not. */
  readonly bloomNo: number;
  readonly bloomMaybe: number;
  readonly manifestEdits: number;
  // The store.
  readonly writes: number;
  readonly acknowledgements: number;
  readonly gets: number;
  /** Gets that found a value. */
  readonly getHits: number;
}

/** The metrics of an empty run. */
export const METRICS_ZERO: Metrics = {
  fileAppends: 0,
  fileAppendedBytes: { wal: 0, sst: 0, man: 0, other: 0 },
  fileSyncs: 0,
  fileReads: 0,
  fileReadBytes: 0,
  powerCuts: 0,
  walRecords: 0,
  walBytes: 0,
  walSyncs: 0,
  walUnsyncedRecords: 0,
  walSyncedRecords: 0,
  walGroupRecordsMax: 0,
  walReplayedRecords: 0,
  walBadPlaces: 0,
  isReplaying: false,
  puts: 0,
  deletes: 0,
  entryBytes: 0,
  flushes: 0,
  tables: 0,
  tableBytes: 0,
  tableBlockReads: 0,
  tableBlockReadBytes: 0,
  bloomNo: 0,
  bloomMaybe: 0,
  manifestEdits: 0,
  writes: 0,
  acknowledgements: 0,
  gets: 0,
  getHits: 0,
};

type Counters = {
  readonly [T in EventType]?: (m: Metrics, event: EventOf<T>) => Partial<Metrics>;
};

const COUNTERS: Counters = {
  'file.append': (m, e) => ({
    fileAppends: m.fileAppends + 1,
    fileAppendedBytes: addBytes(m.fileAppendedBytes, e.file, e.bytes.length),
  }),
  'file.sync': (m) => ({ fileSyncs: m.fileSyncs + 1 }),
  'file.read': (m, e) => ({
    fileReads: m.fileReads + 1,
    fileReadBytes: m.fileReadBytes + e.size,
  }),
  'power.cut': (m) => ({ powerCuts: m.powerCuts + 1, isReplaying: false }),
  // A sync of the new log does not cover the records of an older one.
  'wal.create': () => ({ walUnsyncedRecords: 0 }),
  'wal.append': (m, e) => ({
    walRecords: m.walRecords + 1,
    walBytes: m.walBytes + e.size,
    walUnsyncedRecords: m.walUnsyncedRecords + 1,
  }),
  'wal.sync': (m) => ({
    walSyncs: m.walSyncs + 1,
    walSyncedRecords: m.walSyncedRecords + m.walUnsyncedRecords,
    walGroupRecordsMax: Math.max(m.walGroupRecordsMax, m.walUnsyncedRecords),
    walUnsyncedRecords: 0,
  }),
  'wal.replay.begin': () => ({ isReplaying: true }),
  'wal.replay.end': () => ({ isReplaying: false }),
  'wal.replay.record': (m) => ({ walReplayedRecords: m.walReplayedRecords + 1 }),
  'wal.replay.bad': (m) => ({ walBadPlaces: m.walBadPlaces + 1 }),
  'memtable.insert': (m, e) =>
    m.isReplaying
      ? {}
      : {
          puts: m.puts + (e.kind === 'put' ? 1 : 0),
          deletes: m.deletes + (e.kind === 'delete' ? 1 : 0),
          entryBytes: m.entryBytes + e.key.length + e.value.length,
        },
  'store.flush.end': (m) => ({ flushes: m.flushes + 1 }),
  'table.finish': (m, e) => ({ tables: m.tables + 1, tableBytes: m.tableBytes + e.size }),
  'table.block.read': (m, e) => ({
    tableBlockReads: m.tableBlockReads + 1,
    tableBlockReadBytes: m.tableBlockReadBytes + e.size,
  }),
  'table.bloom': (m, e) =>
    e.verdict === 'no' ? { bloomNo: m.bloomNo + 1 } : { bloomMaybe: m.bloomMaybe + 1 },
  'manifest.edit': (m) => ({ manifestEdits: m.manifestEdits + 1 }),
  'store.write.begin': (m) => ({ writes: m.writes + 1 }),
  'store.write.acknowledge': (m) => ({ acknowledgements: m.acknowledgements + 1 }),
  'store.get': (m, e) => ({
    gets: m.gets + 1,
    getHits: m.getHits + (e.found === 'deleted' || e.found === 'nowhere' ? 0 : 1),
  }),
};

/** Returns the metrics after one more event. */
export function countEvent(metrics: Metrics, event: EngineEvent): Metrics {
  const counter = COUNTERS[event.type] as
    | ((m: Metrics, event: EngineEvent) => Partial<Metrics>)
    | undefined;
  return counter === undefined ? metrics : { ...metrics, ...counter(metrics, event) };
}

/** Returns the mean records per sync, a measure of group commit, or 0 before the first sync. */
export function recordsPerSync(metrics: Metrics): number {
  return metrics.walSyncs === 0 ? 0 : metrics.walSyncedRecords / metrics.walSyncs;
}

/** Returns the bytes written per byte of keys and values, or 0 before the first write. */
export function writeAmplification(metrics: Metrics): number {
  const written = metrics.walBytes + metrics.tableBytes;
  return metrics.entryBytes === 0 ? 0 : written / metrics.entryBytes;
}

function addBytes(
  counts: Metrics['fileAppendedBytes'],
  file: string,
  bytes: number,
): Metrics['fileAppendedBytes'] {
  const [, extension] = /\.(wal|sst|man)$/.exec(file) ?? [];
  const kind = (extension ?? 'other') as FileKind;
  return { ...counts, [kind]: counts[kind] + bytes };
}
