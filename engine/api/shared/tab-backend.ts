// The backend of a database that is shared between tabs. Each call goes to the current owner, which
// may be this tab, and pending-calls.ts decides what happens to it if the owner changes.
//
// Keys are copied, because a call may be sent after the caller has reused its buffer.

import { copyOf, EMPTY_BYTES } from '../../base/bytes.ts';
import { crc32 } from '../../base/crc32.ts';
import { FerrisError } from '../../base/errors.ts';
import type { CheckpointReport } from '../../lsm/backup.ts';
import { BatchHeader } from '../../lsm/batch.ts';
import type { SyncMode, Tuning, TuningOptions } from '../../lsm/options.ts';
import type { StoreStats } from '../../lsm/store-stats.ts';
import type { VerifyReport } from '../../lsm/verify.ts';
import { versionstampOf } from '../../txn/versionstamp.ts';
import type {
  Backend,
  BackendFacts,
  BackupId,
  CommitRequest,
  CommitResult,
  ImportId,
  OpenBackup,
  PageRange,
  ScanId,
  ScanPage,
  SnapshotId,
  Ticket,
  WatchId,
} from '../backend.ts';
import type { LatencyReport } from '../local/latencies.ts';
import type { BackendOptions, OpenBackend, OpenedBackend } from '../open-options.ts';
import { lostInTakeover } from './errors.ts';
import type { PendingCalls } from './pending-calls.ts';
import { TabConnection } from './tab-connection.ts';

type Value = Uint8Array | undefined;

/** Makes `transact` run its function again. */
const SNAPSHOT_LOST: CommitResult = {
  conflict: EMPTY_BYTES,
  versionstamp: undefined,
  isSnapshotLost: true,
};

export class TabBackend implements Backend {
  readonly #connection: TabConnection;
  readonly #calls: PendingCalls;
  readonly #readers = new TabReaders();
  /** The imports and backups in progress, which cannot move to another owner. */
  readonly #jobs = new Map<ImportId | BackupId, OwnerId>();
  #lastJobId = 0;

  /** Resolves when this tab runs the store or has reached the one that does. */
  static async open(options: BackendOptions, openBackend: OpenBackend): Promise<OpenedBackend> {
    const connection = new TabConnection(options, openBackend);
    try {
      await connection.calls.read(async (owner) => owner.reopenIfFailed?.());
      return { backend: new TabBackend(connection), notice: connection.notice };
    } catch (error) {
      await connection.end('close');
      throw error;
    }
  }

  private constructor(connection: TabConnection) {
    this.#connection = connection;
    this.#calls = connection.calls;
  }

  get facts(): BackendFacts {
    return this.#connection.facts as BackendFacts;
  }

  /** True once the database was closed, crashed or destroyed. */
  get hasEnded(): boolean {
    return this.#calls.isClosed;
  }

