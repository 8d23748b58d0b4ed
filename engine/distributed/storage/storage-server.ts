// A storage server: it follows the coordinators' log into a store, and answers reads as of any
// version of the last seconds. It is in no Raft group: the log has decided, it only applies.
//
//     pull ──> versions, in order ──> one batch with how far it has come ──> held reads, watches
//     read ──> has it followed that far? ──> does its copy reach back? ──> a page
//
// 1. It takes only what continues what it has. A crash costs no more than pulling again.
// 2. An answer as of a version is right for ever, or it is none: "not yet" waits, "too old" and
//    "moved" send the reader to another server.
// 3. Its number is the version of the entry that enlisted it, and on its disk before it is used. A
//    disk that was lost comes back as another server, never under the old number.
// 4. Corruption in a read or in background work is reported, and the server continues. Any other
//    corruption ends the step, and the supervisor closes the store (supervisor.ts).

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
import type { DatabaseMessage, MessageOf, RangeLoad } from '../messages.ts';
import type { NodeMetrics } from '../metrics.ts';
import type { ServerId, Version } from '../records.ts';
import { applyWrites } from './apply-writes.ts';
import { Holds } from './holds.ts';
import { IDENTITY_KEY, numbers, numbersIn, PROGRESS_KEY } from './keys.ts';
import { Loads } from './loads.ts';
import { Maintenance } from './maintenance.ts';
import { assertUnchanged } from './offline-changes.ts';
import { Copies, type StoredCopy } from './range-replicas.ts';
import { Reads } from './reads.ts';
import { Copying } from './replica-fetcher.ts';
import { Supervisor } from './supervisor.ts';
import { Versions } from './versions.ts';
import type { StorageOptions, StorageView, SupervisedServer, Supervision } from './view.ts';

const WINDOW_TICKS = 5_000 * TICKS_PER_MS;
const SYNC_TICKS = 100 * TICKS_PER_MS;
/** A pull is held by the coordinator for half of this at most. */
const PULL_TICKS = 1_000 * TICKS_PER_MS;

/** Small: it is one of several on a page. */
const TUNING: TuningOptions = { memtableBytes: 1 << 18, logBytes: 1 << 20, tableBytes: 1 << 18 };

