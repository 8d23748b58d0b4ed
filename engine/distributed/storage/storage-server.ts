// A storage server. It applies the coordinators' log to a store, and serves reads at any version of
// the last few seconds. It is not a Raft member, because it applies only committed entries.
//
//     pull ──> versions, in order ──> one batch, with the progress ──> queued reads, watches
//     read ──> version applied? ──> replica covers that version? ──> a page
//
// 1. The server applies versions in order and without gaps. After a crash, it pulls them again.
// 2. A read at a version returns either the correct, final result or none. A read that is early
//    waits, and "too old" and "moved" send the client to another server.
// 3. The server ID is the version of the `REGISTER` record, and is durable before it is used. A
//    server that loses its disk registers under a new ID, and never reuses the old one.
// 4. Once a commit path has been set, the versions come from log-feed.ts, and the server also hosts
//    a commit proxy and a log server.

import { assert } from '../../base/assert.ts';
import { FerrisError } from '../../base/errors.ts';
import {
  type NodeEffects,
  type NodeEnvironment,
  type NodeId,
  type NodeInput,
  TICKS_PER_MS,
} from '../../env/program.ts';
import { Batch } from '../../lsm/batch.ts';
import type { TuningOptions } from '../../lsm/options.ts';
import { Store } from '../../lsm/store.ts';
import type { Message } from '../../raft/message.ts';
import { Outbox } from '../../wire/outbox.ts';
import { DatabaseClient } from '../client/database-client.ts';
import { DATABASE_CODEC, isDatabaseMessage } from '../codec.ts';
import type { TailWrites } from '../coordinator/tail.ts';
import { LogServer } from '../log-server/log-server.ts';
import type { DatabaseMessage, MessageOf, RangeLoad } from '../messages.ts';
import type { NodeMetrics } from '../metrics.ts';
import { CommitProxy } from '../proxy/commit-proxy.ts';
import { REGISTER, type ServerId, type Version } from '../records.ts';
import { applyWrites } from './apply-writes.ts';
import { DivergenceError } from './divergence.ts';
import { Holds } from './holds.ts';
import { decodeNumbers, encodeNumbers, IDENTITY_KEY, PROGRESS_KEY } from './keys.ts';
import { Loads } from './loads.ts';
import { LogFeed } from './log-feed.ts';
import { Maintenance } from './maintenance.ts';
import { assertUnchanged } from './offline-changes.ts';
import { RangeReplicas, type StoredReplica } from './range-replicas.ts';
import { Reads } from './reads.ts';
import { ReplicaFetcher } from './replica-fetcher.ts';
import { Supervisor } from './supervisor.ts';
import { Versions } from './versions.ts';
import type { StorageOptions, StorageView, SupervisedServer, Supervision } from './view.ts';

const WINDOW_TICKS = 5_000 * TICKS_PER_MS;
const SYNC_TICKS = 100 * TICKS_PER_MS;
/** The timeout of a pull. The coordinator holds a pull for at most half of this. */
const PULL_TICKS = 1_000 * TICKS_PER_MS;
/** The pause between two pulls that only report. */
const REPORT_TICKS = 100 * TICKS_PER_MS;

/** The defaults are small because one browser page may run several servers. */
const TUNING: TuningOptions = { memtableBytes: 1 << 18, logBytes: 1 << 20, tableBytes: 1 << 18 };

/** Returns the program of a storage server. */
export function storageServer(
  options: StorageOptions,
): (environment: NodeEnvironment) => StorageView {
  return (environment) =>
    new Supervisor(
      options,
      environment,
      (supervision) => new Storage(options, environment, supervision),
    );
}