  write(
    payload: Uint8Array,
    sync: SyncMode | undefined,
    openEnded?: readonly number[],
  ): Promise<void> {
    return this.#calls.write(
      (owner, ticket) => owner.write(payload, safeSync(owner, sync), openEnded, ticket),
      () => undefined,
    );
  }

  async commit(
    request: CommitRequest,
    sync: SyncMode | undefined,
    validate?: () => void,
  ): Promise<CommitResult> {
    const id = request.snapshot;
    const send = async (owner: Backend, ticket?: Ticket): Promise<CommitResult> => {
      if (id !== undefined && this.#readers.holderOf(id) !== owner) return SNAPSHOT_LOST;
      const snapshot = this.#readers.snapshotOn(owner, id);
      return owner.commit({ ...request, snapshot, ticket }, safeSync(owner, sync), validate);
    };
    const isReadOnly = request.writes.length === BatchHeader.size;
    let result: CommitResult | undefined;
    try {
      result = await (isReadOnly ? this.#calls.read(send) : this.#calls.write(send, committedAt));
      return result;
    } finally {
      // An owner that received the commit has released the snapshot.
      if (id !== undefined && result === SNAPSHOT_LOST) void this.releaseSnapshot(id);
      else if (id !== undefined) this.#readers.removeSnapshot(id);
    }
  }

  get(key: Uint8Array, snapshot: SnapshotId | undefined): Promise<Value> {
    const copy = copyOf(key);
    return this.#calls.read((owner) => owner.get(copy, this.#readers.snapshotOn(owner, snapshot)));
  }

  getMany(keys: readonly Uint8Array[], snapshot: SnapshotId | undefined): Promise<Value[]> {
    const copies = keys.map(copyOf);
    return this.#calls.read((owner) =>
      owner.getMany(copies, this.#readers.snapshotOn(owner, snapshot)),
    );
  }

  has(key: Uint8Array, snapshot: SnapshotId | undefined): Promise<boolean> {
    const copy = copyOf(key);
    return this.#calls.read((owner) => owner.has(copy, this.#readers.snapshotOn(owner, snapshot)));
  }

  scanPage(range: PageRange, snapshot: SnapshotId | undefined): Promise<ScanPage> {
    return this.#calls.read((owner) =>
      owner.scanPage(range, this.#readers.snapshotOn(owner, snapshot)),
    );
  }

  openScan(range: PageRange, snapshot: SnapshotId | undefined): Promise<ScanPage> {
    return this.#calls.read((owner) => this.#readers.openScan(owner, range, snapshot));
  }

  async nextPage(scan: ScanId): Promise<ScanPage> {
    const page = await this.#calls.read((owner) => this.#readers.nextPage(owner, scan));
    return this.#readers.pageReturned(scan, page);
  }

  async closeScan(scan: ScanId): Promise<void> {
    this.#release(this.#readers.removeScan(scan), 'closeScan');
  }

  watch(id: WatchId, key: Uint8Array, seen: Value): Promise<void> {
    return this.#calls.watch(id, (owner) => owner.watch(id, key, seen));
  }

  watchRange(
    id: WatchId,
    start: Uint8Array,
    end: Uint8Array | undefined,
    ignoresExpiry?: true,
  ): Promise<void> {
    let wasSent = false;
    return this.#calls.watch(id, async (owner) => {
      if (wasSent) return; // the range may have changed while no owner was watching it
      wasSent = true;
      await owner.watchRange(id, start, end, ignoresExpiry);
    });
  }

  cancelWatch(id: WatchId): void {
    this.#calls.cancelWatch(id);
  }

  snapshotNow(): SnapshotId {
    return this.#readers.beginTransaction(this.#calls.backend);
  }

  /** Pauses a transaction's time limit while there is no owner. */
  begun(): Promise<unknown> | undefined {
    return this.#calls.backend === undefined ? this.#calls.read(async () => {}) : undefined;
  }

  isLost(id: SnapshotId): boolean {
    const holder = this.#readers.holderOf(id);
    return holder !== undefined && holder !== this.#calls.backend;
  }

  snapshot(): Promise<SnapshotId> {
    return this.#calls.read((owner) => this.#readers.takeSnapshot(owner));
  }

  async releaseSnapshot(id: SnapshotId): Promise<void> {
    this.#release(this.#readers.removeSnapshot(id), 'releaseSnapshot');
  }

  flush(): Promise<void> {
    return this.#calls.read((owner) => owner.flush());
  }

  compact(start: Uint8Array | undefined, end: Uint8Array | undefined): Promise<void> {
    return this.#calls.read((owner) => owner.compact(start, end));
  }

  setOptions(options: TuningOptions): Promise<Tuning> {
    return this.#calls.read((owner) => owner.setOptions(options));
  }

  stats(): Promise<StoreStats> {
    return this.#calls.read((owner) => owner.stats());
  }

  latencies(): Promise<LatencyReport> {
    return this.#calls.read((owner) => owner.latencies());
  }

  beginImport(): Promise<ImportId> {
    return this.#calls.read(async (owner) => this.#addJob(owner, await owner.beginImport()));
  }

  addToImport(id: ImportId, batch: Uint8Array): Promise<void> {
    return this.#calls.read((owner) => owner.addToImport(this.#jobOn(owner, id, 'import'), batch));
  }

  async endImport(id: ImportId): Promise<void> {
    await this.#calls.write((owner) => owner.endImport(this.#jobOn(owner, id, 'import')));
    this.#jobs.delete(id);
  }

  async cancelImport(id: ImportId): Promise<void> {
    this.#release(this.#jobs.get(id), 'cancelImport');
    this.#jobs.delete(id);
  }

  openBackup(): Promise<OpenBackup> {
    return this.#calls.read(async (owner) => {
      const { id, files } = await owner.openBackup();
      return { id: this.#addJob(owner, id), files };
    });
  }

  readBackup(
    id: BackupId,
    name: string,
    offset: number,
    length: number,
  ): Promise<Uint8Array<ArrayBuffer>> {
    return this.#calls.read((owner) =>
      owner.readBackup(this.#jobOn(owner, id, 'backup'), name, offset, length),
    );
  }

  async closeBackup(id: BackupId): Promise<void> {
    this.#release(this.#jobs.get(id), 'closeBackup');
    this.#jobs.delete(id);
  }

  async checkpoint(): Promise<CheckpointReport> {
    const message =
      'checkpoint is not supported for a database that is shared between tabs; use backup and restore';
    throw new FerrisError('FERRIS_UNSUPPORTED', message);
  }

  verify(): Promise<VerifyReport> {
    return this.#calls.read((owner) => owner.verify());
  }

  reopenIfFailed(): void {
    this.#calls.read(async (owner) => owner.reopenIfFailed?.()).catch(() => {});
  }

  close(): Promise<void> {
    return this.#connection.end('close');
  }

  crash(): Promise<void> {
    return this.#connection.end('crash');
  }

  #addJob(backend: Backend, id: number): number {
    this.#jobs.set(++this.#lastJobId, { backend, id });
    return this.#lastJobId;
  }

  #jobOn(owner: Backend, id: number, what: 'import' | 'backup'): number {
    const job = this.#jobs.get(id);
    if (job?.backend !== owner) throw lostInTakeover(what);
    return job.id;
  }

  /** Does not wait for the response, which a dead owner would never send. */
  #release(
    held: OwnerId | undefined,
    call: 'releaseSnapshot' | 'closeScan' | 'cancelImport' | 'closeBackup',
  ): void {
    if (held !== undefined && held.backend === this.#calls.backend)
      held.backend[call](held.id).catch(() => {});
  }
}