/** The program of a storage server. */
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
  readonly #copies: Copies;
  readonly #versions = new Versions();
  readonly #clock = { ms: 0, nowMs: () => this.#clock.ms };
  readonly #batch = new Batch(1 << 12);
  #store!: Store;
  #holds!: Holds;
  #reads!: Reads;
  #copying!: Copying;
  #loads!: Loads;
  #maintenance!: Maintenance;
  /** Its number, until that is sure to be on its disk. */
  #enlisted: { readonly id: ServerId; readonly sequence: number } | undefined;
  #nowTicks = 0;
  /** The log's time at the newest version applied. */
  #timeMs = 0;
  /** What had been written to the store when which version was the newest. */
  #unsynced: { readonly version: Version; readonly sequence: number }[] = [];
  #durable: Version = 0;
  #syncAtTicks = Number.POSITIVE_INFINITY;
  #forgetAtTicks = Number.POSITIVE_INFINITY;
  #versionsApplied = 0;
  #writtenBytes = 0;

  constructor(options: StorageOptions, environment: NodeEnvironment, supervision: Supervision) {
    this.#supervision = supervision;
    this.#options = options;
    this.#environment = environment;
    this.#copies = new Copies(options.checksMap);
    this.#outbox = new Outbox(environment.id, DATABASE_CODEC);
    this.#client = new DatabaseClient(options, environment.random.fork('client'), this.#outbox);
  }

  get copies(): readonly StoredCopy[] {
    return this.#copies.all;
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

  get metrics(): NodeMetrics {
    if (this.#reads === undefined) return {}; // not started yet
    const { applied, copies } = this;
    const storage = {
      ...this.#reads.counts,
      versionsApplied: this.#versionsApplied,
      writtenBytes: this.#writtenBytes,
      version: applied,
      versionsNotDurable: applied - this.#durable,
      ...this.#reads.waiting,
      ...this.#holds.metrics(this.#nowTicks),
      ...this.#supervision.metrics,
      copies: copies.length,
      copiesUnderWay: copies.filter(({ copiedTo }) => copiedTo !== undefined).length,
      storedBytes: this.loads.reduce((sum, { bytes }) => sum + bytes, 0),
    };
    return { storage, client: this.#client.metrics };
  }

  step(nowTicks: number, input: NodeInput): NodeEffects {
    this.#nowTicks = nowTicks;
    if (input.type === 'start') this.#start(nowTicks);
    else if (input.type === 'message') this.#hear(input.from, input.bytes);
    else if (input.type === 'unreachable') this.#client.unreachable(nowTicks, input.node);
    if (this.#enlisted !== undefined) this.#serve(this.#enlisted);
    this.#client.work(nowTicks);
    if (nowTicks >= this.#syncAtTicks) this.#sync();
    if (nowTicks >= this.#forgetAtTicks) this.#forget();
    this.#copying.goOn();
    const workAtTicks = this.#maintenance.work(nowTicks);
    const { wakeAtTicks } = this.#client.calls;
    return this.#outbox.take(
      Math.min(wakeAtTicks, this.#syncAtTicks, this.#forgetAtTicks, workAtTicks),
    );
  }

  close(): void {
    this.#store?.close(); // undefined if the store could not be opened
  }

  // Starting.

  #start(nowTicks: number): void {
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
    assertUnchanged(store);
    const progress = numbersIn(store.get(PROGRESS_KEY));
    const [version = 0, timeMs = 0] = progress;
    this.#timeMs = timeMs;
    this.#clock.ms = timeMs;
    this.#copies.recover(store, version);
    this.#restartAt(version);
    this.#durable = version;
    this.#loads = new Loads(store, report);
    this.#maintenance = new Maintenance(store, report, this.#options.windowTicks ?? WINDOW_TICKS);
    const shared = { store, copies: this.#copies, versions: this.#versions, outbox: this.#outbox };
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
      moment: () => ({ version: this.applied, timeMs: this.#timeMs }),
      isDurable: (sequence: number) => store.durableSequence >= sequence,
      write: (fill: (batch: Batch) => void) => this.#write(fill),
    };
    this.#copying = new Copying(this.#client, this.#copies, host, store.lastSequence);
    const [id] = numbersIn(store.get(IDENTITY_KEY));
    this.#client.nowTicks = nowTicks;
    if (id === undefined) this.#enlist();
    else this.#enlisted = { id, sequence: store.lastSequence };
  }

  #restartAt(version: Version): void {
    const { lastSequence } = this.#store;
    this.#versions.restart(version, lastSequence, this.#timeMs, this.#nowTicks);
    this.#store.keepAfter(lastSequence);
  }

  #enlist(): void {
    const { id: node, random } = this.#environment;
    const nonce = random.below(2 ** 31);
    this.#client.propose({ type: 'enlist', node, nonce }, (decision) => {
      if (decision === undefined) {
        this.#enlist();
        return;
      }
      this.#batch.clear();
      this.#batch.put(IDENTITY_KEY, numbers(decision.version));
      const sequence = this.#store.write(this.#batch, 'full');
      this.#enlisted = { id: decision.version, sequence };
    });
  }

  /**
   * It pulls when its disk knows its number, and no earlier: others would count on a copy that after a
   * crash is nobody's.
   */
  #serve({ id, sequence }: { readonly id: ServerId; readonly sequence: number }): void {
    if (this.#store.durableSequence < sequence) return;
    this.#enlisted = undefined;
    this.id = id;
    this.#environment.trace?.({ type: 'storage.start', server: id, version: this.applied });
    this.#pull();
  }

  // Following the log.

  #pull(): void {
    const server = this.id as ServerId;
    const loads = this.#loads.take(this.#copies.all, this.#nowTicks);
    this.#client.requestLeader(
      (request) => ({
        type: 'pull',
        request,
        server,
        after: this.applied,
        durable: this.#durable,
        loads,
      }),
      (reply) => (reply.type === 'versions' || reply.type === 'trimmed' ? reply : undefined),
      (reply) => {
        if (reply !== undefined) this.pullsAnswered++;
        if (reply?.type === 'versions') this.#follow(reply);
        else if (reply?.type === 'trimmed') this.#beginAgain(reply);
        this.#pull();
      },
      { timeoutTicks: PULL_TICKS },
    );
  }

  #follow({ after, upTo, timeMs, entries }: MessageOf<'versions'>): void {
    assert(after === this.applied, 'an answer continues what was asked for');
    const batch = this.#batch;
    batch.clear();
    const ends: { readonly version: Version; readonly count: number }[] = [];
    for (const { version, writes, roles } of entries) {
      for (const role of roles)
        if (this.#copies.change(role, version, batch) === 'forgotten') throw lostWrites();
      if (writes !== undefined) {
        applyWrites(writes, this.#copies.taking, batch);
        this.#copying.keep(writes);
        this.#loads.wrote(writes);
        this.#writtenBytes += writes.batch.length;
      }
      ends.push({ version, count: batch.count });
    }
    this.#timeMs = Math.max(this.#timeMs, timeMs);
    this.#versionsApplied += entries.length;
    this.#versions.applied = upTo;
    if (batch.count > 0) {
      batch.put(PROGRESS_KEY, numbers(upTo, this.#timeMs));
      const before = this.#store.write(batch, 'none') - batch.count;
      for (const { version, count } of ends) this.#mark(version, before + count);
      this.#unsynced.push({ version: upTo, sequence: this.#store.lastSequence });
    }
    this.#plan();
    const { trace } = this.#environment;
    if (entries.length > 0)
      trace?.({ type: 'storage.apply', after, upTo, versions: entries.length });
    this.#reads.advance(this.#nowTicks, entries);
  }

  #mark(version: Version, sequence: number): void {
    this.#versions.add(version, sequence, this.#timeMs, this.#nowTicks);
  }

  /** Something beside the log's own: part of a copy. Returns the sequence number at its end. */
  #write(fill: (batch: Batch) => void): number {
    this.#batch.clear();
    fill(this.#batch);
    return this.#batch.count === 0 ? this.#store.lastSequence : this.#writeBatch();
  }

  /**
   * What is in the batch is seen from the newest version on, and the disk has to know which that is:
   * after a crash older ones would be applied over it.
   */
  #writeBatch(): number {
    this.#batch.put(PROGRESS_KEY, numbers(this.applied, this.#timeMs));
    const sequence = this.#store.write(this.#batch, 'none');
    this.#mark(this.applied, sequence);
    this.#unsynced.push({ version: this.applied, sequence });
    this.#plan();
    return sequence;
  }

  /**
   * The log no longer has the next version. A server that is not in the range map starts empty. If
   * the map still counts on the server, its store has lost writes but may hold the last copy of others.
   */
  #beginAgain({ version, isMissed }: MessageOf<'trimmed'>): void {
    this.#environment.trace?.({ type: 'storage.trimmed', version });
    if (isMissed) throw lostWrites();
    this.#batch.clear();
    this.#copies.clear(this.#batch);
    this.#batch.put(PROGRESS_KEY, numbers(version, this.#timeMs));
    this.#store.write(this.#batch, 'none');
    this.#restartAt(version);
    this.#unsynced.push({ version, sequence: this.#store.lastSequence });
    this.#plan();
  }

  // What is done by the clock.

  #plan(): void {
    const { syncTicks = SYNC_TICKS, windowTicks = WINDOW_TICKS } = this.#options;
    if (this.#unsynced.length > 0 || this.applied > this.#durable)
      this.#syncAtTicks = Math.min(this.#syncAtTicks, this.#nowTicks + syncTicks);
    this.#forgetAtTicks = Math.min(this.#forgetAtTicks, this.#nowTicks + windowTicks / 5);
  }

  #sync(): void {
    // How far it has come is worth a record of its own when nothing was for it: the log keeps all
    // that comes after what its disk says.
    if (this.applied > (this.#unsynced.at(-1)?.version ?? this.#durable)) {
      this.#batch.clear();
      this.#writeBatch();
    }
    const { durableSequence } = this.#store;
    while ((this.#unsynced[0]?.sequence ?? Number.POSITIVE_INFINITY) <= durableSequence)
      this.#durable = (this.#unsynced.shift() as { version: Version }).version;
    this.#syncAtTicks = Number.POSITIVE_INFINITY;
    if (this.#unsynced.length > 0) this.#store.sync();
    this.#plan();
  }

  /** Versions that no transaction reads any more, and copies that only they could see. */
  #forget(): void {
    const { windowTicks = WINDOW_TICKS } = this.#options;
    this.#forgetAtTicks = Number.POSITIVE_INFINITY;
    if (this.#versions.forget(this.#nowTicks - windowTicks)) {
      const { version, sequence } = this.#versions.oldest;
      this.#store.keepAfter(sequence);
      this.#write((batch) => this.#copies.dropBefore(version, batch));
    }
    const { timeMs } = this.#versions.oldest;
    this.#clock.ms = Math.min(timeMs, this.#holds.oldestMs);
    // A hold that keeps the clock back may be released without any further write.
    if (this.#versions.count > 1 || this.#clock.ms < timeMs) this.#plan();
  }

  // Messages.

  #hear(from: NodeId, bytes: Uint8Array): void {
    const message = DATABASE_CODEC.decode(bytes, from, this.#environment.id);
    if (message === undefined || !isDatabaseMessage(message)) return;
    if (message.type === 'read') this.#reads.read(this.#nowTicks, from, message);
    else if (message.type === 'watch') this.#reads.watch(this.#nowTicks, from, message);
    else if (message.type === 'hold') this.#holds.hear(this.#nowTicks, from, message);
    else if (message.type === 'measure') {
      const text = JSON.stringify(this.metrics);
      this.#outbox.send(from, { type: 'view', request: message.request, text });
    } else this.#client.receive(this.#nowTicks, from, message);
  }
}

function lostWrites(): FerrisError {
  const message = 'the store lacks writes that it had persisted, so it is damaged or an old copy';
  return new FerrisError('FERRIS_CORRUPTION', message);
}
