// The backend of a database that is shared between tabs. Each call goes to the current owner, which
// may be this tab, and pending-calls.ts decides what happens to it if the owner changes.
//
// Keys are copied, because a call may be sent after the caller has reused its buffer.

import { EMPTY_BYTES } from '../../base/bytes.ts';
import { crc32 } from '../../base/crc32.ts';
import { FerrisError } from '../../base/errors.ts';
import { BatchHeader } from '../../lsm/batch.ts';
import type { Position } from '../../lsm/change-log.ts';
import type { SyncMode } from '../../lsm/options.ts';
import { versionstampOf } from '../../txn/versionstamp.ts';
import {
  type Administration,
  type Backend,
  type BackendFacts,
  type BackupId,
  type CommitRequest,
  type CommitResult,
  copyArgument,
  forwardAdmin,
  type ImportId,
  type PageRange,
  type ReadName,
  type ScanId,
  type ScanPage,
  type SnapshotId,
  type Ticket,
  type WatchId,
} from '../backend.ts';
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
      { writes: payload, openEnded },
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
      result = await (isReadOnly
        ? this.#calls.read(send)
        : this.#calls.write(send, committedAt, request));
      return result;
    } finally {
      // An owner that received the commit has released the snapshot.
      if (id !== undefined && result === SNAPSHOT_LOST) void this.releaseSnapshot(id);
      else if (id !== undefined) this.#readers.removeSnapshot(id);
    }
  }

  readonly get = this.#forwardRead('get');
  readonly getMany = this.#forwardRead('getMany');
  readonly has = this.#forwardRead('has');
  readonly scanPage = this.#forwardRead('scanPage');

  openScan(range: PageRange, snapshot: SnapshotId | undefined): Promise<ScanPage> {
    return this.#calls.read((owner) => this.#readers.openScan(owner, range, snapshot));
  }

  async nextPage(scan: ScanId): Promise<ScanPage> {
    const page = await this.#calls.read((owner) => this.#readers.nextPage(owner, scan));
    return this.#readers.pageReturned(scan, page);
  }

  async closeScan(scan: ScanId): Promise<void> {
    this.#release(this.#readers.removeScan(scan), (held) => held.backend.closeScan(held.id));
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
    this.#release(this.#readers.removeSnapshot(id), (held) =>
      held.backend.releaseSnapshot(held.id),
    );
  }

  positionOf(id: SnapshotId): Promise<Position> {
    return this.#calls.read((owner) =>
      owner.positionOf(this.#readers.snapshotOn(owner, id) as SnapshotId),
    );
  }

  readonly admin: Administration = {
    ...forwardAdmin((call) => this.#calls.read(call)),
    // Repeating any of these on the next owner has the same effect as making the call once.
    retainChanges: (retention) => this.#calls.read((owner) => owner.admin.retainChanges(retention)),
    changeLog: () => this.#calls.read((owner) => owner.admin.changeLog()),
    readChanges: (after, waitMs) =>
      this.#calls.follow((owner) => owner.admin.readChanges(after, waitMs), waitMs),
    beginImport: () =>
      this.#calls.read(async (owner) => this.#addJob(owner, await owner.admin.beginImport())),
    addToImport: (id, batch) =>
      this.#calls.read((owner) => owner.admin.addToImport(this.#jobOn(owner, id, 'import'), batch)),
    endImport: async (id) => {
      await this.#calls.write((owner) => owner.admin.endImport(this.#jobOn(owner, id, 'import')));
      this.#jobs.delete(id);
    },
    cancelImport: async (id) => this.#releaseJob(id, 'cancelImport'),
    openBackup: () =>
      this.#calls.read(async (owner) => {
        const backup = await owner.admin.openBackup();
        return { ...backup, id: this.#addJob(owner, backup.id) };
      }),
    readBackup: (id, ...part) =>
      this.#calls.read((owner) =>
        owner.admin.readBackup(this.#jobOn(owner, id, 'backup'), ...part),
      ),
    closeBackup: async (id) => this.#releaseJob(id, 'closeBackup'),
    checkpoint: async () => {
      const message =
        'checkpoint is not supported for a database that is shared between tabs; use backup and restore';
      throw new FerrisError('FERRIS_UNSUPPORTED', message);
    },
  };

  reopenIfFailed(): void {
    this.#calls.read(async (owner) => owner.reopenIfFailed?.()).catch(() => {});
  }

  close(): Promise<void> {
    return this.#connection.end('close');
  }

  crash(): Promise<void> {
    return this.#connection.end('crash');
  }

  #forwardRead<N extends ReadName>(name: N): Backend[N] {
    const read = (target: never, snapshot: SnapshotId | undefined): Promise<unknown> => {
      const copy = copyArgument(target);
      return this.#calls.read<unknown>((owner) =>
        owner[name](copy, this.#readers.snapshotOn(owner, snapshot)),
      );
    };
    return read as Backend[N];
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

  #releaseJob(jobId: number, call: 'cancelImport' | 'closeBackup'): void {
    this.#release(this.#jobs.get(jobId), ({ backend, id }) => backend.admin[call](id));
    this.#jobs.delete(jobId);
  }

  /** Does not wait for the response, which a dead owner would never send. */
  #release(held: OwnerId | undefined, send: (held: OwnerId) => Promise<void>): void {
    if (held !== undefined && held.backend === this.#calls.backend) send(held).catch(() => {});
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