class Storage implements SupervisedServer {
  id: ServerId | undefined;
  pullsAnswered = 0;
  readonly #environment: NodeEnvironment;
  readonly #options: StorageOptions;
  readonly #supervision: Supervision;
  readonly #outbox: Outbox<Message | DatabaseMessage>;
  readonly #client: DatabaseClient;
  readonly #replicas: RangeReplicas;
  readonly #feed: LogFeed;
  readonly #proxy: CommitProxy;
  readonly #logServer: LogServer;
  readonly #versions = new Versions();
  readonly #clock = { ms: 0, nowMs: () => this.#clock.ms };
  readonly #batch = new Batch(1 << 12);
  #store!: Store;
  #holds!: Holds;
  #reads!: Reads;
  #fetcher!: ReplicaFetcher;
  #loads!: Loads;
  #maintenance!: Maintenance;
  /** The server ID, while it is not yet known to be durable. */
  #registered: { readonly id: ServerId; readonly sequence: number } | undefined;
  #nowTicks = 0;
  /** The cluster time at the newest applied version. */
  #timeMs = 0;
  /** The versions not yet known to be durable, each with the store's sequence number at its end. */
  #unsynced: { readonly version: Version; readonly sequence: number }[] = [];
  #durable: Version = 0;
  #pullAtTicks = Number.POSITIVE_INFINITY;
  #syncAtTicks = Number.POSITIVE_INFINITY;
  #forgetAtTicks = Number.POSITIVE_INFINITY;
  #versionsApplied = 0;
  #writtenBytes = 0;
  /** True if a large part of the log has advanced since the last assignment. */
  #isReceiving = false;

