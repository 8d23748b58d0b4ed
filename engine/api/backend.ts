// The asynchronous interfaces between `Database` and a store. `Backend` reads and writes data, and
// its `Administration` maintains the store.
//
//     local/      runs the store in this thread
//     worker/     sends each call to a local backend in a worker, or to another tab
//     shared/     lets several openers and tabs use one of those backends
//     cluster/    turns each call into requests to a cluster

import { type ByteRange, copyOf, isBytes } from '../base/bytes.ts';
import type { FilesKind, FilesSource } from '../env/files.ts';
import type { BackupFile, CheckpointReport } from '../lsm/backup.ts';
import type { ChangeLogStatus, ChangePage, Position, Retention } from '../lsm/change-log.ts';
import type { SyncMode, Tuning, TuningOptions } from '../lsm/options.ts';
import type { ScanRange } from '../lsm/scan.ts';
import type { StoreStats } from '../lsm/store-stats.ts';
import type { VerifyReport } from '../lsm/verify.ts';
import type { RecoveryReport } from '../lsm/wal/recovery-report.ts';
import type { Commit } from '../txn/committer.ts';
import type { KeyAndValue } from '../txn/own-scan.ts';
import type { LatencyReport } from './local/latencies.ts';

/** Identifies a snapshot that a backend holds. */
export type SnapshotId = number;

/** Identifies a watch. The caller chooses the ID. */
export type WatchId = number;

/** Identifies a scan that a backend keeps open between pages. */
export type ScanId = number;

/** One page of a scan's results. */
export interface ScanPage {
  /** The entries in scan order, encoded as a `Batch` of puts. */
  readonly entries: Uint8Array<ArrayBuffer>;
  /** False when the range is exhausted. */
  readonly more: boolean;
  /** The open scan to pass to `nextPage`, or undefined if it was closed. */
  readonly scan: ScanId | undefined;
}

/** The range of a scan, and the form in which its pages return entries. */
export interface PageRange extends ScanRange {
  /** Returns empty values, for callers that need only the keys. */
  readonly keysOnly?: boolean | undefined;
  /** Returns the entries that copy each key with its expiry time; see lsm/copied-entries.ts. */
  readonly expiries?: boolean | undefined;
}

/** Identifies a write to a shared database, so that its outcome can be found after a takeover. */
export interface Ticket {
  readonly writer: string;
  /** Increases with each of the writer's writes. */
  readonly number: number;
  /** The lowest number for which the writer still awaits a response. */
  readonly oldest: number;
}

/** The writes of one writer that a store has applied; see local/receipts.ts. */
export interface WriterReceipts {
  /** The list is complete for the writes after this sequence number. */
  readonly since: number;
  /** The number of each ticket, and the sequence number of its write's first entry. */
  readonly applied: readonly (readonly [number: number, sequence: number])[];
}

/** A transaction submitted for commit. */
export interface CommitRequest extends Commit {
  /** The snapshot that it read, which the commit releases. Undefined if no read can conflict. */
  readonly snapshot: SnapshotId | undefined;
  /** Indexes of the range deletes that have no upper bound; see operations.ts. */
  readonly openEnded: readonly number[] | undefined;
  readonly ticket?: Ticket | undefined;
}

/** The outcome of a commit. */
export interface CommitResult {
  /** A key that was written after the transaction read it, or undefined if it committed. */
  readonly conflict: Uint8Array | undefined;
  /** The position in commit order. Undefined if the transaction wrote nothing or aborted. */
  readonly versionstamp: Uint8Array | undefined;
  /** Set if nothing was written because the snapshot was lost in a takeover. */
  readonly isSnapshotLost?: true;
}

/** Identifies a backup that a backend keeps open while it is read. */
export type BackupId = number;

/** Identifies an import in progress. */
export type ImportId = number;

