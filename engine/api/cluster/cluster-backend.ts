// The `Backend` of a cluster, which lets `Database` and its transactions work unchanged on the
// distributed database.
//
//     get, scan      read at the snapshot's version, or else at the latest version
//     commit         appends one log record: commits, aborts, or fails with FERRIS_UNKNOWN_OUTCOME
//
// Every key and batch is copied before it goes to the client, so callers may reuse their buffers.
//
// A commit can overtake an earlier request for a read version. Watches and snapshots must not see
// later writes, so while one of them is starting, a commit first requests a version too. The client
// serves those requests in order, so the earlier version is then fixed.
//
// `close` rejects new calls and waits for the reads and commits in flight. Each of those ends by
// itself, at the latest when the client's timeout expires. It does not wait for the reads of
// subscriptions, which retry for as long as the cluster is down.

import { copyOf, EMPTY_BYTES, text } from '../../base/bytes.ts';
import { FerrisError } from '../../base/errors.ts';
import { isLogKey } from '../../distributed/change-log/keys.ts';
import { copySpan } from '../../distributed/client/locations.ts';
import { COMMIT_BYTES_MAX, positionIn } from '../../distributed/records.ts';
import { BatchHeader, readBatch, walkBatch } from '../../lsm/batch.ts';
import { notRetained, type Position } from '../../lsm/change-log.ts';
import { KEY_BYTES_MAX, KIND_DELETE_RANGE } from '../../lsm/entry.ts';
import { type KeySpan, successor } from '../../lsm/key-span.ts';
import type { RecoveryReport } from '../../lsm/wal/recovery-report.ts';
import { versionstampOf } from '../../txn/versionstamp.ts';
import type {
  BackendFacts,
  CommitRequest,
  CommitResult,
  PageRange,
  ScanId,
  ScanPage,
  SnapshotId,
  WatchId,
} from '../backend.ts';
import { SYSTEM_CLOCK } from '../scheduling.ts';
import type { BackgroundRange } from '../subscription.ts';
import type { WatchBackend } from '../watch.ts';
import { ClusterAdmin } from './cluster-admin.ts';
import { ClusterChanges } from './cluster-changes.ts';
import {
  accepted,
  type ClusterClient,
  closed,
  noResponse,
  readFailed,
  released,
  tooLarge,
  tooOld,
  unknownOutcome,
  unsupported,
} from './cluster-client.ts';
import {
  ALL_KEYS,
  ClusterHolds,
  type ClusterReadPoint,
  type ClusterScan,
  pageLimitOf,
  pageSpanOf,
  scanAfter,
  scanOf,
  toLocalExpiries,
} from './cluster-reads.ts';

/** The default `windowTicks` of coordinators and storage servers, in milliseconds. */
const VERSION_WINDOW_MS = 5_000;

/** A long `getMany` reads in parts, so that other calls get their turns and a failure ends it. */
const GETS_AT_ONCE = 1024;

/** Expiry times are relative to the commit, so a transaction's clock always reads 0. */
export const COMMIT_RELATIVE_CLOCK = { nowMs: () => 0 };

/** Connecting recovers nothing, because each server recovers its own files. */
const NO_RECOVERY: RecoveryReport = {
  mode: 'absolute',
  logs: [],
  records: 0,
  lossy: false,
  lostDurableData: false,
  lastLog: 0,
  lastEndBytes: 0,
};

type WatchTarget =
  | { readonly key: Uint8Array; readonly seen: Uint8Array | undefined }
  | { readonly span: KeySpan; readonly ignoresExpiry: true | undefined };

