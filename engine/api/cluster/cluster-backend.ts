// The distributed database behind the interface of one machine: `Database` and its transactions
// don't see the difference.
//
//     get, scan      as of a version that `begin` gave; without a snapshot, of the newest
//     commit         one record for the log; refused, made, or FERRIS_UNKNOWN_OUTCOME
//
// Methods that manage a single store's files, such as `flush` and `compact`, are rejected.
//
// `close` rejects new calls and waits for the reads and commits in flight. Each of those ends by
// itself, at the latest when the client's timeout expires.

import { copyOf, EMPTY_BYTES, hex } from '../../base/bytes.ts';
import type { PageResult } from '../../distributed/client/range-read.ts';
import type { Decision } from '../../distributed/coordinator/state.ts';
import type { Moment } from '../../distributed/messages.ts';
import { COMMIT_BYTES_MAX } from '../../distributed/records.ts';
import type { BackupFile } from '../../lsm/backup.ts';
import { Batch, BatchHeader, checkBatch, readBatch } from '../../lsm/batch.ts';
import { KIND_EXPIRING } from '../../lsm/entry.ts';
import { expiresMsOf, expiringValue } from '../../lsm/expiry.ts';
import { type KeySpan, successor } from '../../lsm/key-span.ts';
import type { Rejected } from '../../sim/workload/external-calls.ts';
import { versionstampOf } from '../../txn/versionstamp.ts';
import type {
  Backend,
  BackendFacts,
  BackupId,
  CommitAnswer,
  CommitRequest,
  ImportId,
  OpenBackup,
  PageRange,
  ScanId,
  ScanPage,
  SnapshotId,
  WatchId,
} from '../backend.ts';
import { SYSTEM_CLOCK } from '../clock.ts';
import { ClusterBackups } from './cluster-backups.ts';
import {
  closed,
  heldNoMore,
  noAnswer,
  noReplica,
  rejected,
  released,
  tooLarge,
  tooOld,
  unknownOutcome,
  unsupported,
} from './cluster-errors.ts';
import { ClusterHolds, EVERYTHING, type ReadMoment } from './cluster-holds.ts';
import { byThisClock, type ClusterScan, pageLimitOf, scanBehind, scanOf } from './cluster-scan.ts';
import type { Question } from './pending-requests.ts';

/** Asks a client of the cluster; undefined: nobody has answered in time. */
export type AskCluster = (question: Question, signal?: AbortSignal) => Promise<unknown>;

/** The default `windowTicks` of coordinators and storage servers, in milliseconds. */
const VERSION_WINDOW_MS = 5_000;

export class ClusterBackend {
  readonly facts: BackendFacts;
  readonly #ask: AskCluster;
  readonly #end: () => Promise<void>;
  readonly #moments = new Map<SnapshotId, Promise<ReadMoment>>();
  readonly #holds: ClusterHolds;
  readonly #scans = new Map<ScanId, ClusterScan>();
  readonly #watches = new Map<WatchId, AbortController>();
  readonly #backups = new ClusterBackups();
  readonly #inFlight = new Set<Promise<unknown>>();
  #numbers = 0;
  #closing: Promise<void> | undefined;

  /**
   * @param name of the cluster, for people
   * @param end lets go of the client when the database is closed
   * @param nextHoldId must be shared by all backends that use the same client
   */
  constructor(
    name: string,
    ask: AskCluster,
    end: () => Promise<void> = async () => {},
    nextHoldId?: () => number,
  ) {
    const report = { logs: [], mode: 'absolute', vouchedLoss: false } as const;
    this.facts = {
      kind: 'memory',
      name,
      runsIn: 'this thread',
      report: report as never,
      versionWindowMs: VERSION_WINDOW_MS,
    };
    this.#ask = (question, signal) => ask(question, signal).then(throwIfRejected);
    this.#holds = new ClusterHolds(this.#ask, nextHoldId);
    this.#end = end;
  }

  /** With all that a database may ask for: what makes no sense here is refused. */
  whole(): Backend {
    const refuse = (call: string) => async () => {
      throw unsupported(call);
    };
    return new Proxy(this as unknown as Backend, {
      get: (_target, name) => {
        const own = Reflect.get(this, name, this);
        if (own === undefined) return name === 'then' ? undefined : refuse(String(name));
        return typeof own === 'function' ? own.bind(this) : own;
      },
    });
  }

  /** How many moments are held: none when nothing is under way. */
  get heldMoments(): number {
    return this.#moments.size;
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
      const moment = await this.#momentOf(snapshot);
      return Promise.all(copies.map((key) => this.#getAt(key, moment)));
    });
  }

  async has(key: Uint8Array, snapshot: SnapshotId | undefined): Promise<boolean> {
    return (await this.get(key, snapshot)) !== undefined;
  }