/** A backup that is read file by file. The caller must close it. */
export interface OpenBackup {
  readonly id: BackupId;
  /** The place in the change log to which the backup corresponds, if changes are retained. */
  readonly position?: Position | undefined;
  /** True if a wrapper transforms the stored files, which the backup does not. */
  readonly isTransformed?: true;
  /** All files, or only the first ones if the backup is generated lazily. */
  readonly files: readonly BackupFile[];
  /** Returns the next files of a lazy backup, or none at the end. Read the previous files first. */
  readonly nextFiles?: () => Promise<readonly BackupFile[]>;
}

/** Static information about a backend. */
export interface BackendFacts {
  readonly kind: FilesKind;
  readonly name: string;
  /** Where the store runs. */
  readonly runsIn: 'this thread' | 'a worker' | 'another tab' | 'a cluster' | 'a simulated cluster';
  readonly report: RecoveryReport;
  /** The time for which a read version stays readable. Absent if there is no limit. */
  readonly versionWindowMs?: number;
  /** The last sequence number when the store was opened. Present if the store keeps receipts. */
  readonly receiptsSince?: number | undefined;
}

/** The data operations of an open store. */
export interface Backend {
  readonly facts: BackendFacts;
  readonly admin: Administration;
  /** Present only if the store runs in this thread and is not shared between tabs. */
  readonly direct?: DirectAccess;
  /**
   * Applies one encoded batch and resolves when its sync mode acknowledges it.
   * @param openEnded indexes of the range deletes that have no upper bound; see operations.ts
   */
  write(
    payload: Uint8Array,
    sync: SyncMode | undefined,
    openEnded?: readonly number[],
    ticket?: Ticket,
  ): Promise<void>;
  /** Returns a copy of the value, which the caller may keep and modify. */
  get(key: Uint8Array, snapshot: SnapshotId | undefined): Promise<Uint8Array | undefined>;
  /** Returns the values of several keys, in order, from one consistent view. */
  getMany(
    keys: readonly Uint8Array[],
    snapshot: SnapshotId | undefined,
  ): Promise<(Uint8Array | undefined)[]>;
  has(key: Uint8Array, snapshot: SnapshotId | undefined): Promise<boolean>;
  /** Returns the first entries of a range, about `PAGE_BYTES` of them, and keeps nothing open. */
  scanPage(range: PageRange, snapshot: SnapshotId | undefined): Promise<ScanPage>;
  /** Like `scanPage`, but keeps an unfinished scan open for `nextPage` or `closeScan`. */
  openScan(range: PageRange, snapshot: SnapshotId | undefined): Promise<ScanPage>;
  nextPage(scan: ScanId): Promise<ScanPage>;
  closeScan(scan: ScanId): Promise<void>;
  /**
   * Checks a transaction for conflicts and applies it. Resolves when the transaction has aborted or
   * is acknowledged in its sync mode.
   * @param validate called just before the check if that runs in this thread; throws to abort
   */
  commit(
    request: CommitRequest,
    sync: SyncMode | undefined,
    validate?: () => void,
  ): Promise<CommitResult>;
  /** Resolves when the value of `key` differs from `seen`, where undefined means absent. */
  watch(id: WatchId, key: Uint8Array, seen: Uint8Array | undefined): Promise<void>;
  /**
   * Resolves after a write that may have changed a key in `[start, end)`; spurious wakeups are
   * allowed. Any write that a read issued after this call does not see resolves it.
   * @param end undefined if the range has no upper bound
   * @param ignoresExpiry skips the search for expiring values, which limits the size of the range
   */
  watchRange(
    id: WatchId,
    start: Uint8Array,
    end: Uint8Array | undefined,
    ignoresExpiry?: true,
  ): Promise<void>;
  /** Cancels a watch and settles its promise, so that every layer that awaits it can forget it. */
  cancelWatch(id: WatchId): void;
  /** Returns a snapshot ID immediately, so that reads can follow without a round trip. */
  snapshotNow(): SnapshotId;
  /** Lets `close` abandon the reads of a snapshot. Absent if a read cannot delay `close` for long. */
  markBackground?(id: SnapshotId): void;
  /** Settles when a `snapshotNow` snapshot has its read version. Absent if that is immediate. */
  begun?(id: SnapshotId): Promise<unknown> | undefined;
  /** Reports whether a snapshot was lost in a takeover. Absent if there are no takeovers. */
  isLost?(id: SnapshotId): boolean;
  snapshot(): Promise<SnapshotId>;
  releaseSnapshot(id: SnapshotId): Promise<void>;
  /**
   * Returns the position of the last commit that a snapshot contains, once that commit is durable.
   * @throws FERRIS_NOT_FOUND if changes were not retained when the snapshot was taken
   */
  positionOf(snapshot: SnapshotId): Promise<Position>;
  /** Waits until all earlier writes are durable. Returns undefined if the store keeps no receipts. */
  receiptsOf?(writer: string): Promise<WriterReceipts | undefined>;
  /** Asks the owner of a shared database to reopen its store if its storage has failed. */
  reopenIfFailed?(): void;
  close(): Promise<void>;
  /** Simulates a process crash: nothing is synced, flushed or shut down cleanly. */
  crash(): Promise<void>;
}

