// Restores a backup into an empty cluster.
//
//     unpack into staging ──> read every entry once ──> commit batches in key order
//
// Nothing is written until the whole backup has been verified. A restore is too large for one
// commit, so a failure leaves a prefix of the keys. No progress is stored anywhere: `resume` finds
// its position by comparing the cluster with the backup.

import { compareBytes, EMPTY_BYTES, equalBytes, show } from '../../base/bytes.ts';
import { FerrisError, isFerrisError } from '../../base/errors.ts';
import { copyOptions } from '../../base/options.ts';
import { isRejected } from '../../distributed/client/requests.ts';
import {
  BackupEntries,
  type BackupEntry,
  isRestorable,
  type UnsupportedReason,
} from '../../distributed/recovery/backup-entries.ts';
import type { FilesSource } from '../../env/files.ts';
import { Batch, checkBatch, readBatch } from '../../lsm/batch.ts';
import type { UserMerge } from '../../lsm/operators.ts';
import type { RestoreReport } from '../../lsm/restorer.ts';
import { ReadSet } from '../../txn/read-set.ts';
import type { Backend, SnapshotId } from '../backend.ts';
import { restore } from '../restore.ts';
import { SYSTEM_CLOCK, yieldIfDue } from '../scheduling.ts';
import { type ByteStream, chunksOf } from '../streams.ts';
import type { ClusterClient } from './cluster-client.ts';

export interface ClusterRestoreOptions {
  /** An empty location with room to unpack the backup. It is deleted afterward. */
  readonly staging: FilesSource<string>;
  /** Finishes an interrupted restore. The cluster may hold entries of this backup, but no others. */
  readonly resume?: boolean | undefined;
  /** Omits entries that a cluster cannot store instead of failing. */
  readonly skipUnsupported?: boolean | undefined;
  /**
   * Makes future versionstamps sort after those in the backup. This takes one empty commit for each
   * version that the cluster is behind.
   */
  readonly advanceVersion?: boolean | undefined;
  /** The merge function of the source database. The cluster receives the merged values. */
  readonly merge?: UserMerge | undefined;
  /** Stops the restore after the commit in flight. */
  readonly signal?: AbortSignal | undefined;
  /** Called after each commit, and awaited. An exception stops the restore. */
  readonly onProgress?: ((progress: RestoreProgress) => void | Promise<void>) | undefined;
}

export interface RestoreProgress {
  /** The number of entries restored so far, in key order, including those of earlier attempts. */
  readonly written: number;
  readonly lastKey: Uint8Array | undefined;
  /** The number of further entries in a commit whose outcome is unknown. */
  readonly uncertain: number;
  readonly lastUncertainKey: Uint8Array | undefined;
  /** The empty commits that `advanceVersion` still has to make, once it has started. */
  readonly versionsLeft: number;
}

export interface SkippedEntry {
  readonly key: Uint8Array;
  readonly reason: UnsupportedReason;
}

export interface ClusterRestoreReport extends RestoreReport {
  readonly entries: number;
  /** The number of entries that `skipUnsupported` omitted, and the first 20 of them. */
  readonly skipped: number;
  readonly firstSkipped: readonly SkippedEntry[];
  /** While the cluster's version is the lower one, new versionstamps can precede restored ones. */
  readonly backupVersion: number;
  readonly clusterVersion: number;
}

/** A restore that stopped partway. It has the code of its `cause`, or else FERRIS_CLOSED. */
class IncompleteRestore extends FerrisError {
  readonly progress: RestoreProgress;

  constructor(cause: unknown, progress: RestoreProgress) {
    const { written, uncertain } = progress;
    const unknown = uncertain > 0 ? `, and ${uncertain} more may have been committed` : '';
    const message = `the restore stopped after ${written} entries${unknown}; call restore again with { resume: true }`;
    super(isFerrisError(cause) ? cause.code : 'FERRIS_CLOSED', message, {}, cause);
    this.progress = progress;
  }
}

const OPTIONS = {
  staging: true,
  resume: true,
  skipUnsupported: true,
  advanceVersion: true,
  merge: true,
  signal: true,
  onProgress: true,
} as const;

/** A commit is closed at either limit. That leaves room for the largest entry. */
const COMMIT_BYTES = 512 << 10;
const COMMIT_ENTRIES = 2000;
const SKIPPED_LISTED_MAX = 20;
const EMPTY_COMMITS_PER_ROUND = 256;

