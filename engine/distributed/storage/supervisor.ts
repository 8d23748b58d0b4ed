// Keeps a storage server running when its store is damaged, and rebuilds the store from its peers.
//
//     healthy ── a table is damaged ─────────> degraded ──┐ peers have
//        ^   └── the store is not usable ────> offline ───┤ every range
//        └────── all ranges are copied ─────── rebuilding <┘
//
//     degraded     follows the log, and redirects only the reads that touch a damaged block
//     offline      leaves the store closed, and responds only to `measure`
//     rebuilding   runs on an empty store under a new ID, like a server whose disk was replaced
//
// 1. FERRIS_CORRUPTION never leaves `step`, because a coordinator may share the process.
// 2. The damaged store is deleted only after the rebuild (peer-survey.ts). Until then it may hold
//    the last copy of some data.
// 3. The states are not persistent. After a restart, the damage is detected again.
// 4. A store that has diverged from the log stays offline (divergence.ts).

import { type FerrisError, isFerrisError } from '../../base/errors.ts';
import {
  type NodeEffects,
  type NodeEnvironment,
  type NodeId,
  type NodeInput,
  TICKS_PER_MS,
} from '../../env/program.ts';
import type { Message } from '../../raft/message.ts';
import { RestartingServer } from '../../replication/full-disk.ts';
import { Outbox } from '../../wire/outbox.ts';
import { DatabaseClient } from '../client/database-client.ts';
import type { DatabaseStatus } from '../client/status.ts';
import { rethrow, runSteps } from '../client/steps.ts';
import { DATABASE_CODEC, isDatabaseMessage } from '../codec.ts';
import type { DatabaseMessage, RangeLoad } from '../messages.ts';
import type { NodeMetrics, StorageMetrics } from '../metrics.ts';
import type { ServerId, Version } from '../records.ts';
import { DIVERGENCE_REASON, DivergenceError, hasDiverged, markDiverged } from './divergence.ts';
import { type Generation, generationsIn } from './generations.ts';
import { countIrreplaceable, isRebuilt, survey } from './peer-survey.ts';
import type { StoredReplica } from './range-replicas.ts';
import type { StorageOptions, StorageView, SupervisedServer, Supervision } from './view.ts';

type State = 'healthy' | 'degraded' | 'offline' | 'rebuilding';

const FULL_PAUSE_TICKS = 1_000 * TICKS_PER_MS;
const SURVEY_PAUSE_TICKS = 500 * TICKS_PER_MS;
const NO_EFFECTS: NodeEffects = { send: [], wakeAtTicks: undefined };

const OFFLINE_METRICS: Omit<StorageMetrics, keyof Supervision['metrics']> = {
  readsAnswered: 0,
  readBytes: 0,
  readsTurnedAway: 0,
  versionsApplied: 0,
  writtenBytes: 0,
  version: 0,
  versionsNotDurable: 0,
  readsQueued: 0,
  watches: 0,
  versionsHeld: 0,
  versionHeldSeconds: 0,
  copies: 0,
  copiesUnderWay: 0,
  storedBytes: 0,
};

/** Exposes the server that is running, if the disk is not full. */
class Runner extends RestartingServer<SupervisedServer> {
  get current(): SupervisedServer | undefined {
    return this.server;
  }
}

export class Supervisor implements StorageView {
  readonly #options: StorageOptions;
  readonly #environment: NodeEnvironment;
  readonly #create: (supervision: Supervision) => SupervisedServer;
  readonly #outbox: Outbox<Message | DatabaseMessage>;
  readonly #metrics = { corruptionsDetected: 0, damaged: 0 };
  #state: State = 'healthy';
  #generation: Generation;
  /** Undefined while offline. */
  #runner: Runner | undefined;
  /** Surveys the peers. Undefined while healthy. */
  #client: DatabaseClient | undefined;
  #surveyAtTicks = Number.POSITIVE_INFINITY;
  #isBlocked = false;