export class ClusterBackend implements WatchBackend {
  readonly facts: BackendFacts;
  readonly admin: ClusterAdmin;
  readonly #client: ClusterClient;
  readonly #end: () => Promise<void>;
  readonly #readPoints = new Map<SnapshotId, Promise<ClusterReadPoint>>();
  /** The read versions of subscriptions, whose reads `close` does not wait for. */
  readonly #backgroundReadPoints = new WeakSet<Promise<ClusterReadPoint>>();
  readonly #holds: ClusterHolds;
  readonly #changes: ClusterChanges;
  readonly #scans = new Map<ScanId, ClusterScan>();
  readonly #watches = new Map<WatchId, AbortController>();
  readonly #inFlight = new Set<Promise<unknown>>();
  /** The number of requests for a version that later commits must not overtake. */
  #orderedRequests = 0;
  #lastId = 0;
  #closing: Promise<void> | undefined;

  /**
   * @param name what the database reports as its name and its location
   * @param end stops the client when the database is closed
   * @param nextHoldId must be shared by all backends that use the same client
   */
  constructor(
    name: 'a cluster' | 'a simulated cluster',
    client: ClusterClient,
    end: () => Promise<void> = async () => {},
    nextHoldId?: () => number,
  ) {
    this.facts = {
      kind: 'cluster',
      name,
      runsIn: name,
      report: NO_RECOVERY,
      versionWindowMs: VERSION_WINDOW_MS,
    };
    this.#client = client;
    this.#holds = new ClusterHolds(client, nextHoldId);
    this.#end = end;
    this.#changes = new ClusterChanges(client, () => this.#assertOpen());
    this.admin = new ClusterAdmin(client, {
      changes: this.#changes,
      assertOpen: () => this.#assertOpen(),
      write: (batch) => this.write(batch, undefined, undefined),
      readAll: async () => {
        const held = await this.#track(() => this.#hold(ALL_KEYS));
        const position = await this.#changes.positionAt(held).catch((error: unknown) => {
          void this.#holds.release(held.hold);
          throw error;
        });
        return { version: held.version, position, batches: this.#allEntriesAt(held) };
      },
    });
  }

  /** The number of read versions in use by transactions and snapshots. */
  get openSnapshots(): number {
    return this.#readPoints.size;
  }

  /** Whether no read or commit is in flight, apart from the reads of subscriptions. */
  get isIdle(): boolean {
    return this.#inFlight.size === 0;
  }

  async write(
    payload: Uint8Array,
    _sync: unknown,
    openEnded: readonly number[] | undefined,
  ): Promise<void> {
    const commit = { writes: payload, reads: EMPTY_BYTES, snapshot: undefined, openEnded };
    await this.#track(() => this.#commit(commit));
  }

  async get(key: Uint8Array, snapshot: SnapshotId | undefined): Promise<Uint8Array | undefined> {
    return (await this.getMany([key], snapshot))[0];
  }

  async getMany(
    keys: readonly Uint8Array[],
    snapshot: SnapshotId | undefined,
  ): Promise<(Uint8Array | undefined)[]> {
    const copies = keys.map(copyOf); // the caller may reuse its buffers before the version arrives
    return this.#track(async () => {
      const readPoint = await this.#readPointOf(snapshot);
      if (snapshot !== undefined || keys.length <= GETS_AT_ONCE)
        return this.#getAllAt(copies, readPoint);
      const held = this.#holds.later(ALL_KEYS, readPoint); // the reads may outlast the version window
      return this.#getAllAt(copies, held).finally(() => void this.#holds.release(held.hold));
    }, this.#isBackground(snapshot));
  }

  getBeforeWrites(key: Uint8Array): Promise<Uint8Array | undefined> {
    const copy = copyOf(key);
    return this.#track(async () => this.#getAt(copy, await this.#beforeCommits(this.#begin())));
  }

  async has(key: Uint8Array, snapshot: SnapshotId | undefined): Promise<boolean> {
    return (await this.get(key, snapshot)) !== undefined;
  }

  async scanPage(range: PageRange, snapshot: SnapshotId | undefined): Promise<ScanPage> {
    const page = await this.#track(async () =>
      this.#page({ ...scanOf(range), readPoint: await this.#readPointOf(snapshot) }),
    );
    if (page.scan !== undefined) this.#scans.delete(page.scan);
    return { ...page, scan: undefined };
  }

  openScan(range: BackgroundRange, snapshot: SnapshotId | undefined): Promise<ScanPage> {
    const isBackground = range.isBackground ?? this.#isBackground(snapshot);
    const marked: BackgroundRange = { ...range, isBackground };
    return this.#track(() => this.#openScan(marked, snapshot), isBackground);
  }

  async #openScan(range: PageRange, snapshot: SnapshotId | undefined): Promise<ScanPage> {
    const scan = scanOf(range);
    if (snapshot !== undefined)
      return this.#page({ ...scan, readPoint: await this.#readPointOf(snapshot) });
    // A partial export is useless, so an export holds its version before the first read.
    const isExport = range.expiries === true && scan.limit > 0;
    let readPoint = isExport ? await this.#hold(scan.span) : await this.#begin();
    // On a slow link, even the first page can outlast the version window.
    if (!isExport && scan.limit > 1) readPoint = this.#holds.later(scan.span, readPoint);
    const page = await this.#page({ ...scan, readPoint, ownsHold: true });
    // The application's loop may block the thread, and with it the timer of the deferred hold.
    if (page.more && !isExport && !scan.isBackground) await this.#holds.now(readPoint.hold);
    return page;
  }

  async nextPage(scan: ScanId): Promise<ScanPage> {
    const open = this.#scans.get(scan) as ClusterScan;
    this.#scans.delete(scan);
    return this.#track(() => this.#page(open), open?.isBackground);
  }

  async closeScan(scan: ScanId): Promise<void> {
    const open = this.#scans.get(scan);
    if (open?.ownsHold) void this.#holds.release(open.readPoint.hold);
    this.#scans.delete(scan);
  }

  commit(request: CommitRequest): Promise<CommitResult> {
    const isReadOnly = request.writes.length === BatchHeader.size;
    return isReadOnly ? this.#commit(request) : this.#track(() => this.#commit(request));
  }

  async #commit(request: CommitRequest): Promise<CommitResult> {
    const { snapshot, writes, touched = EMPTY_BYTES, stamps = [], openEnded = [] } = request;
    let readVersion = 0;
    let reads: Uint8Array = EMPTY_BYTES; // without a read version there is nothing to conflict with
    if (snapshot !== undefined) {
      const readPoint = this.#readPointOf(snapshot);
      this.#readPoints.delete(snapshot);
      readVersion = (await readPoint).version;
      reads = request.reads;
    }
    const result = { conflict: undefined, versionstamp: undefined };
    if (checkKeys(writes) === 0) return result;
    const sizeBytes = writes.length + reads.length + touched.length;
    if (sizeBytes > COMMIT_BYTES_MAX) throw tooLarge('commit', sizeBytes, COMMIT_BYTES_MAX);
    const body = {
      readVersion,
      stamps,
      openEnded,
      reads: copyOf(reads),
      touched: copyOf(touched),
      writes: copyOf(writes),
    };
    const { olderServers } = this.#client;
    if (olderServers?.mayExist) await olderServers.adapt(body.writes, () => this.#begin());
    if (this.#orderedRequests > 0) await this.#begin();
    const response = await this.#client.request({ type: 'commit', body });
    const { outcome, version, key } = accepted(response, unknownOutcome);
    if (outcome === 'done')
      return { ...result, versionstamp: versionstampOf(version, positionIn(key)) };
    if (outcome === 'conflict') return { ...result, conflict: key };
    if (key.length > 0) throw new FerrisError('FERRIS_TOO_LARGE', text(key));
    throw outcome === 'too old' ? tooOld() : noResponse();
  }

  watch(id: WatchId, key: Uint8Array, seen: Uint8Array | undefined): Promise<void> {
    return this.#watch(id, { key: copyOf(key), seen: seen && copyOf(seen) });
  }

  watchRange(
    id: WatchId,
    start: Uint8Array,
    end: Uint8Array | undefined,
    ignoresExpiry?: true,
  ): Promise<void> {
    return this.#watch(id, { span: copySpan({ start, end }), ignoresExpiry });
  }

  /** Requests its version at once, so a read that starts later sees at least that version. */
  async #watch(id: WatchId, target: WatchTarget): Promise<void> {
    this.#assertOpen();
    const ended = new AbortController();
    this.#watches.set(id, ended);
    try {
      const begun = await this.#client.request({ type: 'begin' }, ended.signal);
      const readPoint = accepted(begun, noResponse);
      await this.#client.request({ type: 'watch', ...target, readPoint }, ended.signal);
    } finally {
      this.#watches.delete(id);
    }
  }

  cancelWatch(id: WatchId): void {
    this.#watches.get(id)?.abort();
  }

  snapshotNow(): SnapshotId {
    this.#assertOpen();
    const id = ++this.#lastId;
    const readPoint = this.#begin();
    readPoint.catch(() => {}); // reads of the snapshot report the error
    this.#readPoints.set(id, readPoint);
    return id;
  }

  markBackground(id: SnapshotId): void {
    const readPoint = this.#readPoints.get(id);
    if (readPoint !== undefined) this.#backgroundReadPoints.add(readPoint);
  }

  begun(id: SnapshotId): Promise<unknown> | undefined {
    return this.#readPoints.get(id);
  }

  /** Unlike a transaction's snapshot, this one stays readable until it is released. */
  async snapshot(): Promise<SnapshotId> {
    const readPoint = await this.#track(() => this.#hold(ALL_KEYS));
    const id = ++this.#lastId;
    this.#readPoints.set(id, Promise.resolve(readPoint));
    return id;
  }

  async releaseSnapshot(id: SnapshotId): Promise<void> {
    const readPoint = this.#readPoints.get(id);
    this.#readPoints.delete(id);
    void this.#holds.release((await readPoint)?.hold);
  }

  positionOf(snapshot: SnapshotId): Promise<Position> {
    return this.#track(async () => {
      const position = await this.#changes.positionAt(await this.#readPointOf(snapshot));
      if (position === undefined) throw notRetained();
      return position;
    });
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async crash(): Promise<void> {
    throw unsupported('crash');
  }

  async #close(): Promise<void> {
    for (const ended of this.#watches.values()) ended.abort(closed());
    this.#changes.close();
    await Promise.all([...this.#inFlight].map((call) => call.catch(() => {})));
    await this.admin.close();
    await this.#holds.releaseAll();
    await this.#end();
  }

  async #getAllAt(keys: readonly Uint8Array[], readPoint: ClusterReadPoint) {
    const values: (Uint8Array | undefined)[] = [];
    for (let at = 0; at < keys.length; at += GETS_AT_ONCE) {
      const gets = keys.slice(at, at + GETS_AT_ONCE).map((key) => this.#getAt(key, readPoint));
      values.push(...(await Promise.all(gets)));
    }
    return values;
  }

  async #getAt(key: Uint8Array, readPoint: ClusterReadPoint): Promise<Uint8Array | undefined> {
    const span = { start: key, end: successor(key) };
    const { entries } = await this.#read({ span, reverse: false, limit: 1, readPoint });
    let found: Uint8Array | undefined;
    readBatch(entries, (_kind, _key, value) => {
      found = value.slice();
    });
    return found;
  }

  async #page(scan: ClusterScan): Promise<ScanPage> {
    if (scan.limit <= 0) return { entries: EMPTY_BATCH, more: false, scan: undefined };
    const releaseHold = () => {
      if (scan.ownsHold) void this.#holds.release(scan.readPoint.hold);
    };
    const span = copySpan(pageSpanOf(scan));
    const read = this.#read({ ...scan, span, limit: pageLimitOf(scan) });
    const page = await read.catch((error: unknown) => {
      releaseHold(); // a failed scan cannot continue
      throw error;
    });
    const { entries } = page;
    const rest = scanAfter(scan, page);
    if (rest === undefined) {
      releaseHold();
      return { entries, more: false, scan: undefined };
    }
    const id = ++this.#lastId;
    this.#scans.set(id, rest);
    return { entries, more: true, scan: id };
  }

  async *#allEntriesAt(
    readPoint: ClusterReadPoint,
  ): AsyncGenerator<Uint8Array<ArrayBuffer>, void, void> {
    try {
      let page = await this.#page({ ...scanOf({ expiries: true }), readPoint });
      yield page.entries;
      while (page.scan !== undefined) {
        page = await this.nextPage(page.scan);
        yield page.entries;
      }
    } finally {
      void this.#holds.release(readPoint.hold);
    }
  }

  /** Reads one page. The client keeps the keys of `span`, so they must be copies. */
  async #read({ span, reverse, limit, readPoint, form }: ClusterScan) {
    const { version, timeMs, hold } = readPoint;
    const result = await this.#client.request({
      type: 'read',
      span,
      reverse,
      limit,
      form,
      readPoint: { version, timeMs },
      hold,
    });
    if (result.outcome !== 'ok') throw readFailed(result, hold);
    const entries = result.entries as Uint8Array<ArrayBuffer>;
    if (form === 'stored') toLocalExpiries(entries, readPoint);
    return { ...result, entries };
  }

  /**
   * Runs a call that `close` must wait for, unless it runs in the background.
   * @throws FERRIS_CLOSED once `close` has been called
   */
  async #track<T>(start: () => Promise<T>, isBackground = false): Promise<T> {
    this.#assertOpen();
    const call = start();
    if (!isBackground) this.#inFlight.add(call);
    try {
      return await call;
    } finally {
      this.#inFlight.delete(call);
    }
  }

  #isBackground(snapshot: SnapshotId | undefined): boolean {
    const readPoint = snapshot === undefined ? undefined : this.#readPoints.get(snapshot);
    return readPoint !== undefined && this.#backgroundReadPoints.has(readPoint);
  }

  #assertOpen(): void {
    if (this.#closing !== undefined) throw closed();
  }

  async #readPointOf(snapshot: SnapshotId | undefined): Promise<ClusterReadPoint> {
    if (snapshot === undefined) return this.#begin();
    const readPoint = this.#readPoints.get(snapshot);
    if (readPoint !== undefined) return readPoint;
    throw released();
  }

  #hold(span: KeySpan): Promise<ClusterReadPoint> {
    return this.#beforeCommits(this.#holds.take(span));
  }

  /** Keeps later commits out of a version that has just been requested. */
  #beforeCommits(request: Promise<ClusterReadPoint>): Promise<ClusterReadPoint> {
    this.#orderedRequests++;
    return request.finally(() => this.#orderedRequests--);
  }

  async #begin(): Promise<ClusterReadPoint> {
    const readPoint = accepted(await this.#client.request({ type: 'begin' }), noResponse);
    return { ...readPoint, localMs: SYSTEM_CLOCK.nowMs() };
  }
}

const EMPTY_BATCH = new Uint8Array(BatchHeader.size);

/** Rejects the keys that a cluster would not store, and returns the number of writes. */
function checkKeys(writes: Uint8Array): number {
  return walkBatch(writes, (kind, keyAt, keyEnd) => {
    if (kind === KIND_DELETE_RANGE) return;
    // A storage server adds a prefix of one byte.
    if (keyEnd - keyAt >= KEY_BYTES_MAX) throw tooLarge('key', keyEnd - keyAt, KEY_BYTES_MAX - 1);
    if (!isLogKey(writes, keyAt, keyEnd)) return;
    const message = 'this key is reserved for the change log of the cluster; use another prefix';
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }).count;
}
