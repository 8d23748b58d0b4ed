// The backend for a store that runs in the calling thread.
//
//     write, commit          --->  store-driver.ts: group commit and background work
//     get, scan, snapshot    --->  the store, synchronously
//     admin                  --->  local-admin.ts

import { copyOf } from '../../base/bytes.ts';
import { isFerrisError } from '../../base/errors.ts';
import type { FilesKind, Volume } from '../../env/files.ts';
import { Batch, BatchHeader } from '../../lsm/batch.ts';
import type { Position } from '../../lsm/change-log.ts';
import type { SyncMode } from '../../lsm/options.ts';
import type { ScanRange } from '../../lsm/scan.ts';
import type { Snapshot } from '../../lsm/snapshots.ts';
import type { Store } from '../../lsm/store.ts';
import type { Trace } from '../../trace/events.ts';
import { Committer, type Verdict } from '../../txn/committer.ts';
import { versionstampOf } from '../../txn/versionstamp.ts';
import type {
  Backend,
  BackendFacts,
  CommitRequest,
  CommitResult,
  DirectAccess,
  DirectCursor,
  PageRange,
  PageSource,
  ScanId,
  ScanPage,
  SnapshotId,
  Ticket,
  WatchId,
  WriterReceipts,
} from '../backend.ts';
import { type Clock, returnAfterLookup, returnAfterYield, SYSTEM_CLOCK } from '../scheduling.ts';
import { Latencies } from './latencies.ts';
import { LocalAdmin } from './local-admin.ts';
import { LocalChanges } from './local-changes.ts';
import { LocalPages, OpenReaders } from './open-readers.ts';
import type { Receipts } from './receipts.ts';
import { closed, StoreDriver } from './store-driver.ts';
import { Watches } from './watches.ts';

const NOTHING_WRITTEN: CommitResult = { conflict: undefined, versionstamp: undefined };

export class LocalBackend implements Backend, DirectAccess {
  readonly direct: DirectAccess = this;
  readonly facts: BackendFacts;
  readonly admin: LocalAdmin;
  readonly #volume: Volume<string>;
  readonly #store: Store;
  readonly #readers: OpenReaders;
  readonly #latencies = new Latencies();
  readonly #committer: Committer;
  readonly #watches: Watches;
  readonly #driver: StoreDriver;
  readonly #changes: LocalChanges;
  readonly #receipts: Receipts | undefined;
  #closing: Promise<void> | undefined;

  constructor(
    volume: Volume<string>,
    store: Store,
    clock: Clock = SYSTEM_CLOCK,
    trace?: Trace,
    receipts?: Receipts,
  ) {
    this.#volume = volume;
    this.#store = store;
    this.#receipts = receipts;
    this.#readers = new OpenReaders(store);
    this.#committer = new Committer(store, trace);
    const watches = new Watches(store, clock);
    this.#watches = watches;
    const onWrote = (payloads: readonly Uint8Array[]): void => {
      watches.wrote(payloads);
      this.#changes.wake();
    };
    this.#driver = new StoreDriver(volume, store, this.#latencies, onWrote, receipts);
    const changes = new LocalChanges(this.#driver);
    this.#changes = changes;
    this.#driver.onRemoved = (failure) => {
      watches.rejectAll(failure);
      changes.close();
    };
    this.admin = new LocalAdmin(
      this.#driver,
      volume.files,
      clock,
      this.#latencies,
      watches,
      changes,
    );
    this.facts = {
      kind: volume.kind as FilesKind, // see `Database.kind`
      name: volume.name,
      runsIn: 'this thread',
      report: store.report,
      receiptsSince: receipts && store.lastSequence,
    };
  }

  write(
    payload: Uint8Array,
    sync: SyncMode | undefined,
    openEnded?: readonly number[],
    ticket?: Ticket,
  ): Promise<void> {
    return this.#driver.write(payload, sync, openEnded, ticket);
  }