  constructor(
    options: StorageOptions,
    environment: NodeEnvironment,
    create: (supervision: Supervision) => SupervisedServer,
  ) {
    this.#options = options;
    this.#environment = environment;
    this.#create = create;
    this.#outbox = new Outbox(environment.id, DATABASE_CODEC);
    [this.#generation] = generationsIn(environment.files);
    this.#runner = this.#newRunner();
    if (this.#generation.hasPredecessors()) this.#enter('rebuilding');
  }

  get id(): ServerId | undefined {
    return this.#runner?.current?.id;
  }

  get replicas(): readonly StoredReplica[] {
    return this.#runner?.current?.replicas ?? [];
  }

  get applied(): Version {
    return this.#runner?.current?.applied ?? 0;
  }

  get oldest(): Version {
    return this.#runner?.current?.oldest ?? 0;
  }

  get loads(): readonly RangeLoad[] {
    return this.#runner?.current?.loads ?? [];
  }

  get pullsAnswered(): number {
    return this.#runner?.current?.pullsAnswered ?? 0;
  }

  get store(): StorageView['store'] {
    return this.#runner?.current?.store;
  }

  get metrics(): NodeMetrics {
    if (this.#runner === undefined) return { storage: { ...OFFLINE_METRICS, ...this.#metrics } };
    return this.#runner.current?.metrics ?? {};
  }

  step(nowTicks: number, input: NodeInput): NodeEffects {
    const runner = this.#runner;
    this.#stepClient(nowTicks, input);
    const effects = this.#stepServer(nowTicks, this.#runner === runner ? input : { type: 'start' });
    if (this.#client === undefined) return effects;
    const wakeAtTicks = Math.min(
      effects.wakeAtTicks ?? Number.POSITIVE_INFINITY,
      this.#client.calls.wakeAtTicks,
      Math.max(nowTicks, this.#surveyAtTicks),
    );
    const own = this.#outbox.take(wakeAtTicks);
    return { send: [...effects.send, ...own.send], wakeAtTicks: own.wakeAtTicks };
  }

  #newRunner(): Runner {
    const supervision: Supervision = {
      files: this.#generation,
      metrics: this.#metrics,
      report: (error) => this.#report(error, 'degraded'),
    };
    return new Runner(() => this.#create(supervision), FULL_PAUSE_TICKS, this.#environment.trace);
  }

  #stepServer(nowTicks: number, input: NodeInput): NodeEffects {
    try {
      if (input.type === 'start' && hasDiverged(this.#environment.files))
        throw new DivergenceError();
      return this.#runner?.step(nowTicks, input) ?? NO_EFFECTS;
    } catch (error) {
      if (error instanceof DivergenceError) markDiverged(this.#environment.files);
      // The step was interrupted, so the server's memory may no longer match its store.
      this.#report(error, 'offline');
      this.#runner?.current?.close();
      this.#runner = undefined;
      return NO_EFFECTS;
    }
  }

  /** Records corruption, and rethrows any other error. */
  #report(error: unknown, state: 'degraded' | 'offline'): void {
    if (!isFerrisError(error, 'FERRIS_CORRUPTION')) throw error;
    if (this.#state === state) return;
    this.#metrics.corruptionsDetected++;
    this.#environment.trace?.({ type: 'storage.corrupt', reason: this.#reasonOf(error) });
    this.#enter(state);
  }

  /** Omits the error's code and its advice, which applies to an embedded database. */
  #reasonOf(error: FerrisError): string {
    if (error instanceof DivergenceError) return DIVERGENCE_REASON;
    const { code, message, place } = error;
    const [reason = message] = message.replace(`${code}: `, '').split(/[;.] /);
    const { file } = place;
    return file === undefined ? reason : reason.replace(file, this.#generation.fullName(file));
  }

  /** Replacing the client abandons the survey that the previous state started. */
  #enter(state: State): void {
    const isHealthy = state === 'healthy';
    const random = this.#environment.random.fork('survey');
    this.#state = state;
    this.#metrics.damaged = isHealthy ? 0 : 1;
    this.#isBlocked = false;
    this.#client = isHealthy ? undefined : new DatabaseClient(this.#options, random, this.#outbox);
    this.#surveyAtTicks = isHealthy ? Number.POSITIVE_INFINITY : 0;
  }

  #stepClient(nowTicks: number, input: NodeInput): void {
    const client = this.#client;
    if (client === undefined) return;
    client.nowTicks = nowTicks;
    if (input.type === 'message') this.#receive(client, input.from, input.bytes);
    if (client !== this.#client) return;
    if (nowTicks >= this.#surveyAtTicks) {
      this.#surveyAtTicks = Number.POSITIVE_INFINITY;
      const done = (status: DatabaseStatus | undefined): void => {
        this.#surveyAtTicks = client.nowTicks + SURVEY_PAUSE_TICKS;
        if (status !== undefined) this.#decide(status);
      };
      runSteps(survey(client, this.#environment.id), done, rethrow);
    }
    client.work(nowTicks);
  }

  #receive(client: DatabaseClient, from: NodeId, bytes: Uint8Array): void {
    const message = DATABASE_CODEC.decode(bytes, from, this.#environment.id);
    if (message === undefined || !isDatabaseMessage(message)) return;
    if (message.type !== 'measure') client.receive(client.nowTicks, from, message);
    else if (this.#state === 'offline') {
      const text = JSON.stringify(this.metrics);
      this.#outbox.send(from, { type: 'view', request: message.request, text });
    }
  }

  #decide(status: DatabaseStatus): void {
    const { id: self, files } = this.#environment;
    if (hasDiverged(files)) return;
    if (this.#state === 'rebuilding') {
      if (this.id !== undefined && isRebuilt(status, self, this.id)) this.#finishRebuild();
    } else if (countIrreplaceable(status, self) === 0) this.#startRebuild();
    else if (!this.#isBlocked) {
      this.#isBlocked = true;
      this.#traceRebuild('blocked');
    }
  }

  #startRebuild(): void {
    this.#runner?.current?.close();
    this.#generation = this.#generation.next();
    this.#runner = this.#newRunner();
    this.#enter('rebuilding');
    this.#traceRebuild('started');
  }

  #finishRebuild(): void {
    this.#generation.deletePredecessors();
    this.#enter('healthy');
    this.#traceRebuild('finished');
  }

  #traceRebuild(stage: 'blocked' | 'started' | 'finished'): void {
    this.#environment.trace?.({ type: 'storage.rebuild', stage });
  }
}