  async scanPage(range: PageRange, snapshot: SnapshotId | undefined): Promise<ScanPage> {
    const page = await this.#track(async () =>
      this.#page({ ...scanOf(range), moment: await this.#momentOf(snapshot) }),
    );
    if (page.scan !== undefined) this.#scans.delete(page.scan);
    return { ...page, scan: undefined };
  }

  openScan(range: PageRange, snapshot: SnapshotId | undefined): Promise<ScanPage> {
    return this.#track(() => this.#openScan(range, snapshot));
  }

  async #openScan(range: PageRange, snapshot: SnapshotId | undefined): Promise<ScanPage> {
    const scan = scanOf(range);
    if (snapshot !== undefined)
      return this.#page({ ...scan, moment: await this.#momentOf(snapshot) });
    // Half an export is worth nothing, so it doesn't begin before it is sure to have the time.
    const isExport = range.expiries === true && scan.limit > 0;
    const moment = isExport ? await this.#hold(scan.span) : await this.#begin();
    const page = await this.#page({ ...scan, moment, isOwn: true });
    const open = page.scan === undefined ? undefined : this.#scans.get(page.scan);
    if (page.scan !== undefined && open !== undefined && moment.hold === undefined)
      this.#scans.set(page.scan, { ...open, moment: this.#holds.later(open.span, moment) });
    return page;
  }

  async nextPage(scan: ScanId): Promise<ScanPage> {
    const open = this.#scans.get(scan) as ClusterScan;
    this.#scans.delete(scan);
    return this.#track(() => this.#page(open));
  }

  async closeScan(scan: ScanId): Promise<void> {
    const open = this.#scans.get(scan);
    if (open?.isOwn) void this.#holds.release(open.moment.hold);
    this.#scans.delete(scan);
  }

  commit(request: CommitRequest): Promise<CommitAnswer> {
    const isReadOnly = request.writes.length === BatchHeader.size;
    return isReadOnly ? this.#commit(request) : this.#track(() => this.#commit(request));
  }

  async #commit(request: CommitRequest): Promise<CommitAnswer> {
    const { snapshot, writes, touched = EMPTY_BYTES, stamps = [], openEnded = [] } = request;
    let readVersion = 0;
    let reads: Uint8Array = EMPTY_BYTES; // without a read version there is nothing to conflict with
    if (snapshot !== undefined) {
      const moment = this.#momentOf(snapshot);
      this.#moments.delete(snapshot);
      readVersion = (await moment).version;
      reads = request.reads;
    }
    const nothing = { conflict: undefined, versionstamp: undefined };
    if (checkBatch(writes).count === 0) return nothing;
    const sizeBytes = writes.length + reads.length + touched.length;
    if (sizeBytes > COMMIT_BYTES_MAX) throw tooLarge(sizeBytes);
    const decision = (await this.#ask({
      ask: 'commit',
      readVersion,
      stamps,
      openEnded,
      reads: hex(reads),
      touched: hex(touched),
      writes: hex(writes),
    })) as Decision | undefined;
    if (decision === undefined) throw unknownOutcome();
    const { outcome, version, key } = decision;
    if (outcome === 'done') return { ...nothing, versionstamp: versionstampOf(version) };
    if (outcome === 'conflict') return { ...nothing, conflict: key };
    throw outcome === 'too old' ? tooOld() : noAnswer();
  }

  async watch(id: WatchId, key: Uint8Array, seen: Uint8Array | undefined): Promise<void> {
    this.#assertOpen();
    const ended = new AbortController();
    this.#watches.set(id, ended);
    try {
      const moment = await this.#momentOf(undefined);
      const call = { key: hex(key), seen: seen === undefined ? null : hex(seen), moment };
      await this.#ask({ ask: 'watch', ...call }, ended.signal);
    } finally {
      this.#watches.delete(id);
    }
  }

  cancelWatch(id: WatchId): void {
    this.#watches.get(id)?.abort();
  }

  async beginImport(): Promise<ImportId> {
    this.#assertOpen();
    return ++this.#numbers;
  }

  /**
   * Each batch is a commit of its own: others see a part of the import while it goes on, and that part
   * stays if it fails.
   */
  async addToImport(_id: ImportId, batch: Uint8Array): Promise<void> {
    const nowMs = SYSTEM_CLOCK.nowMs();
    const writes = new Batch(batch.length);
    readBatch(batch, (kind, key, value) => {
      if (kind !== KIND_EXPIRING) writes.put(key, value);
      else writes.putExpiring(key, expiringValue(value), Math.max(0, expiresMsOf(value) - nowMs));
    });
    await this.write(writes.bytes, undefined, undefined);
  }

  async endImport(): Promise<void> {}

  async cancelImport(): Promise<void> {}

  async openBackup(): Promise<OpenBackup> {
    const moment = await this.#track(() => this.#hold(EVERYTHING));
    const id = this.#backups.open(moment.version, this.#everythingAt(moment));
    try {
      return { id, files: await this.#backups.next(id) };
    } catch (error) {
      await this.#backups.close(id);
      throw error;
    }
  }

  nextOfBackup(id: BackupId): Promise<readonly BackupFile[]> {
    return this.#backups.next(id);
  }

  async readBackup(
    id: BackupId,
    name: string,
    offset: number,
    length: number,
  ): Promise<Uint8Array<ArrayBuffer>> {
    return this.#backups.read(id, name, offset, length);
  }

  async closeBackup(id: BackupId): Promise<void> {
    await this.#backups.close(id);
  }

  snapshotNow(): SnapshotId {
    this.#assertOpen();
    const id = ++this.#numbers;
    const moment = this.#begin();
    moment.catch(() => {}); // whoever reads as of it is told
    this.#moments.set(id, moment);
    return id;
  }

  begun(id: SnapshotId): Promise<unknown> | undefined {
    return this.#moments.get(id);
  }

  /** Unlike that of a transaction, it can be read for as long as it is held. */
  async snapshot(): Promise<SnapshotId> {
    const moment = await this.#track(() => this.#hold(EVERYTHING));
    const id = ++this.#numbers;
    this.#moments.set(id, Promise.resolve(moment));
    return id;
  }

  async releaseSnapshot(id: SnapshotId): Promise<void> {
    const moment = this.#moments.get(id);
    this.#moments.delete(id);
    void this.#holds.release((await moment)?.hold);
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    for (const ended of this.#watches.values()) ended.abort(closed());
    await Promise.all([...this.#inFlight].map((call) => call.catch(() => {})));
    await this.#backups.closeAll();
    await this.#holds.releaseAll();
    await this.#end();
  }

  async #getAt(key: Uint8Array, moment: ReadMoment): Promise<Uint8Array | undefined> {
    const span = { start: key, end: successor(key) };
    const { entries } = await this.#read({ span, reverse: false, limit: 1, moment });
    let found: Uint8Array | undefined;
    readBatch(entries, (_kind, _key, value) => {
      found = value.slice();
    });
    return found;
  }

  async #page(scan: ClusterScan): Promise<ScanPage> {
    if (scan.limit <= 0) return { entries: NOTHING, more: false, scan: undefined };
    const isOver = () => {
      if (scan.isOwn) void this.#holds.release(scan.moment.hold);
    };
    const asked = this.#read({ ...scan, limit: pageLimitOf(scan) });
    const { entries, rest } = await asked.catch((error: unknown) => {
      isOver(); // nobody goes on after that
      throw error;
    });
    const left = scanBehind(scan, entries, rest);
    if (left === undefined) {
      isOver();
      return { entries, more: false, scan: undefined };
    }
    const id = ++this.#numbers;
    this.#scans.set(id, left);
    return { entries, more: true, scan: id };
  }

  async *#everythingAt(moment: ReadMoment): AsyncGenerator<Uint8Array<ArrayBuffer>, void, void> {
    try {
      let page = await this.#page({ ...scanOf({ expiries: true }), moment });
      yield page.entries;
      while (page.scan !== undefined) {
        page = await this.nextPage(page.scan);
        yield page.entries;
      }
    } finally {
      void this.#holds.release(moment.hold);
    }
  }

  async #read({ span, reverse, limit, moment: asOf, form }: ClusterScan) {
    const { start, end } = span;
    const { version, timeMs, hold } = asOf;
    const moment = { version, timeMs };
    const result = (await this.#ask({
      ask: 'read',
      start: hex(start),
      end: end === undefined ? null : hex(end),
      reverse,
      limit,
      moment,
      ...(form && { form }),
      ...(hold && { hold }),
    })) as PageResult;
    if (result.outcome === 'too old') throw hold === undefined ? tooOld() : heldNoMore();
    if (result.outcome !== 'ok') throw result.replicas ? noReplica(result.replicas) : noAnswer();
    const entries = result.entries as Uint8Array<ArrayBuffer>;
    if (form === 'expiring') byThisClock(entries, asOf);
    return { ...result, entries };
  }

  /** Runs a call that `close` must wait for. @throws FERRIS_CLOSED once `close` has been called */
  async #track<T>(start: () => Promise<T>): Promise<T> {
    this.#assertOpen();
    const call = start();
    this.#inFlight.add(call);
    try {
      return await call;
    } finally {
      this.#inFlight.delete(call);
    }
  }

  #assertOpen(): void {
    if (this.#closing !== undefined) throw closed();
  }

  async #hold(span: KeySpan): Promise<ReadMoment> {
    const moment = await this.#holds.take(span);
    if (moment === undefined) throw noAnswer();
    return moment;
  }

  async #momentOf(snapshot: SnapshotId | undefined): Promise<ReadMoment> {
    if (snapshot === undefined) return this.#begin();
    const moment = this.#moments.get(snapshot);
    if (moment !== undefined) return moment;
    throw released();
  }

  async #begin(): Promise<ReadMoment> {
    const moment = (await this.#ask({ ask: 'begin' })) as Moment | undefined;
    if (moment === undefined) throw noAnswer();
    return { ...moment, hereMs: SYSTEM_CLOCK.nowMs() };
  }
}

function throwIfRejected(response: unknown): unknown {
  const rejection = (response as Partial<Rejected> | undefined)?.rejection;
  if (rejection !== undefined) throw rejected(rejection);
  return response;
}

const NOTHING = new Uint8Array(12); // a batch without entries