  async commit(
    commit: CommitRequest,
    sync: SyncMode = this.#store.options.sync,
    validate?: () => void,
  ): Promise<CommitResult> {
    const { snapshot, openEnded, ticket } = commit;
    const held = this.#readers.snapshot(snapshot);
    const isEmpty = commit.writes.length === BatchHeader.size;
    try {
      const seen = held?.sequence ?? 0;
      if (isEmpty && (sync !== 'full' || this.#store.durableSequence >= seen))
        return NOTHING_WRITTEN;
      let verdict: Verdict | undefined;
      const decide = (): boolean => {
        validate?.();
        verdict = isEmpty ? undefined : this.#committer.decide(commit, held);
        return verdict?.conflict === undefined;
      };
      await this.#driver.write(
        commit.writes,
        sync,
        openEnded,
        ticket,
        decide,
        validate !== undefined,
      );
      if (verdict === undefined) return NOTHING_WRITTEN;
      const { conflict, version } = verdict as Verdict;
      return {
        conflict,
        versionstamp: conflict === undefined ? versionstampOf(version) : undefined,
      };
    } catch (error) {
      // Read-only files cannot be synced, and have no pending writes to wait for.
      if (isEmpty && isFerrisError(error, 'FERRIS_READ_ONLY')) return NOTHING_WRITTEN;
      throw error;
    } finally {
      if (snapshot !== undefined) this.#readers.releaseSnapshot(snapshot);
    }
  }

  commitNow(
    prepare: () => CommitRequest & { sync?: SyncMode },
    mode = this.#store.options.sync,
  ): CommitResult {
    return this.#driver.runExclusively(mode, () => {
      const commit = prepare();
      const { sync = mode } = commit;
      const isEmpty = commit.writes.length === BatchHeader.size;
      if (isEmpty && this.isDurable(sync)) return NOTHING_WRITTEN;
      const verdict = isEmpty ? undefined : this.#committer.decide(commit, undefined);
      try {
        this.#driver.writeNow(commit.writes, sync, commit.openEnded);
      } catch (error) {
        if (!isEmpty || !isFerrisError(error, 'FERRIS_READ_ONLY')) throw error;
      }
      return { conflict: undefined, versionstamp: verdict && versionstampOf(verdict.version) };
    });
  }

  get sequence(): number {
    return this.#usable().lastSequence;
  }

  isDurable(sync = this.#store.options.sync): boolean {
    return sync !== 'full' || this.#store.durableSequence >= this.#store.lastSequence;
  }

  async receiptsOf(writer: string): Promise<WriterReceipts | undefined> {
    await this.write(new Batch().bytes, 'full');
    return this.#receipts?.of(writer);
  }

  async watch(id: WatchId, key: Uint8Array, seen: Uint8Array | undefined): Promise<void> {
    this.#usable();
    await this.#watches.add(id, key, seen);
  }

  async watchRange(
    id: WatchId,
    start: Uint8Array,
    end: Uint8Array | undefined,
    ignoresExpiry?: true,
  ): Promise<void> {
    this.#usable();
    await this.#watches.addRange(id, start, end, ignoresExpiry);
  }

  cancelWatch(id: WatchId): void {
    this.#watches.cancel(id);
  }

  async get(key: Uint8Array, snapshot: SnapshotId | undefined): Promise<Uint8Array | undefined> {
    const value = this.#getCopy(key, snapshot);
    return returnAfterLookup(value);
  }

  /** Returns a view into the store's memory, which is valid until the next write. */
  getNow(key: Uint8Array, snapshot: SnapshotId | undefined): Uint8Array | undefined {
    const store = this.#driver.store;
    const view = this.#readers.snapshot(snapshot);
    return this.#latencies.isGetDue() ? this.#measuredGet(key, view) : store.get(key, view);
  }

  #getCopy(key: Uint8Array, snapshot: SnapshotId | undefined): Uint8Array | undefined {
    const view = this.getNow(key, snapshot);
    return view && copyOf(view);
  }

  /** Separate from `getNow` so that its common path does not allocate a closure. */
  #measuredGet(key: Uint8Array, view: Snapshot | undefined): Uint8Array | undefined {
    return this.#latencies.measure('get', () => this.#store.get(key, view));
  }

  async getMany(
    keys: readonly Uint8Array[],
    snapshot: SnapshotId | undefined,
  ): Promise<(Uint8Array | undefined)[]> {
    return returnAfterYield(keys.map((key) => this.#getCopy(key, snapshot)));
  }

  async has(key: Uint8Array, snapshot: SnapshotId | undefined): Promise<boolean> {
    const isThere = this.getNow(key, snapshot) !== undefined;
    return returnAfterLookup(isThere);
  }

  scanNow(range: ScanRange, snapshot: SnapshotId | undefined): DirectCursor {
    this.assertOpen();
    return this.#readers.scan(range, snapshot);
  }

  scanPages(range: ScanRange, snapshot: SnapshotId | undefined): PageSource {
    return new LocalPages(this.#readers, range, snapshot, (read) => this.#page(read));
  }

  assertOpen(): void {
    this.#usable();
  }

  scanPage(range: PageRange, snapshot: SnapshotId | undefined): Promise<ScanPage> {
    return this.#page(() => this.#readers.firstPage(range, snapshot, false));
  }

  openScan(range: PageRange, snapshot: SnapshotId | undefined): Promise<ScanPage> {
    return this.#page(() => this.#readers.firstPage(range, snapshot, true));
  }

  nextPage(scan: ScanId): Promise<ScanPage> {
    return this.#page(() => this.#readers.nextPage(scan));
  }

  async #page<Page>(read: () => Page): Promise<Page> {
    this.#usable();
    return returnAfterYield(this.#latencies.measure('scanPage', read));
  }

  async closeScan(scan: ScanId): Promise<void> {
    this.#readers.closeScan(scan);
  }

  /** The number of open snapshots, scans, backups, imports and watches. */
  get heldCount(): number {
    return this.#readers.count + this.admin.heldCount + this.#watches.count;
  }

  async snapshot(): Promise<SnapshotId> {
    return this.snapshotNow();
  }

  /** @param id an ID chosen by a remote caller that cannot wait for a response */
  snapshotNow(id?: SnapshotId): SnapshotId {
    this.#usable();
    return this.#readers.takeSnapshot(id);
  }

  async releaseSnapshot(id: SnapshotId): Promise<void> {
    this.#readers.releaseSnapshot(id);
  }

  async positionOf(snapshot: SnapshotId): Promise<Position> {
    return this.#changes.durable(this.#readers.snapshot(snapshot)?.position);
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  crash(): Promise<void> {
    this.#driver.crash();
    this.#changes.close();
    this.#watches.rejectAll(closed());
    this.#closing ??= this.#volume.close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    await this.#driver.end();
    this.#changes.close();
    this.#watches.rejectAll(closed());
    this.#readers.close();
    this.admin.close();
    await this.#driver.close();
  }

  /** Returns the store. @throws FERRIS_CLOSED if the database was closed or has crashed */
  #usable(): Store {
    return this.#driver.store;
  }
}