/** Implements `ClusterDatabase.restore`. */
export async function restoreCluster(
  backend: Backend,
  client: ClusterClient,
  stream: ByteStream,
  given: ClusterRestoreOptions,
): Promise<ClusterRestoreReport> {
  const options = copyOptions('restore', given, OPTIONS) as ClusterRestoreOptions;
  const { staging, resume, merge } = options;
  if (typeof staging?.mount !== 'function') {
    const message = `restore needs a location to unpack the backup; pass { staging: nodeFiles('staging') }`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }
  const chunks = chunksOf(stream);
  if (!resume) await assertEmpty(backend, undefined);
  const unpacked = await restore(chunks, staging);
  const volume = await staging.mount();
  try {
    const backup = new BackupEntries(volume.files, merge, SYSTEM_CLOCK.nowMs());
    const skipped = await verifyEntries(backup, options);
    const loaded = await new Loader(backend, client, backup, options).run();
    return { ...unpacked, ...skipped, ...loaded, backupVersion: backup.version };
  } finally {
    await volume.close();
    await staging.destroy();
  }
}

/** Reads every entry, which verifies the tables' checksums, and finds the unsupported ones. */
async function verifyEntries(
  backup: BackupEntries,
  { skipUnsupported, signal }: ClusterRestoreOptions,
): Promise<Pick<ClusterRestoreReport, 'skipped' | 'firstSkipped'>> {
  const firstSkipped: SkippedEntry[] = [];
  let skipped = 0;
  let count = 0;
  for (const { key, unsupported: reason } of backup.from(EMPTY_BYTES)) {
    if (count++ % COMMIT_ENTRIES === 0) await yieldIfDue();
    signal?.throwIfAborted();
    if (reason === undefined) continue;
    if (!skipUnsupported) throw unsupportedEntry({ key, reason });
    if (++skipped <= SKIPPED_LISTED_MAX) firstSkipped.push({ key, reason });
  }
  return { skipped, firstSkipped };
}

class Loader {
  readonly #backend: Backend;
  readonly #client: ClusterClient;
  readonly #backup: BackupEntries;
  readonly #options: ClusterRestoreOptions;
  readonly #progress: { -readonly [K in keyof RestoreProgress]: RestoreProgress[K] } = {
    written: 0,
    lastKey: undefined,
    uncertain: 0,
    lastUncertainKey: undefined,
    versionsLeft: 0,
  };

  constructor(
    backend: Backend,
    client: ClusterClient,
    backup: BackupEntries,
    options: ClusterRestoreOptions,
  ) {
    this.#backend = backend;
    this.#client = client;
    this.#backup = backup;
    this.#options = options;
  }

  async run(): Promise<Pick<ClusterRestoreReport, 'entries' | 'clusterVersion'>> {
    const progress = this.#progress;
    const start = this.#options.resume ? await this.#firstMissingKey() : EMPTY_BYTES;
    try {
      if (start !== undefined) await this.#writeFrom(start);
      if (this.#options.advanceVersion) await this.#advanceVersion();
      return { entries: progress.written, clusterVersion: await this.#clusterVersion() };
    } catch (error) {
      throw progress.written + progress.uncertain > 0
        ? new IncompleteRestore(error, progress)
        : error;
    }
  }

  /** Checks that every entry in the cluster comes from the backup, and returns where to continue. */
  async #firstMissingKey(): Promise<Uint8Array | undefined> {
    const entries = this.#backup.from(EMPTY_BYTES);
    const next = (): BackupEntry | undefined => entries.next().value ?? undefined;
    let missing: Uint8Array | undefined;
    let entry = next();
    for await (const page of pagesOf(this.#backend, undefined)) {
      this.#options.signal?.throwIfAborted();
      readBatch(page, (_kind, key, value) => {
        for (; entry && compareBytes(entry.key, key) < 0; entry = next())
          if (isRestorable(entry, SYSTEM_CLOCK.nowMs())) missing ??= entry.key;
        if (!entry || !matches(entry, key, value)) throw notFromBackup(key);
        if (missing === undefined) this.#count(1, entry.key);
        entry = next();
      });
    }
    return missing ?? entry?.key;
  }

  async #writeFrom(start: Uint8Array): Promise<void> {
    let batch = new Batch();
    let keys: Uint8Array[] = [];
    for (const entry of this.#backup.from(start)) {
      const nowMs = SYSTEM_CLOCK.nowMs();
      if (!isRestorable(entry, nowMs)) continue;
      this.#backup.addTo(batch, entry, nowMs);
      keys.push(entry.key);
      if (batch.size < COMMIT_BYTES && keys.length < COMMIT_ENTRIES) continue;
      await this.#commit(batch, keys);
      batch = new Batch();
      keys = [];
    }
    if (keys.length > 0) await this.#commit(batch, keys);
  }

  async #commit(batch: Batch, keys: readonly Uint8Array[]): Promise<void> {
    const { resume, signal, onProgress } = this.#options;
    signal?.throwIfAborted();
    try {
      if (this.#progress.written === 0 && !resume) await commitIfEmpty(this.#backend, batch);
      else await this.#backend.write(batch.bytes, undefined, undefined);
    } catch (error) {
      if (isFerrisError(error, 'FERRIS_UNKNOWN_OUTCOME')) {
        this.#progress.uncertain = keys.length;
        this.#progress.lastUncertainKey = keys.at(-1);
      }
      throw error;
    }
    this.#count(keys.length, keys.at(-1));
    await onProgress?.({ ...this.#progress });
  }

  #count(entries: number, lastKey: Uint8Array | undefined): void {
    this.#progress.written += entries;
    this.#progress.lastKey = lastKey;
  }

  /** A version is a log index, so only appending entries can raise it. */
  async #advanceVersion(): Promise<void> {
    const body = {
      readVersion: 0,
      stamps: [],
      openEnded: [],
      reads: EMPTY_BYTES,
      touched: EMPTY_BYTES,
      writes: new Batch().bytes,
    };
    for (;;) {
      const left = this.#backup.version - (await this.#clusterVersion());
      if (left <= 0) return;
      this.#progress.versionsLeft = left;
      await this.#options.onProgress?.({ ...this.#progress });
      this.#options.signal?.throwIfAborted();
      const length = Math.min(left, EMPTY_COMMITS_PER_ROUND);
      const commits = Array.from({ length }, () => this.#client.request({ type: 'commit', body }));
      const decisions = await Promise.all(commits);
      if (!decisions.some((one) => one !== undefined && !isRejected(one) && one.outcome === 'done'))
        throw unavailable();
    }
  }

  async #clusterVersion(): Promise<number> {
    const readPoint = await this.#client.request({ type: 'begin' });
    if (readPoint === undefined || isRejected(readPoint)) throw unavailable();
    return readPoint.version;
  }
}