function committedAt(sequence: number): CommitResult {
  return { conflict: undefined, versionstamp: versionstampOf(sequence) };
}

/**
 * On IndexedDB, an unsynced write is acknowledged while it is only in the owner's memory. The owner
 * could crash and lose it while the writer continues, so every write waits for its sync.
 */
function safeSync(owner: Backend, sync: SyncMode | undefined): SyncMode | undefined {
  return owner.facts.kind === 'idb' ? 'full' : sync;
}

/** An ID that is valid only on one connection. */
interface OwnerId {
  readonly backend: Backend;
  readonly id: number;
}

interface Snapshot {
  /** Undefined until a transaction's first read reaches an owner. */
  held: OwnerId | undefined;
}

interface Scan {
  readonly range: PageRange;
  readonly snapshot: SnapshotId | undefined;
  /** The checksum of each page that has been returned. */
  readonly checksums: number[];
  held: OwnerId;
}

/**
 * A tab's snapshots and scans, whose state is in the owner and is lost when the owner changes.
 *
 * 1. A snapshot cannot be recreated, so reading it fails.
 * 2. A transaction whose snapshot is lost runs again, whether its function throws or returns.
 * 3. A scan is repeated on the new owner. If the pages that it has already returned are unchanged,
 *    it continues, and its entries still come from one consistent view. Otherwise it fails.
 */
