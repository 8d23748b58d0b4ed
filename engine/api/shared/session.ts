// One opener's use of a store that has other users.
//
//     Database ──> Session ─┐
//     Database ──> Session ─┼──> the store's backend
//     a link   ──> Session ─┘
//
// 1. A session has its own snapshot IDs, watch IDs and default sync mode.
// 2. Ending a session releases its snapshots, scans, watches, imports and backups.
// 3. The store may belong to another instance of this module, whose `FerrisError` is a different
//    class. A session converts those errors, so that `isFerrisError` recognizes them.

import { EMPTY_BYTES } from '../../base/bytes.ts';
import { FerrisError } from '../../base/errors.ts';
import { Batch } from '../../lsm/batch.ts';
import type { Position } from '../../lsm/change-log.ts';
import type { SyncMode } from '../../lsm/options.ts';
import {
  type Administration,
  type Backend,
  type BackendFacts,
  type BackupId,
  type CommitRequest,
  type CommitResult,
  type DirectAccess,
  type DirectCursor,
  forwardAdmin,
  type ImportId,
  type PageRange,
  type PageSource,
  type ReadName,
  type ScanId,
  type ScanPage,
  type SnapshotId,
  type Ticket,
  type WatchId,
  type WriterReceipts,
} from '../backend.ts';
import { closed } from './errors.ts';

/** The state that all sessions of a store have in common. */
export interface SharedStore {
  readonly backend: Backend;
  lastWatchId: WatchId;
  /** Set once a call has failed with FERRIS_NO_SPACE or FERRIS_IO, whose remedy is to reopen. */
  hasFailed?: boolean;
  /** Closes the store and has it opened again. Present if the store is shared between tabs. */
  readonly reopen?: () => void;
}

/** Callbacks that update the store when a session closes or crashes. */
type Ending = Pick<Backend, 'close' | 'crash'>;

interface Watch {
  readonly storeId: WatchId;
  readonly reject: (error: unknown) => void;
}

type Value = Uint8Array | undefined;

export class Session implements Backend {
  /** Present if the store has it. */
  readonly direct?: DirectAccess;
  readonly #store: SharedStore;
  readonly #backend: Backend;
  readonly #ending: Ending | undefined;
  readonly #snapshots = new Map<SnapshotId, SnapshotId>();
  readonly #watches = new Map<WatchId, Watch>();
  readonly #scans = new Set<ScanId>();
  readonly #directScans = new Set<DirectCursor | PageSource>();
  readonly #imports = new Set<ImportId>();
  readonly #backups = new Set<BackupId>();
  /** Rejects each `readChanges` that is in flight. */
  readonly #changeReads = new Set<(error: unknown) => void>();
  readonly #writes = new Set<Promise<unknown>>();
  #sync: SyncMode;
  #lastSnapshotId: SnapshotId = 0;
  #hasUnsyncedWrites = false;
  #isOpen = true;
  #closing: Promise<void> | undefined;

  constructor(store: SharedStore, sync: SyncMode = 'full', ending?: Ending) {
    this.#store = store;
    this.#backend = store.backend;
    this.#sync = sync;
    this.#ending = ending;
    if (store.backend.direct !== undefined) this.direct = this.#wrapDirect(store.backend.direct);
  }

  get facts(): BackendFacts {
    return this.#backend.facts;
  }

  write(
    payload: Uint8Array,
    sync = this.#sync,
    openEnded?: readonly number[],
    ticket?: Ticket,
  ): Promise<void> {
    return this.#write(sync, (backend) => backend.write(payload, sync, openEnded, ticket));
  }