/** The methods of `Backend` that read keys or a range at a snapshot, and keep nothing open. */
export type ReadName = 'get' | 'getMany' | 'has' | 'scanPage';

/** The operations that maintain, inspect and copy a store. */
export interface Administration {
  flush(): Promise<void>;
  /** Compacts the tables that overlap `[start, end]` into one sorted run. */
  compact(start: Uint8Array | undefined, end: Uint8Array | undefined): Promise<void>;
  /** Changes options of the open store and returns the options now in effect. */
  setOptions(options: TuningOptions): Promise<Tuning>;
  stats(): Promise<StoreStats>;
  latencies(): Promise<LatencyReport>;
  /** Starts an import, which the caller must end or cancel. See local/local-admin.ts. */
  beginImport(): Promise<ImportId>;
  /** @param batch puts and expiring puts in ascending key order, after the previous batch */
  addToImport(id: ImportId, batch: Uint8Array): Promise<void>;
  /** Resolves when the whole import is visible and durable. On failure, none of it is. */
  endImport(id: ImportId): Promise<void>;
  cancelImport(id: ImportId): Promise<void>;
  /** Flushes the memtable and pins the resulting files; see lsm/backup.ts. */
  openBackup(): Promise<OpenBackup>;
  readBackup(
    id: BackupId,
    name: string,
    offset: number,
    length: number,
  ): Promise<Uint8Array<ArrayBuffer>>;
  closeBackup(id: BackupId): Promise<void>;
  /** @throws FERRIS_UNSUPPORTED unless the store runs in this thread */
  checkpoint(target: FilesSource<string>): Promise<CheckpointReport>;
  verify(): Promise<VerifyReport>;
  /** Returns a copy of one of the store's files. @throws FERRIS_NOT_FOUND */
  readFile(name: string): Promise<Uint8Array<ArrayBuffer>>;
  /** Starts the change log or changes its limits, durably. Undefined discards the log. */
  retainChanges(retention: Retention | undefined): Promise<void>;
  /** Returns undefined if changes are not retained. */
  changeLog(): Promise<ChangeLogStatus | undefined>;
  /**
   * Returns the next commits, about 1 MiB of them. If there are none, it waits for one for up to
   * `waitMs`, and then returns an empty page. It keeps nothing open, so it is safe to repeat.
   * @throws FERRIS_NOT_FOUND, FERRIS_POSITION_EXPIRED, FERRIS_POSITION_UNKNOWN
   */
  readChanges(after: Position, waitMs: number): Promise<ChangePage>;
}

/** A name for each parameter of each method. The compiler reports a missing method or name. */
export type ParameterNames<T> = {
  readonly [N in keyof T]-?: Required<T>[N] extends (...args: infer A) => unknown
    ? { readonly [I in keyof A]: string }
    : never;
};