function matches(entry: BackupEntry, key: Uint8Array, value: Uint8Array): boolean {
  return (
    equalBytes(entry.key, key) && (entry.parts !== undefined || equalBytes(entry.value, value))
  );
}

/** Commits the first batch in a transaction, so that only one of two concurrent restores starts. */
async function commitIfEmpty(backend: Backend, batch: Batch): Promise<void> {
  const reads = new ReadSet();
  reads.addSpan({ start: EMPTY_BYTES, end: undefined });
  const snapshot = backend.snapshotNow();
  try {
    await assertEmpty(backend, snapshot);
    const commit = { snapshot, reads: reads.bytes, writes: batch.bytes, openEnded: undefined };
    if ((await backend.commit(commit, undefined)).conflict !== undefined) throw notEmpty();
  } finally {
    await backend.releaseSnapshot(snapshot);
  }
}

async function assertEmpty(backend: Backend, snapshot: SnapshotId | undefined): Promise<void> {
  for await (const page of pagesOf(backend, snapshot, 1))
    if (checkBatch(page).count > 0) throw notEmpty();
}

/** Scans the whole cluster. A page can be empty, because it never extends beyond one range. */
async function* pagesOf(
  backend: Backend,
  snapshot: SnapshotId | undefined,
  limit?: number,
): AsyncGenerator<Uint8Array, void, void> {
  let page = await backend.openScan({ limit }, snapshot);
  try {
    yield page.entries;
    while (page.scan !== undefined) {
      page = await backend.nextPage(page.scan);
      yield page.entries;
    }
  } finally {
    if (page.scan !== undefined) await backend.closeScan(page.scan);
  }
}

function notEmpty(): FerrisError {
  const message =
    'the cluster is not empty; restore into a new cluster, or pass { resume: true } to finish an interrupted restore';
  return new FerrisError('FERRIS_EXISTS', message);
}

function notFromBackup(key: Uint8Array): FerrisError {
  const message = `cannot resume because the cluster's entry ${shortKey(key)} is not from this backup; use the original backup, or restore into a new cluster`;
  return new FerrisError('FERRIS_EXISTS', message);
}

function unsupportedEntry({ key, reason }: SkippedEntry): FerrisError {
  const message = `a cluster cannot store the entry ${shortKey(key)} (${reason}); pass { skipUnsupported: true } to omit such entries`;
  if (reason.endsWith('too large')) return new FerrisError('FERRIS_TOO_LARGE', message);
  if (reason !== 'custom merge') return new FerrisError('FERRIS_UNSUPPORTED', message);
  const alternative = 'or call db.restore from a program that passes the merge function';
  return new FerrisError('FERRIS_UNSUPPORTED', `${message}, ${alternative}`);
}

function unavailable(): FerrisError {
  return new FerrisError('FERRIS_NO_QUORUM', 'the cluster is unavailable; check its status');
}

function shortKey(key: Uint8Array): string {
  return `"${show(key.subarray(0, 80))}${key.length > 80 ? '...' : ''}"`;
}