  commit(request: CommitRequest, sync = this.#sync, validate?: () => void): Promise<CommitResult> {
    return this.#write(sync, (backend) => {
      const snapshot = this.#storeSnapshot(request.snapshot);
      if (request.snapshot !== undefined) this.#snapshots.delete(request.snapshot);
      return backend.commit({ ...request, snapshot }, sync, validate);
    });
  }

  readonly get = this.#forwardRead('get');
  readonly getMany = this.#forwardRead('getMany');
  readonly has = this.#forwardRead('has');
  readonly scanPage = this.#forwardRead('scanPage');

  async openScan(range: PageRange, snapshot: SnapshotId | undefined): Promise<ScanPage> {
    const page = await this.#call((backend) =>
      backend.openScan(range, this.#storeSnapshot(snapshot)),
    );
    if (page.scan !== undefined) this.#hold(this.#scans, page.scan);
    return page;
  }

  async nextPage(scan: ScanId): Promise<ScanPage> {
    const page = await this.#call((backend) => backend.nextPage(scan));
    if (page.scan === undefined) this.#scans.delete(scan);
    return page;
  }

  async closeScan(scan: ScanId): Promise<void> {
    if (this.#scans.delete(scan)) await this.#backend.closeScan(scan);
  }

  watch(id: WatchId, key: Uint8Array, seen: Value): Promise<void> {
    return this.#watch(id, (backend, storeId) => backend.watch(storeId, key, seen));
  }

  watchRange(
    id: WatchId,
    start: Uint8Array,
    end: Uint8Array | undefined,
    ignoresExpiry?: true,
  ): Promise<void> {
    return this.#watch(id, (backend, storeId) =>
      backend.watchRange(storeId, start, end, ignoresExpiry),
    );
  }

  cancelWatch(id: WatchId): void {
    const watch = this.#watches.get(id);
    this.#watches.delete(id);
    if (watch !== undefined) this.#backend.cancelWatch(watch.storeId);
  }

  /** @param id an ID chosen by a remote caller that cannot wait for a response */
  snapshotNow(id: SnapshotId = ++this.#lastSnapshotId): SnapshotId {
    const storeId = this.#callNow((backend) => backend.snapshotNow());
    this.#snapshots.set(id, storeId);
    return id;
  }

  begun(id: SnapshotId): Promise<unknown> | undefined {
    const storeId = this.#snapshots.get(id);
    return storeId === undefined ? undefined : this.#backend.begun?.(storeId);
  }

  isLost(id: SnapshotId): boolean {
    const storeId = this.#snapshots.get(id);
    return storeId !== undefined && this.#backend.isLost?.(storeId) === true;
  }

  async snapshot(): Promise<SnapshotId> {
    const storeId = await this.#call((backend) => backend.snapshot());
    const id = ++this.#lastSnapshotId;
    this.#snapshots.set(id, storeId);
    if (!this.#isOpen) void this.end();
    return id;
  }

  async releaseSnapshot(id: SnapshotId): Promise<void> {
    const storeId = this.#snapshots.get(id);
    this.#snapshots.delete(id);
    if (storeId !== undefined) await this.#backend.releaseSnapshot(storeId);
  }

  positionOf(id: SnapshotId): Promise<Position> {
    return this.#call((backend) => backend.positionOf(this.#storeSnapshot(id) as SnapshotId));
  }

  readonly admin: Administration = {
    ...forwardAdmin((call) => this.#call(call)),
    retainChanges: (retention) => this.#call((backend) => backend.admin.retainChanges(retention)),
    changeLog: () => this.#call((backend) => backend.admin.changeLog()),
    readChanges: (after, waitMs) =>
      new Promise((resolve, reject) => {
        this.#changeReads.add(reject);
        this.#call((backend) => backend.admin.readChanges(after, waitMs))
          .then(resolve, reject)
          .finally(() => this.#changeReads.delete(reject));
      }),
    setOptions: async (options) => {
      const tuning = await this.#call(({ admin }) => admin.setOptions(options));
      this.#sync = options.sync ?? this.#sync;
      return { ...tuning, sync: this.#sync };
    },
    verify: () => this.#call(({ admin }) => admin.verify()),
    beginImport: async () => {
      const id = await this.#call(({ admin }) => admin.beginImport());
      this.#hold(this.#imports, id);
      return id;
    },
    endImport: async (id) => {
      await this.#write('full', ({ admin }) => admin.endImport(id));
      this.#imports.delete(id);
    },
    cancelImport: async (id) => {
      if (this.#imports.delete(id)) await this.#backend.admin.cancelImport(id);
    },
    openBackup: async () => {
      const backup = await this.#call(({ admin }) => admin.openBackup());
      this.#hold(this.#backups, backup.id);
      return backup;
    },
    closeBackup: async (id) => {
      if (this.#backups.delete(id)) await this.#backend.admin.closeBackup(id);
    },
  };

  receiptsOf(writer: string): Promise<WriterReceipts | undefined> {
    return this.#call(async (backend) => backend.receiptsOf?.(writer));
  }

  reopenIfFailed(): void {
    if (this.#store.hasFailed) this.#store.reopen?.();
  }

  /** Resolves when the writes that are now in flight have settled. */
  async writesSettled(): Promise<void> {
    await Promise.allSettled(this.#writes);
  }

  /** Rejects new calls, waits for the writes in flight, and releases what the session holds. */
  async end(): Promise<void> {
    this.#isOpen = false;
    await this.writesSettled();
    this.#releaseAll();
  }

  /** Ends the session and makes its writes durable. */
  close(): Promise<void> {
    this.#closing ??= this.#close().catch((error: unknown) => Promise.reject(ownError(error)));
    return this.#closing;
  }

  /** Crashes the store, and therefore all of its sessions. */
  async crash(): Promise<void> {
    if (this.#isOpen) await this.#call(async () => this.#ending?.crash());
  }

  async #close(): Promise<void> {
    try {
      await this.end();
      if (this.#hasUnsyncedWrites) await this.#syncLog();
    } finally {
      await this.#ending?.close();
    }
  }

  /** An empty write is acknowledged when all earlier ones are durable. */
  async #syncLog(): Promise<void> {
    try {
      await this.#backend.write(new Batch().bytes, 'full');
    } catch (error) {
      // Closing a database that has crashed is not an error.
      if ((error as FerrisError).code !== 'FERRIS_CLOSED') throw error;
    }
  }

  #releaseAll(): void {
    for (const [id, { reject }] of this.#watches) {
      this.cancelWatch(id);
      reject(closed());
    }
    for (const reject of this.#changeReads) reject(closed());
    for (const scan of this.#directScans) void scan.close(false);
    this.#directScans.clear();
    // A release fails only if the store has closed, which releases everything.
    void Promise.allSettled([
      ...[...this.#snapshots.keys()].map((id) => this.releaseSnapshot(id)),
      ...[...this.#scans].map((id) => this.closeScan(id)),
      ...[...this.#imports].map((id) => this.admin.cancelImport(id)),
      ...[...this.#backups].map((id) => this.admin.closeBackup(id)),
    ]);
  }

  /** Records a resource, or releases it if the session ended while it was being acquired. */
  #hold(held: Set<number>, id: number): void {
    held.add(id);
    if (!this.#isOpen) void this.end();
  }

  #wrapDirect(direct: DirectAccess): DirectAccess {
    const sequence = (): number => this.#callNow(() => direct.sequence);
    return {
      get sequence() {
        return sequence();
      },
      isDurable: (sync = this.#sync) => direct.isDurable(sync),
      assertOpen: () => this.#callNow(() => direct.assertOpen()),
      getNow: (key, snapshot) =>
        this.#callNow(() => direct.getNow(key, this.#storeSnapshot(snapshot))),
      scanNow: (range, snapshot) =>
        this.#callNow(() => this.#wrapCursor(direct.scanNow(range, this.#storeSnapshot(snapshot)))),
      scanPages: (range, snapshot) =>
        this.#wrapPages(() => direct.scanPages(range, this.#storeSnapshot(snapshot))),
      commitNow: (prepare, sync = this.#sync) => {
        const result = this.#callNow(() => direct.commitNow(prepare, sync));
        this.#hasUnsyncedWrites ||= sync !== 'full';
        return result;
      },
    };
  }

  #wrapCursor(cursor: DirectCursor): DirectCursor {
    this.#directScans.add(cursor);
    const wrapper = {
      key: EMPTY_BYTES as Uint8Array,
      value: EMPTY_BYTES as Uint8Array,
      next: (): boolean => this.#callNow(step),
      close: (): void => {
        if (this.#directScans.delete(cursor)) cursor.close();
      },
    };
    const step = (): boolean => {
      if (!cursor.next()) {
        wrapper.close();
        return false;
      }
      wrapper.key = cursor.key;
      wrapper.value = cursor.value;
      return true;
    };
    return wrapper;
  }

  /** Calls `open` for the first page, so that its errors reject the scan's promise. */
  #wrapPages(open: () => PageSource): PageSource {
    let pages: PageSource | undefined;
    const wrapper = {
      hasMore: true,
      next: () =>
        this.#call(async () => {
          pages ??= open();
          this.#directScans.add(pages);
          const page = await pages.next();
          wrapper.hasMore = pages.hasMore;
          if (!pages.hasMore) await wrapper.close(true);
          return page;
        }),
      close: (isExhausted: boolean): Promise<void> | undefined =>
        pages && this.#directScans.delete(pages) ? pages.close(isExhausted) : undefined,
    };
    return wrapper;
  }

  #forwardRead<N extends ReadName>(name: N): Backend[N] {
    const read = (target: never, snapshot: SnapshotId | undefined): Promise<unknown> =>
      this.#call<unknown>((backend) => backend[name](target, this.#storeSnapshot(snapshot)));
    return read as Backend[N];
  }

  #storeSnapshot(id: SnapshotId | undefined): SnapshotId | undefined {
    if (id === undefined) return undefined;
    const storeId = this.#snapshots.get(id);
    if (storeId !== undefined) return storeId;
    throw new FerrisError('FERRIS_CLOSED', 'this snapshot was released; take a new one');
  }

  #watch(id: WatchId, start: (backend: Backend, storeId: WatchId) => Promise<void>): Promise<void> {
    return new Promise((resolve, reject) => {
      const storeId = ++this.#store.lastWatchId;
      this.#watches.set(id, { storeId, reject });
      this.#call((backend) => start(backend, storeId))
        .then(resolve, reject)
        .finally(() => this.#watches.delete(id));
    });
  }

  #write<T>(sync: SyncMode, call: (backend: Backend) => Promise<T>): Promise<T> {
    const result = this.#call(call);
    const forget = (): boolean => this.#writes.delete(result);
    this.#writes.add(result);
    result.then(() => {
      this.#hasUnsyncedWrites ||= sync !== 'full';
      forget();
    }, forget);
    return result;
  }

  async #call<T>(call: (backend: Backend) => Promise<T>): Promise<T> {
    try {
      return await this.#callNow(call);
    } catch (error) {
      const { code } = error as FerrisError;
      if (code === 'FERRIS_NO_SPACE' || code === 'FERRIS_IO') this.#store.hasFailed = true;
      throw ownError(error);
    }
  }

  #callNow<T>(call: (backend: Backend) => T): T {
    if (!this.#isOpen) throw closed();
    try {
      return call(this.#backend);
    } catch (error) {
      throw ownError(error);
    }
  }
}

/** Converts a `FerrisError` from another instance of this module (rule 3). */
function ownError(error: unknown): unknown {
  if (error instanceof FerrisError || (error as Error | undefined)?.name !== 'FerrisError')
    return error;
  const { code, message, place, cause } = error as FerrisError;
  return new FerrisError(code, message.slice(code.length + 2), place, cause);
}
