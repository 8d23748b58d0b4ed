// A server of a replicated service, which connects the Raft core to its disk, network and state
// machine. It runs as a program (env/program.ts).
//
//     message ──decode──> Raft core ──> persist ──> RaftStorage ──durable──> core: persisted
//                           │  ▲  └──> messages ──encode──> send
//                           │  └────── proposals, reads <── handler <── client requests
//                           └──> entries ──> state ──> handler ──> responses
//
// The service (service.ts) defines the replicated state and the client requests. The key-value
// store in teaching/raft-kv is one service, and the coordinator of the distributed database is
// another.
//
// 1. The server performs the core's effects in order (raft/effects.ts): log writes, then messages.
//    The core itself holds back any message that depends on a write that is not yet durable.
// 2. The server starts only when everything it recovered is durable, because the previous process
//    may have exited before its last sync.
// 3. When a snapshot is due (snapshot-policy.ts), the state is frozen and written in the background.
//    The log is compacted once the snapshot is durable.
// 4. A disk error is thrown and stops the node. A full disk only suspends it (full-disk.ts).
// 5. With `groupsAppends`, the effects of a request wait for an immediate wake, which the driver
//    delivers after the inputs that have already arrived.

import { assert } from '../base/assert.ts';
import { isFerrisError } from '../base/errors.ts';
import type { File } from '../env/files.ts';
import type {
  NodeEffects,
  NodeEnvironment,
  NodeId,
  NodeInput,
  RunningProgram,
} from '../env/program.ts';
import {
  mayOvertake,
  type RaftEffects,
  type RaftOptions,
  type ReceivedChunk,
} from '../raft/effects.ts';
import type { Entry, LogIndex, Message, SnapshotMeta } from '../raft/message.ts';
import { Raft } from '../raft/raft.ts';
import type { AnyMessage } from '../wire/message-codec.ts';
import { Outbox } from '../wire/outbox.ts';
import { RestartingServer, type Stoppable } from './full-disk.ts';
import { LeadershipTransfer } from './leadership-transfer.ts';
import { RaftStorage } from './raft-storage.ts';
import type { RequestHandler, Service } from './service.ts';
import { SnapshotFiles, SnapshotWriter } from './snapshot-files.ts';
import { type SnapshotOptions, SnapshotPolicy } from './snapshot-policy.ts';
import type { MachineContext, ReplicatedState } from './state-machine.ts';

/** Options of a server. Use the same values on every server of a group. */
export interface ServerOptions extends SnapshotOptions {
  /** The node ID comes from the environment. */
  readonly raft: Omit<RaftOptions, 'id'>;
  /** Pause between two slices of background work. Default 100. */
  readonly sliceTicks?: number | undefined;
  /**
   * Pause before a full disk is retried. The default is 1 s for a coordinator, and otherwise four
   * times the longest election timeout.
   */
  readonly fullPauseTicks?: number | undefined;
  /** Refuses a log that has lost records (log-watermark.ts). By default, only coordinators do. */
  readonly detectsLogLoss?: boolean | undefined;
  /** Writes and sends simultaneous requests together. By default, only coordinators do. */
  readonly groupsAppends?: boolean | undefined;
}

/** A read-only view of a running server. */
export interface ServerView<S extends ReplicatedState, D = unknown> extends RunningProgram {
  /** Undefined until the server has started; see (2). */
  readonly raft: Raft | undefined;
  readonly machine: S | undefined;
  readonly storage: RaftStorage | undefined;
  /** The service's request handler. */
  readonly handler: D | undefined;
  /** True from the `transfer leadership` command until the transfer completes or is abandoned. */
  readonly isTransferringLeadership: boolean;
}

/** Returns the program for a server of `service`. */
export function serverOf<
  S extends ReplicatedState,
  M extends AnyMessage,
  D extends RequestHandler<S, M> = RequestHandler<S, M>,
>(
  service: Service<S, M, D>,
  options: ServerOptions,
): (environment: NodeEnvironment) => ServerView<S, D> {
  const pauseTicks = options.fullPauseTicks ?? options.raft.electionTicksMax * FULL_PAUSE_TIMEOUTS;
  return (environment) => {
    const create = () => new Server(service, options, environment);
    return new RestartingServerView(create, pauseTicks, environment.trace);
  };
}

/** Election timeouts that a server waits before it retries a full disk. */
const FULL_PAUSE_TIMEOUTS = 4;

const SLICE_TICKS = 100;

