// Crash recovery, which runs every time a store is opened.
//
// 1. The superblocks point to the manifest, and the manifest lists the tables.
// 2. Logs that have not been flushed are replayed into a memtable, in order. They must reach the
//    seal of the last close (seal.ts).
// 3. Everything that was read is synced: first the superblock and manifest, then the logs. Data
//    that survived only in the operating system's cache must be durable before new writes depend on
//    it or old files are deleted because of it.
//
// Recovery writes nothing, so it can safely be interrupted, and a database opens on a full disk.

import { FerrisError } from '../base/errors.ts';
import type { File } from '../env/files.ts';
import { checkBatch } from './batch.ts';
import { recordedSegments } from './changes/recover.ts';
import type { Segments } from './changes/segments.ts';
import { parseFileName, tableName, walName } from './file-names.ts';
import { Manifest } from './manifest/manifest.ts';
import { Memtable } from './memtable/memtable.ts';
import type { Settings } from './options.ts';
import { lossAfter } from './seal.ts';
import { checkUnreadable, withLikelyCauses } from './unreadable.ts';
import { recoverLogs } from './wal/recover.ts';
import type { RecoveryReport } from './wal/recovery-report.ts';
import { isTimeRecord } from './wal/time-record.ts';

/** The initial state of a store. */
export interface RecoveredStore {
  readonly manifest: Manifest;
  readonly memtable: Memtable;
  readonly report: RecoveryReport;
  readonly lastSequence: number;
  /** The last log in the report, still open. Its watermark tracks the recovered writes. */
  readonly lastLog: File | undefined;
  /** The index of the change log, if changes are retained. */
  readonly segments: Segments | undefined;
  /** Files that the store cannot read, and must never delete. */
  readonly unreadable: readonly string[];
}

interface FileNumbers {
  readonly wal: number[];
  readonly table: number[];
  readonly manifest: number[];
}

const LOSS = { lossy: true, lostDurableData: true };

/** Recovers a store from its files. Throws the same errors as `Store.open`. */
export function recoverStore(settings: Settings): RecoveredStore {
  const { trace, recovery } = settings;
  trace?.({ type: 'store.open.begin', mode: recovery });
  const found = listNumbers(settings);
  // Until a manifest is durable, only logs are written and none is deleted, so the logs alone are
  // enough (and recovery detects a missing one). A table without a manifest means that it was lost.
  const manifest = openManifest(settings, found.table.length > 0);
  try {
    for (const numbers of Object.values(found))
      for (const number of numbers) manifest.reserveFileNumber(number);
    checkTables(settings, manifest);
    return { manifest, ...recoverEntries(settings, manifest, found.wal) };
  } catch (error) {
    manifest.close();
    throw error;
  }
}

function openManifest(settings: Settings, isNeeded: boolean): Manifest {
  try {
    return Manifest.open(settings, isNeeded);
  } catch (error) {
    throw settings.warn === undefined ? error : withLikelyCauses(settings.files, error);
  }
}

function recoverEntries(settings: Settings, manifest: Manifest, logNumbers: readonly number[]) {
  const memtable = newMemtable(settings, 1);
  const { replayed, lastSequence, segments } = replay(settings, manifest, logNumbers, memtable);
  const loss = lossAfter(settings.files, lastSequence);
  const report = { ...replayed, ...(loss && LOSS) };
  const { records, logs, mode } = report;
  const unreadable = settings.warn === undefined ? [] : checkUnreadable(settings, manifest, report);
  if (loss && (mode === 'tolerate-torn-tail' || mode === 'absolute')) throw loss;
  const lastLog = report.lastLog === 0 ? undefined : settings.files.open(walName(report.lastLog));
  settings.trace?.({
    type: 'store.open.end',
    tables: manifest.version.tables.length,
    logs: logs.length,
    records,
    lastSequence,
  });
  return { memtable, report, lastSequence, lastLog, segments, unreadable };
}

/**
 * Creates an empty memtable, seeded by its number. The batch that fills a memtable overshoots the
 * limit, so the capacity has 25% headroom to avoid a reallocation just before the freeze.
 */
export function newMemtable({ seed, heights, trace, current }: Settings, number: number): Memtable {
  const { memtableBytes } = current;
  const capacityBytes = memtableBytes + (memtableBytes >>> 2);
  return new Memtable({ number, seed: seed + number, heights, capacityBytes, trace });
}

function listNumbers({ files }: Settings): FileNumbers {
  const found: FileNumbers = { wal: [], table: [], manifest: [] };
  for (const name of files.list()) {
    const file = parseFileName(name);
    if (file !== undefined && file.kind !== 'superblock') found[file.kind].push(file.number);
  }
  for (const numbers of Object.values(found) as number[][]) numbers.sort((a, b) => a - b);
  return found;
}

/** Checks that the manifest's tables exist. They are opened lazily, on the first read. */
function checkTables({ files }: Settings, manifest: Manifest): void {
  for (const { number } of manifest.version.tables) {
    const name = tableName(number);
    if (files.exists(name)) continue;
    const message = `the manifest lists ${name}, which does not exist; restore the database from a backup`;
    throw new FerrisError('FERRIS_CORRUPTION', message, { file: name });
  }
}

function replay(
  settings: Settings,
  manifest: Manifest,
  logNumbers: readonly number[],
  memtable: Memtable,
) {
  const { logNumber } = manifest.version;
  let { lastSequence } = manifest.version;
  const logs = logNumbers
    .filter((number) => number >= logNumber)
    .map((fileNumber) => ({ fileNumber, fileName: walName(fileNumber) }));
  const { files, trace, recovery } = settings;
  const options = { files, logs, fromLog: logNumber, mode: recovery, trace };
  const segments = recordedSegments(files, manifest.version);
  const sealed = new Set<number>();
  const report = recoverLogs(options, (payload, place) => {
    if (!isTimeRecord(payload)) {
      const { sequence, count } = checkBatch(payload);
      checkOrder(sequence, lastSequence, recovery === 'skip-corrupt');
      memtable.insertBatch(payload);
      if (count > 0) lastSequence = sequence + count - 1;
      else sealed.add(place.log);
    }
    segments?.replayed(payload, place);
  });
  return { replayed: withoutSeals(report, sealed), lastSequence, segments };
}

/** Version 0.7.0 ends a closed log with an empty batch, which the report does not count. */
function withoutSeals(report: RecoveryReport, sealed: ReadonlySet<number>): RecoveryReport {
  const logs = report.logs.map((log) =>
    sealed.has(log.log) ? { ...log, records: log.records - 1 } : log,
  );
  return { ...report, logs, records: report.records - sealed.size };
}

/** Checks that sequence numbers are contiguous, which detects a record that vanished entirely. */
function checkOrder(sequence: number, lastSequence: number, gapsAllowed: boolean): void {
  if (sequence === lastSequence + 1 || (gapsAllowed && sequence > lastSequence)) return;
  const message = `a batch has sequence number ${sequence} after ${lastSequence}`;
  throw new FerrisError('FERRIS_CORRUPTION', message);
}