/** The methods that wrappers forward. These names are part of the worker protocol. */
export const ADMIN_CALLS: ParameterNames<Administration> = {
  flush: [],
  compact: ['start', 'end'],
  setOptions: ['options'],
  stats: [],
  latencies: [],
  beginImport: [],
  addToImport: ['id', 'batch'],
  endImport: ['id'],
  cancelImport: ['id'],
  openBackup: [],
  readBackup: ['id', 'name', 'offset', 'length'],
  closeBackup: ['id'],
  checkpoint: ['target'],
  verify: [],
  readFile: ['name'],
  retainChanges: ['retention'],
  changeLog: [],
  readChanges: ['after', 'waitMs'],
};

/** Builds an `Administration` from a function that returns the method for each name. */
export function buildAdmin(
  methodOf: (name: keyof Administration) => (...args: never) => Promise<unknown>,
): Administration {
  const admin: Partial<Record<keyof Administration, unknown>> = {};
  for (const name of Object.keys(ADMIN_CALLS) as (keyof Administration)[])
    admin[name] = methodOf(name);
  return admin as Administration;
}

/** Returns an `Administration` that passes each call to `run`, which supplies the backend. */
export function forwardAdmin(
  run: (call: (backend: Backend) => Promise<unknown>) => Promise<unknown>,
): Administration {
  return buildAdmin((name) => {
    return (...args) => run(({ admin }) => Reflect.apply(admin[name], admin, args));
  });
}

/** Copies a buffer or a list of buffers, for a call that is sent after its caller has continued. */
export function copyArgument<T>(argument: T): T {
  if (Array.isArray(argument)) return argument.map(copyOf) as T;
  return isBytes(argument) ? (copyOf(argument) as T) : argument;
}

/** The target size of a scan page: large enough to amortize a request, small enough to be quick. */
export const PAGE_BYTES = 64 << 10;

/** Synchronous access to a store. The bytes that it returns must not be modified. */
export interface DirectAccess {
  /** The sequence number of the latest write or import. */
  readonly sequence: number;
  /** Reports whether all visible data is as durable as `sync` requires. */
  isDurable(sync: SyncMode | undefined): boolean;
  /** @throws FERRIS_CLOSED if the database was closed; FERRIS_IO if its storage was removed */
  assertOpen(): void;
  /** Returns a view of the value, which is valid until the next write. */
  getNow(key: Uint8Array, snapshot: SnapshotId | undefined): Uint8Array | undefined;
  scanNow(range: ScanRange, snapshot: SnapshotId | undefined): DirectCursor;
  /** Like `scanNow`, but reads a page ahead and yields to the event loop between pages. */
  scanPages(range: ScanRange, snapshot: SnapshotId | undefined): PageSource;
  /**
   * Applies the queued writes, calls `prepare`, and commits its result. No other write can
   * intervene, so there is never a conflict. A `sync` in the result takes precedence.
   */
  commitNow(
    prepare: () => CommitRequest & { sync?: SyncMode },
    sync: SyncMode | undefined,
  ): CommitResult;
}

/** A position in a range. It must be read to the end or closed. */
export interface DirectCursor {
  /** The current key, which the next step overwrites. */
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  /** See `Cursor.locateValue`. */
  locateValue?(into: ByteRange): void;
  /** Moves to the next entry. Returns false at the end of the range. */
  next(): boolean;
  close(): void;
}

/** Supplies the entries of one scan, as views that stay valid and must not be modified. */
export interface PageSource {
  /** False once `next` has returned the last page. */
  readonly hasMore: boolean;
  /** Returns the next page, which may be empty. */
  next(): Promise<readonly KeyAndValue[]>;
  /** Called as each entry is consumed. May throw. */
  onEntry?(key: Uint8Array): void;
  /** Called once. @param isExhausted whether the caller asked for an entry after the last one */
  close(isExhausted: boolean): Promise<void> | undefined;
}