  constructor(options: StorageOptions, environment: NodeEnvironment, supervision: Supervision) {
    this.#supervision = supervision;
    this.#options = options;
    this.#environment = environment;
    this.#replicas = new RangeReplicas(options.checksMap);
    this.#outbox = new Outbox(environment.id, DATABASE_CODEC);
    this.#client = new DatabaseClient(options, environment.random.fork('client'), this.#outbox);
    this.#proxy = new CommitProxy(this.#client, this.#outbox, environment);
    this.#logServer = new LogServer(environment, this.#outbox);
    const host = {
      replicas: this.#replicas,
      id: () => this.id as ServerId,
      applied: () => this.applied,
      apply: (versions: MessageOf<'feed'>) => this.#applyVersions(versions),
      pull: () => {
        if (Number.isFinite(this.#pullAtTicks)) this.#pull();
      },
    };
    this.#feed = new LogFeed(this.#client, host, environment);
  }

  get replicas(): readonly StoredReplica[] {
    return this.#replicas.all;
  }

  get applied(): Version {
    return this.#versions.applied;
  }

  get oldest(): Version {
    return this.#versions.count === 0 ? 0 : this.#versions.oldest.version;
  }

  get loads(): readonly RangeLoad[] {
    return this.#loads?.known ?? [];
  }

  get store(): Store | undefined {
    return this.#store;
  }

  get metrics(): NodeMetrics {
    if (this.#reads === undefined) return {}; // not started yet
    const { applied, replicas } = this;
    const storage = {
      ...this.#reads.counts,
      versionsApplied: this.#versionsApplied,
      writtenBytes: this.#writtenBytes,
      version: applied,
      versionsNotDurable: applied - this.#durable,
      ...this.#reads.waiting,
      ...this.#holds.metrics(this.#nowTicks),
      ...this.#supervision.metrics,
      copies: replicas.length,
      copiesUnderWay: replicas.filter(({ copiedTo }) => copiedTo !== undefined).length,
      storedBytes: this.loads.reduce((sum, { bytes }) => sum + bytes, 0),
    };
    return { storage, client: this.#client.metrics };
  }

  step(nowTicks: number, input: NodeInput): NodeEffects {
    this.#nowTicks = nowTicks;
    this.#client.nowTicks = nowTicks;
    if (input.type === 'start') this.#start();
    else if (input.type === 'message') this.#receive(input.from, input.bytes);
    else if (input.type === 'unreachable') this.#client.unreachable(nowTicks, input.node);
    else if (input.type === 'progress') this.#progress(input.node);
    if (this.#registered !== undefined) this.#serve(this.#registered);
    if (input.type === 'wake' && this.#proxy.isBatchDue) this.#proxy.startBatch();
    if (nowTicks >= this.#pullAtTicks) this.#pull();
    this.#logServer.work();
    this.#client.work(nowTicks);
    if (nowTicks >= this.#syncAtTicks) this.#sync();
    if (nowTicks >= this.#forgetAtTicks) this.#forget();
    this.#fetcher.advance();
    const workAtTicks = this.#maintenance.work(nowTicks);
    const wakeAtTicks = this.#proxy.isBatchDue ? nowTicks : this.#client.calls.wakeAtTicks;
    return this.#outbox.take(
      Math.min(wakeAtTicks, this.#pullAtTicks, this.#syncAtTicks, this.#forgetAtTicks, workAtTicks),
    );
  }

  close(): void {
    this.#logServer.close();
    this.#store?.close(); // undefined if the store could not be opened
  }

  // Startup.

  #start(): void {
    this.#logServer.recover();
    const { trace } = this.#environment;
    const { files, report } = this.#supervision;
    const store = Store.open({
      files,
      clock: this.#clock,
      sync: 'none',
      driven: true,
      blockCacheBytes: 1 << 20,
      ...TUNING,
      ...this.#options.store,
    });
    this.#store = store;
    if (!this.#options.isOnlyServer) assertUnchanged(store);
    const progress = decodeNumbers(store.get(PROGRESS_KEY));
    const [version = 0, timeMs = 0] = progress;
    this.#timeMs = timeMs;
    this.#clock.ms = timeMs;
    this.#replicas.recover(store, version);
    this.#restartAt(version);
    this.#durable = version;
    this.#loads = new Loads(store, report);
    const { windowTicks = WINDOW_TICKS } = this.#options;
    this.#maintenance = new Maintenance(store, report, windowTicks);
    const shared = {
      store,
      replicas: this.#replicas,
      versions: this.#versions,
      outbox: this.#outbox,
    };
    const times = { clock: this.#clock, nowMs: () => this.#timeMs };
    const timers = { clock: this.#clock, calls: this.#client.calls };
    this.#holds = new Holds({ ...shared, ...timers }, this.#options.holdTicks);
    this.#reads = new Reads({
      ...shared,
      ...times,
      holds: this.#holds,
      loads: this.#loads,
      trace,
      report,
    });
    const host = {
      node: this.#environment.id,
      id: () => this.id,
      readPoint: () => ({ version: this.applied, timeMs: this.#timeMs }),
      isDurable: (sequence: number) => store.durableSequence >= sequence,
      write: (fill: (batch: Batch) => void) => this.#write(fill),
    };
    this.#fetcher = new ReplicaFetcher(this.#client, this.#replicas, host, store.lastSequence);
    const [id] = decodeNumbers(store.get(IDENTITY_KEY));
    if (id === undefined) this.#register();
    else this.#registered = { id, sequence: store.lastSequence };
  }

  #restartAt(version: Version): void {
    const { lastSequence } = this.#store;
    this.#versions.restart(version, lastSequence, this.#timeMs, this.#nowTicks);
    this.#store.keepAfter(lastSequence);
  }

  #register(): void {
    const { id: node, random } = this.#environment;
    const nonce = random.below(2 ** 31);
    this.#client.propose({ type: REGISTER, node, nonce }, (decision) => {
      if (decision === undefined) {
        this.#register();
        return;
      }
      this.#batch.clear();
      this.#batch.put(IDENTITY_KEY, encodeNumbers(decision.version));
      const sequence = this.#store.write(this.#batch, 'full');
      this.#registered = { id: decision.version, sequence };
    });
  }

  /**
   * Starts pulling once the server ID is durable. If it started earlier, the cluster could rely on
   * a replica that belongs to no server after a crash.
   */
  #serve({ id, sequence }: { readonly id: ServerId; readonly sequence: number }): void {
    if (this.#store.durableSequence < sequence) return;
    this.#registered = undefined;
    this.id = id;
    this.#environment.trace?.({ type: 'storage.start', server: id, version: this.applied });
    this.#pull();
  }

  // Following the log.

  #pull(): void {
    this.#pullAtTicks = Number.POSITIVE_INFINITY;
    const server = this.id as ServerId;
    const loads = this.#loads.take(this.#replicas.all, this.#nowTicks);
    this.#client.requestLeader(
      (request) => ({
        type: 'pull',
        request,
        server,
        after: this.applied,
        durable: this.#durable,
        loads,
      }),
      (reply) => (['versions', 'trimmed', 'assigned'].includes(reply.type) ? reply : undefined),
      (reply) => {
        if (reply !== undefined)
          this.#reads.rangeWatches.retainsChanges = 'retainsChanges' in reply;
        if (reply?.type === 'assigned') return this.#assign(reply);
        // The feed may have moved on since the pull was sent, so only the next response counts.
        if (this.#feed.isRunning) this.#feed.stop();
        else if (reply?.type === 'versions') this.#applyVersions(reply);
        else if (reply?.type === 'trimmed') this.#restartEmpty(reply);
        this.#pull();
      },
      this.#feed.isRunning ? undefined : { timeoutTicks: PULL_TICKS },
    );
  }

  #assign(assignment: MessageOf<'assigned'>): void {
    const { leader } = this.#client;
    const server = this.id as ServerId;
    this.#feed.assign(assignment);
    this.#proxy.assign(assignment);
    this.#logServer.deleteBefore(assignment.sealed, assignment.logServers.length > 0);
    if (!this.#feed.isBehind) this.pullsAnswered++;
    if (this.#isReceiving)
      this.#outbox.send(leader.node, { type: 'receiving', request: 0, server }, true);
    this.#isReceiving = false;
    this.#pullAtTicks = this.#nowTicks + REPORT_TICKS;
  }

  /** On a slow link, the response to a pull can take longer than any timeout to arrive. */
  #progress(node: NodeId): void {
    this.#client.calls.progress(this.#nowTicks, node);
    if (node !== this.#client.leader.node && !this.#feed.awaits(node)) return;
    this.#isReceiving ||= this.#feed.awaits(node);
    this.pullsAnswered++;
    this.#reads.acknowledgeQueued(this.#nowTicks);
  }

  /** Applies committed versions as one batch. It needs no sync, because the log still has them. */
  #applyVersions({ after, upTo, timeMs, entries }: MessageOf<'versions' | 'feed'>): void {
    this.pullsAnswered++;
    assert(after === this.applied, 'a pull response must continue from the applied version');
    const batch = this.#batch;
    batch.clear();
    const ends: { readonly version: Version; readonly count: number }[] = [];
    for (const { version, writes, roles } of entries) {
      for (const role of roles)
        if (this.#replicas.change(role, version, batch) === 'forgotten') throw lostWrites();
      if (writes !== undefined) this.#addWrites(writes);
      ends.push({ version, count: batch.count });
    }
    this.#timeMs = Math.max(this.#timeMs, timeMs);
    this.#versionsApplied += entries.length;
    this.#versions.applied = upTo;
    this.#environment.meter?.('write', batch.count);
    if (batch.count > 0) {
      const before = this.#writeWithPosition(batch, upTo) - batch.count;
      for (const { version, count } of ends) this.#mark(version, before + count);
      this.#unsynced.push({ version: upTo, sequence: this.#store.lastSequence });
    }
    this.#scheduleTimers();
    const { trace } = this.#environment;
    if (entries.length > 0)
      trace?.({ type: 'storage.apply', after, upTo, versions: entries.length });
    this.#reads.advance(this.#nowTicks, entries);
  }

  /** Writes `batch` and the log `position` atomically. Returns the last write's sequence number. */
  #writeWithPosition(batch: Batch, position: Version): number {
    batch.put(PROGRESS_KEY, encodeNumbers(position, this.#timeMs));
    return this.#store.write(batch, 'none'); // no sync: the Raft log still has these writes
  }

  /** Adds the writes for this server's ranges to the batch, and counts them toward its load. */
  #addWrites(writes: TailWrites): void {
    applyWrites(writes, this.#replicas.writableSpans, this.#batch);
    this.#fetcher.buffer(writes);
    this.#loads.wrote(writes);
    this.#writtenBytes += writes.batch.length;
  }

  #mark(version: Version, sequence: number): void {
    this.#versions.add(version, sequence, this.#timeMs, this.#nowTicks);
  }

  /** Writes a batch that does not come from the log. Returns its last sequence number. */
  #write(fill: (batch: Batch) => void): number {
    this.#batch.clear();
    fill(this.#batch);
    return this.#batch.count === 0 ? this.#store.lastSequence : this.#writeBatch();
  }

  /**
   * Writes the batch as part of the newest applied version. The progress record is included,
   * because otherwise older versions would be applied over the batch after a crash.
   */
  #writeBatch(): number {
    const sequence = this.#writeWithPosition(this.#batch, this.applied);
    this.#mark(this.applied, sequence);
    this.#unsynced.push({ version: this.applied, sequence });
    this.#scheduleTimers();
    return sequence;
  }

  /**
   * The log no longer has the next version. A server that is not in the range map starts empty. If
   * the map still counts on the server, its store has lost writes but may hold the last copy of others.
   */
  #restartEmpty({ version, isMissed }: MessageOf<'trimmed'>): void {
    this.pullsAnswered++;
    if (version < this.applied) throw new DivergenceError();
    this.#environment.trace?.({ type: 'storage.trimmed', version });
    if (isMissed) throw lostWrites();
    this.#batch.clear();
    this.#replicas.clear(this.#batch);
    this.#batch.put(PROGRESS_KEY, encodeNumbers(version, this.#timeMs));
    this.#store.write(this.#batch, 'none');
    this.#restartAt(version);
    this.#unsynced.push({ version, sequence: this.#store.lastSequence });
    this.#scheduleTimers();
  }

  // Timers.

  #scheduleTimers(): void {
    const { syncTicks = SYNC_TICKS, windowTicks = WINDOW_TICKS } = this.#options;
    if (this.#unsynced.length > 0 || this.applied > this.#durable)
      this.#syncAtTicks = Math.min(this.#syncAtTicks, this.#nowTicks + syncTicks);
    this.#forgetAtTicks = Math.min(this.#forgetAtTicks, this.#nowTicks + windowTicks / 5);
  }

  #sync(): void {
    // Progress is persisted even if no version had writes for this server, because the coordinators
    // retain the log after the server's durable version.
    if (this.applied > (this.#unsynced.at(-1)?.version ?? this.#durable)) {
      this.#batch.clear();
      this.#writeBatch();
    }
    const { durableSequence } = this.#store;
    while ((this.#unsynced[0]?.sequence ?? Number.POSITIVE_INFINITY) <= durableSequence)
      this.#durable = (this.#unsynced.shift() as { version: Version }).version;
    this.#syncAtTicks = Number.POSITIVE_INFINITY;
    if (this.#unsynced.length > 0) this.#store.sync();
    this.#scheduleTimers();
  }

  /**
   * Drops the versions that have left the read window, and the replicas that only they could see.
   */
  #forget(): void {
    const { windowTicks = WINDOW_TICKS } = this.#options;
    this.#forgetAtTicks = Number.POSITIVE_INFINITY;
    if (this.#versions.forget(this.#nowTicks - windowTicks)) {
      const { version, sequence } = this.#versions.oldest;
      this.#store.keepAfter(sequence);
      this.#write((batch) => this.#replicas.dropBefore(version, batch));
    }
    const { timeMs } = this.#versions.oldest;
    this.#clock.ms = Math.min(timeMs, this.#holds.oldestMs);
    // A hold that keeps the clock back may be released without any further write.
    if (this.#versions.count > 1 || this.#clock.ms < timeMs) this.#scheduleTimers();
  }

  // Messages.

  #receive(from: NodeId, bytes: Uint8Array): void {
    const message = DATABASE_CODEC.decode(bytes, from, this.#environment.id);
    if (message === undefined || !isDatabaseMessage(message)) return;
    if (message.type === 'read') this.#environment.meter?.('read', 1);
    if (message.type === 'read') this.#reads.read(this.#nowTicks, from, message);
    else if (message.type === 'watch') this.#reads.watch(this.#nowTicks, from, message);
    else if (message.type === 'watch range' || message.type === 'watch writes')
      this.#reads.rangeWatches.watch(this.#nowTicks, from, message);
    else if (message.type === 'unwatch') this.#reads.rangeWatches.unwatch(from, message.request);
    else if (message.type === 'hold') this.#holds.handle(this.#nowTicks, from, message);
    else if (message.type === 'begin' || message.type === 'propose')
      this.#proxy.handle(from, message);
    else if (message.type === 'store') this.#logServer.store(from, message);
    else if (message.type === 'fetch') this.#logServer.fetch(from, message);
    else if (message.type === 'measure' || message.type === 'probe') {
      const text = JSON.stringify(this.metrics);
      this.#outbox.send(from, { type: 'view', request: message.request, text });
    } else this.#client.receive(this.#nowTicks, from, message);
  }
}

function lostWrites(): FerrisError {
  const message = 'the store lacks writes that it had persisted, so it is damaged or an old copy';
  return new FerrisError('FERRIS_CORRUPTION', message);
}