class RestartingServerView<
    S extends ReplicatedState,
    M extends AnyMessage,
    D extends RequestHandler<S, M>,
  >
  extends RestartingServer<Server<S, M, D>>
  implements ServerView<S, D>
{
  get raft(): Raft | undefined {
    return this.server?.raft;
  }

  get machine(): S | undefined {
    return this.server?.machine;
  }

  get storage(): RaftStorage | undefined {
    return this.server?.storage;
  }

  get handler(): D | undefined {
    return this.server?.handler;
  }

  get isTransferringLeadership(): boolean {
    return this.server?.isTransferringLeadership ?? false;
  }
}

class Server<S extends ReplicatedState, M extends AnyMessage, D extends RequestHandler<S, M>>
  implements Stoppable
{
  raft: Raft | undefined;
  machine: S | undefined;
  storage: RaftStorage | undefined;
  readonly handler: D;
  readonly #service: Service<S, M, D>;
  readonly #options: ServerOptions;
  readonly #environment: NodeEnvironment;
  readonly #outbox: Outbox<Message | M>;
  readonly #snapshots: SnapshotFiles;
  readonly #policy: SnapshotPolicy;
  readonly #transfer: LeadershipTransfer;
  /** The snapshot found at startup, held open until it is durable. */
  #recoveredSnapshot: File | undefined;
  #writing: SnapshotWriter | undefined;
  #received: SnapshotMeta | undefined;
  /** The location of a restored state machine. The log records it only once it is durable. */
  #restored: MachineContext | undefined;
  /** Callbacks that wait for a record of the Raft log to become durable. */
  readonly #durableCallbacks: { readonly ticket: number; readonly run: () => void }[] = [];
  #nowTicks = 0;
  #wakeAtTicks = Number.POSITIVE_INFINITY;
  #workAtTicks: number | undefined;

  constructor(service: Service<S, M, D>, options: ServerOptions, environment: NodeEnvironment) {
    this.#service = service;
    this.#options = options;
    this.#environment = environment;
    this.#outbox = new Outbox(environment.id, service.codec);
    this.handler = service.createHandler(environment, this.#outbox);
    this.#snapshots = new SnapshotFiles(environment.files);
    this.#policy = new SnapshotPolicy(options);
    this.#transfer = new LeadershipTransfer(options.raft.electionTicksMin);
  }

  get isTransferringLeadership(): boolean {
    return this.#transfer.isPending;
  }

  step(nowTicks: number, input: NodeInput): NodeEffects {
    this.#nowTicks = nowTicks;
    if (input.type === 'start') this.#recover();
    if (this.raft === undefined && !this.#start()) return this.#outbox.take(undefined);
    const raft = this.raft as unknown as Raft;
    if (input.type === 'message') {
      const isRequest = this.#onMessage(raft, input.from, input.bytes);
      if (isRequest && this.#options.groupsAppends && raft.role === 'leader')
        return this.#outbox.take(nowTicks);
    } else if (input.type === 'progress') {
      raft.step(nowTicks, input);
      this.handler.onProgress?.(raft, nowTicks, input.node);
    }
    if (nowTicks >= this.#wakeAtTicks) raft.step(nowTicks, { type: 'wake' });
    if (nowTicks >= this.handler.wakeAtTicks) this.handler.wake(raft, nowTicks, this.machine as S);
    if (this.#workAtTicks !== undefined && nowTicks >= this.#workAtTicks) this.#work();
    this.#processCompletions(raft);
    this.#transfer.step(raft, nowTicks, input);
    do this.#perform(raft, raft.take());
    while (this.#processCompletions(raft));
    return this.#outbox.take(this.#nextWake());
  }

  close(): void {
    this.#abandonSnapshot();
    this.#recoveredSnapshot?.close();
    this.#snapshots.close();
    try {
      this.machine?.close();
    } catch (error) {
      if (!isFerrisError(error)) throw error; // unwritten changes are still in the Raft log
    }
    this.storage?.close();
  }

  // Starting.

  /** Reads the log, and syncs both the log and the snapshot that it refers to. */
  #recover(): void {
    this.storage = RaftStorage.open(this.#environment.files, this.#options.detectsLogLoss);
    const { snapshot } = this.storage.image;
    if (snapshot !== undefined && snapshot.index > 0)
      this.#recoveredSnapshot = this.#snapshots.syncRecovered(snapshot.index);
  }

  /** Starts the Raft core. Returns false while the recovered files are not yet durable. */
  #start(): boolean {
    const { storage } = this;
    if (storage?.ready !== true) return false;
    if (
      this.#recoveredSnapshot !== undefined &&
      this.#recoveredSnapshot.durableBytes < this.#recoveredSnapshot.size
    )
      return false;
    this.#recoveredSnapshot?.close();
    const { term, vote, snapshot, entries } = storage.image;
    const snapshotIndex = snapshot?.index ?? 0;
    this.#snapshots.dropOthers(snapshotIndex);
    const { appliedIndex } = this.#openMachine(storage, snapshotIndex);
    const { id, random, trace } = this.#environment;
    const options = { ...this.#options.raft, id };
    const recovered = { term, vote, snapshot, entries, appliedIndex };
    const raft = new Raft(options, recovered, random, { snapshots: this.#snapshots, trace });
    raft.step(this.#nowTicks, { type: 'wake' });
    this.raft = raft;
    return true;
  }

  /** Opens the current state machine, or restores it if it is behind the snapshot. */
  #openMachine(storage: RaftStorage, snapshotIndex: LogIndex): S {
    const { machine: kind } = this.#service;
    const context = this.#contextOf(storage.image.generation);
    kind.discardOthers(context);
    const machine = kind.open(context);
    this.machine = machine;
    if (snapshotIndex > 0) this.#publishSnapshot(snapshotIndex);
    if (machine.appliedIndex >= snapshotIndex) return machine;
    return this.#restore(storage, snapshotIndex);
  }

  #publishSnapshot(index: LogIndex): void {
    this.#policy.stored(index, this.#snapshots.publish(index));
  }

  #contextOf(generation: number): MachineContext {
    const { files, trace, meter } = this.#environment;
    return { files, generation, trace, meter };
  }

  // Inputs.

  /** Returns true if the message was for the service. */
  #onMessage(raft: Raft, from: NodeId, bytes: Uint8Array): boolean {
    const message = this.#service.codec.decode(bytes, from, this.#environment.id);
    if (message === undefined) {
      this.#environment.trace?.({ type: 'replica.drop', from, sizeBytes: bytes.length });
      return false;
    }
    const isRequest = this.#service.isServiceMessage(message);
    if (isRequest) this.handler.onMessage(raft, this.#nowTicks, from, message);
    else this.#onRaftMessage(raft, from, message);
    return isRequest;
  }

  #onRaftMessage(raft: Raft, from: NodeId, message: Message): void {
    try {
      raft.step(this.#nowTicks, { type: 'message', from, message });
    } catch (error) {
      if (message.type === 'amnesia' && isFerrisError(error, 'FERRIS_CORRUPTION'))
        this.storage?.watermark?.recordLoss(error.message);
      throw error;
    }
  }

  // Effects, in the core's order.

  #perform(raft: Raft, effects: RaftEffects): void {
    const storage = this.storage as RaftStorage;
    for (const request of effects.persist) {
      storage.persist(request);
      const { snapshot } = request;
      if (snapshot === undefined) continue;
      this.#whenDurable(storage, () => this.#dropBefore(snapshot.index));
    }
    for (const one of effects.send) this.#outbox.send(one.to, one.message, mayOvertake(one));
    for (const chunk of effects.receive) this.#receive(chunk);
    if (effects.restore !== undefined) this.#restore(storage, effects.restore.index);
    for (const entry of effects.apply) this.#apply(raft, entry);
    for (const answer of effects.answers) this.handler.answered(raft, answer);
    if (this.machine !== undefined) this.handler.settled(raft, this.machine);
    this.#snapshotIfDue(raft);
    storage.sync();
    this.#wakeAtTicks = effects.wakeAtTicks;
  }

  /** Deletes older snapshots, including one that is still being written. */
  #dropBefore(index: LogIndex): void {
    if (this.#writing !== undefined && this.#writing.index < index) this.#abandonSnapshot();
    this.#snapshots.dropBefore(index);
  }

  #whenDurable(storage: RaftStorage, run: () => void): void {
    this.#durableCallbacks.push({ ticket: storage.ticket, run });
  }

  #receive(chunk: ReceivedChunk): void {
    if (chunk.offsetBytes === 0) {
      this.#received = undefined;
      // Without a size limit, a partial file can wait for `#dropBefore`.
      if (this.#options.logBytesMax !== undefined)
        this.#snapshots.dropPartial((this.machine as S).appliedIndex);
    }
    if (this.#snapshots.receive(chunk)) this.#received = chunk.meta;
  }

  /** Replaces the state machine with the contents of the snapshot at `index`. */
  #restore(storage: RaftStorage, index: LogIndex): S {
    this.#abandonSnapshot();
    const { machine: kind } = this.#service;
    this.machine?.close();
    const generation = storage.image.generation + (kind.keepsFiles ? 1 : 0);
    const context = this.#contextOf(generation);
    const machine = kind.restore(context, this.#snapshots.parts(index, kind.id));
    assert(machine.appliedIndex === index, 'the restored index must equal the snapshot index');
    this.machine = machine;
    this.#policy.reset(machine);
    this.#publishSnapshot(index);
    if (kind.keepsFiles) this.#restored = context;
    const { stateHash } = machine;
    this.#environment.trace?.({ type: 'replica.restore', index, stateHash });
    return machine;
  }

  /** Makes a restored, durable state machine the current generation, then deletes the old one. */
  #switchGeneration(storage: RaftStorage, context: MachineContext): void {
    this.#restored = undefined;
    storage.switchGeneration(context.generation);
    storage.sync();
    this.#whenDurable(storage, () => {
      const isNewest = storage.image.generation === context.generation;
      if (isNewest && this.#restored === undefined) this.#service.machine.discardOthers(context);
    });
  }

  #apply(raft: Raft, entry: Entry): void {
    const machine = this.machine as S;
    const applied = machine.apply(entry) as ReturnType<S['apply']>;
    this.#environment.meter?.('entry', 1);
    this.#policy.applied(entry.data.length);
    this.handler.applied(raft, entry, applied, machine);
  }

  // Completed syncs.

  /** Handles writes that have become durable. Returns true if the core received an input. */
  #processCompletions(raft: Raft): boolean {
    const storage = this.storage as RaftStorage;
    const { files } = this.#environment;
    if (this.#restored !== undefined && files.directoryDurable)
      this.#switchGeneration(storage, this.#restored);
    const hasPersisted = storage.advance();
    if (hasPersisted)
      raft.step(this.#nowTicks, { type: 'persisted', sequence: storage.persistedSequence });
    while ((this.#durableCallbacks[0]?.ticket ?? Number.POSITIVE_INFINITY) <= storage.durableTicket)
      this.#durableCallbacks.shift()?.run();
    const hasWritten =
      this.#writing?.isDurable === true && this.#finishSnapshot(raft, this.#writing);
    const hasReceived = this.#received !== undefined && this.#snapshots.isReceivedDurable;
    if (hasReceived) this.#acceptReceived(raft, this.#received as SnapshotMeta);
    return hasPersisted || hasWritten || hasReceived;
  }

  #finishSnapshot(raft: Raft, { index, file }: SnapshotWriter): true {
    this.#writing = undefined;
    this.#environment.trace?.({ type: 'replica.snapshot', index, sizeBytes: file.size });
    file.close();
    this.#publishSnapshot(index);
    raft.step(this.#nowTicks, { type: 'compact', index });
    return true;
  }

  #acceptReceived(raft: Raft, meta: SnapshotMeta): void {
    this.#received = undefined;
    const isValid = this.#snapshots.isValid(meta.index, this.#service.machine.id);
    const type = isValid ? 'snapshot-received' : 'snapshot-refused';
    raft.step(this.#nowTicks, { type, meta });
  }

  // Background.

  #snapshotIfDue(raft: Raft): void {
    const { machine } = this;
    if (machine === undefined || this.#writing !== undefined) return;
    if (!this.#policy.isDue(machine)) return;
    if (this.#policy.canPostpone && this.#isSendingSnapshot(raft)) return;
    const frozen = machine.freeze();
    if (frozen === undefined) return;
    this.#policy.reset(machine);
    this.#writing = new SnapshotWriter(this.#environment.files, frozen, this.#service.machine.id);
  }

  /** True if a responsive follower is receiving the current snapshot. */
  #isSendingSnapshot(raft: Raft): boolean {
    const sinceTicks = this.#nowTicks - this.#options.raft.electionTicksMax;
    const { peers } = raft.status();
    return peers.some(({ state, heardTicks }) => state === 'snapshot' && heardTicks > sinceTicks);
  }

  #work(): void {
    this.#workAtTicks = undefined;
    if (this.#writing?.isWritten === false) this.#writing.work();
    else if (this.machine?.workDue === true) this.machine.work();
  }

  #nextWake(): number {
    const hasWork = this.#writing?.isWritten === false || this.machine?.workDue === true;
    if (!hasWork) this.#workAtTicks = undefined;
    else this.#workAtTicks ??= this.#nowTicks + (this.#options.sliceTicks ?? SLICE_TICKS);
    const workAtTicks = this.#workAtTicks ?? Number.POSITIVE_INFINITY;
    return Math.min(this.#wakeAtTicks, workAtTicks, this.handler.wakeAtTicks);
  }

  #abandonSnapshot(): void {
    this.#writing?.abandon();
    this.#writing = undefined;
  }
}