class TabReaders {
  readonly #snapshots = new Map<SnapshotId, Snapshot>();
  readonly #scans = new Map<ScanId, Scan>();
  #lastId = 0;

  async takeSnapshot(backend: Backend): Promise<SnapshotId> {
    const held = { backend, id: await backend.snapshot() };
    this.#snapshots.set(++this.#lastId, { held });
    return this.#lastId;
  }

  /** @param backend the current owner, if there is one */
  beginTransaction(backend: Backend | undefined): SnapshotId {
    const held = backend && { backend, id: backend.snapshotNow() };
    this.#snapshots.set(++this.#lastId, { held });
    return this.#lastId;
  }

  /** Returns the ID under which `backend` holds a snapshot. @throws FERRIS_TOO_OLD (rule 1) */
  snapshotOn(backend: Backend, id: SnapshotId | undefined): SnapshotId | undefined {
    if (id === undefined) return undefined;
    const snapshot = this.#snapshots.get(id);
    if (snapshot === undefined)
      throw new FerrisError('FERRIS_CLOSED', 'this snapshot was released; take a new one');
    snapshot.held ??= { backend, id: backend.snapshotNow() };
    if (snapshot.held.backend === backend) return snapshot.held.id;
    throw lostInTakeover('snapshot');
  }

  /** Returns the connection on which a snapshot was taken, if it has been taken. */
  holderOf(id: SnapshotId): Backend | undefined {
    return this.#snapshots.get(id)?.held?.backend;
  }

  /** Forgets a snapshot, and returns where it is held. */
  removeSnapshot(id: SnapshotId): OwnerId | undefined {
    const snapshot = this.#snapshots.get(id);
    this.#snapshots.delete(id);
    return snapshot?.held;
  }

  async openScan(
    backend: Backend,
    range: PageRange,
    snapshot: SnapshotId | undefined,
  ): Promise<ScanPage> {
    const page = await backend.openScan(range, this.snapshotOn(backend, snapshot));
    if (page.scan === undefined) return page;
    const held = { backend, id: page.scan };
    this.#scans.set(++this.#lastId, { range, snapshot, checksums: [crc32(page.entries)], held });
    return { ...page, scan: this.#lastId };
  }

  /** Reads the next page. Pass it to `pageReturned` before returning it to the caller. */
  async nextPage(backend: Backend, id: ScanId): Promise<ScanPage> {
    const scan = this.#scans.get(id);
    if (scan === undefined)
      throw new FerrisError('FERRIS_CLOSED', 'this scan has ended; start a new one');
    if (scan.held.backend === backend || (await this.#repeat(backend, scan)))
      return backend.nextPage(scan.held.id);
    throw lostInTakeover('scan');
  }

  /** Records a page from `nextPage`, and returns it with this tab's scan ID. */
  pageReturned(id: ScanId, page: ScanPage): ScanPage {
    if (page.scan === undefined) {
      this.#scans.delete(id);
      return page;
    }
    this.#scans.get(id)?.checksums.push(crc32(page.entries));
    return { ...page, scan: id };
  }

  /** Forgets a scan, and returns where it is held. */
  removeScan(id: ScanId): OwnerId | undefined {
    const scan = this.#scans.get(id);
    this.#scans.delete(id);
    return scan?.held;
  }

  /** Brings a scan to the same position on a new owner. Returns false if any page differs. */
  async #repeat(backend: Backend, scan: Scan): Promise<boolean> {
    const { range, snapshot, checksums } = scan;
    let page = await backend.openScan(range, this.snapshotOn(backend, snapshot));
    for (let index = 0; page.scan !== undefined; index++) {
      if (crc32(page.entries) !== checksums[index]) {
        await backend.closeScan(page.scan);
        return false;
      }
      if (index === checksums.length - 1) {
        scan.held = { backend, id: page.scan };
        return true;
      }
      page = await backend.nextPage(page.scan);
    }
    return false;
  }
}
