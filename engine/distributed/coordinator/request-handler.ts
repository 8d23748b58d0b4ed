// The coordinator's request handler.
//
//     begin        ReadIndex ──> applied up to that index ──> the newest applied version
//     propose      appended to the log ──> applied ──> the decision
//     pull, follow held until there is a newer version (pulls.ts, feeds.ts)
//     coordinate   new voters are probed (voter-check.ts) ──> Raft membership change
//     locate, inspect     served from the applied state
//
// 1. Only the leader handles requests, except for `measure`, `probe` and `follow`. Others redirect.
// 2. A proposal gets its response when its entry is applied. A leader that steps down redirects
//    pending commits at once; they may still commit, and the session deduplicates the retry.
// 3. One confirmation by a majority serves all pending `begin` requests (raft/read-index.ts). Without
//    it, a deposed leader would hide commits from read-only transactions.
// 4. While the tail is over its limit, new commits are rejected. Reads are not, and neither are
//    the records that let the tail shrink.
// 5. A read judges expiry by the log's time, which stands still during an outage. While values are
//    waiting to expire, `begin` therefore also waits until that time is recent (leader-tasks.ts).
//    The wait is limited, so that reads continue while the log cannot commit.

import { EMPTY_BYTES, utf8 } from '../../base/bytes.ts';
import { isFerrisError } from '../../base/errors.ts';
import { type NodeEnvironment, type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import { isJoint } from '../../raft/configuration.ts';
import type { Answer, RefusalReason } from '../../raft/effects.ts';
import type { Entry, Message } from '../../raft/message.ts';
import type { Raft } from '../../raft/raft.ts';
import type { RequestHandler } from '../../replication/service.ts';
import type { Outbox } from '../../wire/outbox.ts';
import type { Identity, Members } from '../identity/roster.ts';
import type { DatabaseMessage, MessageOf, Refusal } from '../messages.ts';
import type { CoordinatorMetrics, NodeMetrics } from '../metrics.ts';
import { ProxyOffers } from '../proxy/proxy-offers.ts';
import {
  type CommitRecord,
  encodeRecord,
  isBatch,
  isCommit,
  REGISTER,
  REMOVAL_NODE,
  type ServerId,
  type SessionId,
  stampRecord,
  type Version,
} from '../records.ts';
import { Assignments } from './assignments.ts';
import { ClusterClock } from './clock.ts';
import { DivergenceCheck } from './divergence-check.ts';
import { Feeds } from './feeds.ts';
import { type LeaderTaskOptions, LeaderTasks } from './leader-tasks.ts';
import type { CoordinatorMachine } from './machine.ts';
import { Pulls } from './pulls.ts';
import { readRecord } from './read-record.ts';
import { type RosterInput, rosterChange } from './roster-changes.ts';
import { type BatchDecision, CoordinatorState, type Decision } from './state.ts';
import { controllerMetrics, type DatabaseView, removalObstacle, viewOf } from './view.ts';
import { VoterCheck } from './voter-check.ts';

export interface RequestHandlerOptions extends LeaderTaskOptions {
  /** Reports whether a node has ever joined. It only affects the wording of a rejection. */
  readonly isKnownNode?: (node: NodeId) => boolean;
  /** Turns away storage servers that hold commits which the log has lost. */
  readonly detectsLogLoss?: boolean | undefined;
}

/** A request that awaits its response. `from` is 0 for the leader's own proposals. */
interface Pending {
  readonly from: NodeId;
  readonly request: number;
  readonly kind?: 'open' | 'commit' | 'membership' | 'roster';
  readonly session?: SessionId;
  /** The log time that a `begin` needs. It is fixed on arrival, so that a slow log reaches it. */
  readonly timeMsMin?: number;
}

/** A `begin` that a majority has confirmed at `index`. */
type Beginning = Pending & { readonly index: number };

/** The longest wait for the log's time (5). A healthy log needs one round and one commit. */
const READ_HOLD_TICKS_MAX = 1_000 * TICKS_PER_MS;

/** Transient rejections: the client can retry the same leader. */
const TRANSIENT: readonly RefusalReason[] = [
  'too much in flight',
  'transferring',
  'change under way',
];

/** A decided commit above this size is too expensive to log again just to repeat its decision. */
const RELOG_BYTES_MAX = 4 << 10;

export class CoordinatorRequestHandler
  implements RequestHandler<CoordinatorMachine, DatabaseMessage>
{
  wakeAtTicks = Number.POSITIVE_INFINITY;
  readonly #options: RequestHandlerOptions;
  readonly #outbox: Outbox<Message | DatabaseMessage>;
  readonly #clock: ClusterClock;
  readonly #tasks: LeaderTasks;
  readonly #pulls: Pulls;
  readonly #feeds: Feeds;
  readonly #offers: ProxyOffers;
  readonly #divergence: DivergenceCheck | undefined;
  #context = 0;
  /** Requests that Raft has not accepted or refused yet. */
  readonly #contexts = new Map<number, Pending>();
  /** Proposals in the log, by index. */
  readonly #proposed = new Map<number, Pending & { readonly term: number }>();
  /** Each session's commit that was proposed in this term and is not applied yet. */
  readonly #inFlight = new Map<SessionId, Pending>();
  readonly #counts = {
    electionsWon: 0,
    readVersionsGiven: 0,
    transactionsCommitted: 0,
    transactionsConflicted: 0,
    transactionsTooOld: 0,
    committedBytes: 0,
    requestsRejected: 0,
  };
  #appliedTerm = 0;
  #isLeading = false;
  /** True if a large message to a follower has advanced since the last round of tasks. */
  #isReplicating = false;
  #beginnings: Beginning[] = [];
  /** When a `begin` first waited for the log's time. It is cleared once that time is recent. */
  #heldSinceTicks: number | undefined;
  /** `coordinate` requests whose new voters are being probed. */
  readonly #checks = new Set<VoterCheck>();
  /** The time of each node's latest response to such a probe. */
  readonly #probedTicks = new Map<NodeId, number>();
  /** `coordinate` requests whose configuration is in the log. */
  #changes: Pending[] = [];
  /** The version at which held pulls were last examined. */
  #publishedVersion: Version = 0;
  #nowTicks = 0;
  #state = new CoordinatorState();
  #rosterInput: RosterInput | undefined;

  constructor(
    options: RequestHandlerOptions,
    outbox: Outbox<Message | DatabaseMessage>,
    environment: NodeEnvironment,
  ) {
    this.#options = options;
    this.#outbox = outbox;
    this.#clock = new ClusterClock(environment);
    this.#tasks = new LeaderTasks(options, this.#clock, environment.trace);
    this.#pulls = new Pulls(outbox, options.silentTicks);
    this.#feeds = new Feeds(outbox);
    this.#offers = new ProxyOffers(outbox);
    const propose = (raft: Raft, record: Uint8Array) =>
      this.#append(raft, { from: 0, request: 0 }, record);
    if (options.detectsLogLoss) this.#divergence = new DivergenceCheck(outbox, propose);
  }

  onMessage(raft: Raft, nowTicks: number, from: NodeId, message: DatabaseMessage): void {
    this.#nowTicks = nowTicks;
    const { request } = message;
    if (message.type === 'measure' || message.type === 'probe')
      this.#sendJson({ from, request }, this.metrics(raft));
    else if (message.type === 'follow') this.#feeds.add(from, message);
    else if (message.type === 'view') this.#hearProbe(raft, from, message);
    else if (raft.role !== 'leader') this.#refuse({ from, request }, 'not leader', raft.leader);
    else this.#handle(raft, from, message);
  }

  onProgress(raft: Raft, nowTicks: number, node: NodeId): void {
    const server = this.#pulls.serverAt(node);
    if (server !== undefined) this.#tasks.recordTransfer(nowTicks, server);
    else this.#isReplicating ||= raft.status().peers.some(({ id }) => id === node);
  }

  #handle(raft: Raft, from: NodeId, message: DatabaseMessage): void {
    const { request } = message;
    this.#startLeading(raft);
    if (message.type === 'begin' || message.type === 'propose') this.#offerProxy(from);
    if (message.type === 'begin') this.#begin(raft, from, message);
    else if (message.type === 'propose') this.#propose(raft, from, message);
    else if (message.type === 'locate') this.#locate(from, message);
    else if (message.type === 'inspect') this.#sendJson({ from, request }, this.view(raft));
    else if (message.type === 'coordinate') this.#coordinate(raft, from, message);
    else if (message.type === 'receiving') this.#tasks.recordReceiving(message.server);
    else if (message.type === 'pull') {
      if (this.#divergence?.admits(raft, this.#state.version, from, message) === false) return;
      this.#tasks.recordPull(this.#nowTicks, message, this.#state.version);
      this.#pulls.add(this.#nowTicks, this.#state, from, message);
    }
  }

  #offerProxy(client: NodeId): void {
    const proxies = this.#pulls.assignments?.proxies;
    if (proxies?.length) this.#offers.offer(this.#nowTicks, client, proxies);
  }

  /** Returns the state of the cluster, or undefined if this coordinator is not the leader. */
  view(raft: Raft): DatabaseView | undefined {
    if (raft.role !== 'leader') return undefined;
    const seen = this.#tasks.observe(this.#nowTicks, this.#state);
    return viewOf(seen, raft.status(), this.#options, this.#clock.aheadMs, this.#probedTicks);
  }

  metrics(raft: Raft): NodeMetrics {
    const coordinator: CoordinatorMetrics = {
      ...this.#counts,
      role: raft.role,
      term: raft.term,
      version: this.#state.version,
      requestsQueued: this.#contexts.size + this.#beginnings.length + this.#proposed.size,
      tailBytes: this.#state.tail.bytes,
      sessions: this.#state.sessions.size,
    };
    const view = this.view(raft);
    if (view === undefined) return { coordinator };
    return { coordinator, controller: controllerMetrics(view, this.#tasks.changesProposed) };
  }

  /** Passes on what the gate knows. A leader acts on new claims in its next step. */
  offerClaims(identity: Identity, claims: Members): void {
    if (claims !== this.#rosterInput?.claims && this.#isLeading) this.wakeAtTicks = 0;
    this.#rosterInput = { identity, claims };
  }

  /** True once an entry of the current leader has been applied, which shows that the logs match. */
  hasAppliedTerm(raft: Raft): boolean {
    return raft.leader !== 0 && this.#appliedTerm === raft.term;
  }

  applied(
    raft: Raft,
    { index, term, data }: Entry,
    decision: Decision | BatchDecision | undefined,
    { state }: CoordinatorMachine,
  ): void {
    if (term > this.#appliedTerm) {
      this.#appliedTerm = term; // Every leader starts its term with an entry.
      if (raft.role === 'leader') this.#counts.electionsWon++;
      if (this.#rosterInput !== undefined && term === raft.term) this.#startLeading(raft);
    }
    const pending = this.#proposed.get(index);
    if (pending === undefined) return;
    this.#proposed.delete(index);
    if (pending.term !== term || pending.from === 0) return;
    this.#release(pending);
    if (pending.kind === 'membership') this.#changes.push(pending);
    if (decision === undefined) return;
    if ('decisions' in decision) {
      const storedBytes = state.tail.newestAt(index)?.stored?.sizeBytes ?? 0;
      this.#respondToBatch(pending, decision, data.length + storedBytes);
      return;
    }
    // A retry carries the version of the original decision, and is not counted again.
    if (decision.version === index && isCommit(data)) this.#count(decision, data.length);
    this.#respond(pending, decision);
  }

  #respondToBatch(
    { from, request }: Pending,
    { version, decisions, skipped: positions }: BatchDecision,
    sizeBytes: number,
  ): void {
    const shareBytes = Math.round(sizeBytes / decisions.length);
    for (const decision of decisions)
      if (decision?.version === version) this.#count(decision, shareBytes);
    const skipped = positions.map((position) => [position, decisions[position]] as const);
    this.#outbox.send(from, { type: 'batch decided', request, version, skipped });
  }

  #count({ outcome }: Decision, sizeBytes: number): void {
    const counts = this.#counts;
    if (outcome === 'conflict') counts.transactionsConflicted++;
    else if (outcome === 'too old') counts.transactionsTooOld++;
    else if (outcome === 'done') {
      counts.transactionsCommitted++;
      counts.committedBytes += sizeBytes;
    }
  }

  answered(raft: Raft, answer: Answer): void {
    if (answer.type === 'forwarded') return;
    const pending = this.#contexts.get(answer.context);
    this.#contexts.delete(answer.context);
    if (pending === undefined) return;
    if (answer.type === 'refused') this.#release(pending);
    if (answer.type === 'readable') this.#beginnings.push({ index: answer.index, ...pending });
    else if (answer.type === 'proposed')
      this.#proposed.set(answer.index, { term: answer.term, ...pending });
    else if (answer.reason === 'no majority')
      this.#reject(pending, 'a majority of these coordinators is not running; start them first');
    else if (TRANSIENT.includes(answer.reason)) this.#refuse(pending, 'busy');
    else this.#refuse(pending, 'not leader', raft.role === 'leader' ? 0 : raft.leader);
  }

  settled(raft: Raft, { state }: CoordinatorMachine): void {
    this.#state = state;
    this.#finishChanges(raft);
    if (this.#beginnings.length > 0) this.#giveReadVersions(state);
    const { version } = state;
    if (version !== this.#publishedVersion) this.#pulls.respond(this.#nowTicks, state, false);
    this.#publishedVersion = version;
    this.#feeds.respond(state, raft.term);
    if (this.#isLeading && raft.role !== 'leader') this.#stepDown(raft.leader);
  }

  /** Runs one round of the leader's tasks. */
  wake(raft: Raft, nowTicks: number, { state }: CoordinatorMachine): void {
    this.#nowTicks = nowTicks;
    if (raft.role !== 'leader') return;
    this.#tasks.voters = raft.status().configuration.voters;
    if (
      this.#heldSinceTicks !== undefined &&
      !isStale(state, this.#tasks.readTimeMsMin(nowTicks, state))
    )
      this.#heldSinceTicks = undefined;
    if (state.commitPath !== undefined) this.#assign(raft, state);
    for (const record of this.#tasks.due(nowTicks, state))
      this.#append(raft, { from: 0, request: 0 }, encodeRecord(record));
    this.#proposeRoster(raft, state);
    this.#pulls.respond(nowTicks, state, true);
    for (const check of this.#checks) this.#advanceCheck(raft, check);
    if (this.#isReplicating) this.#acknowledgeProposals();
    this.wakeAtTicks = nowTicks + this.#options.dutyTicks;
  }

  #assign(raft: Raft, state: CoordinatorState): void {
    const status = raft.status();
    const seen = this.#tasks.observe(this.#nowTicks, state);
    this.#pulls.assignments = new Assignments(seen, status, this.#options, this.#pulls.assignments);
    raft.tellCommits(state.commitPath !== 'direct');
  }

  #startLeading(raft: Raft): void {
    if (this.#isLeading || raft.role !== 'leader') return;
    this.#isLeading = true;
    this.wakeAtTicks = this.#nowTicks;
  }

  /** Tells the waiting clients that the log is advancing, so that they neither resend nor give up. */
  #acknowledgeProposals(): void {
    this.#isReplicating = false;
    for (const { from, request } of this.#proposed.values())
      if (from !== 0) this.#outbox.send(from, { type: 'watching', request });
  }

  /** Redirects waiting requests, so that their senders do not have to time out. */
  #stepDown(leader: NodeId): void {
    this.#isLeading = false;
    this.wakeAtTicks = Number.POSITIVE_INFINITY;
    this.#heldSinceTicks = undefined;
    this.#tasks.stop();
    this.#pulls.redirect(leader);
    // Other records have no session: a retry would report "no effect" if the original commits.
    for (const pending of this.#proposed.values())
      if (pending.kind !== undefined) this.#refuse(pending, 'not leader', leader);
    for (const pending of this.#beginnings.splice(0)) this.#refuse(pending, 'not leader', leader);
    for (const { from, message } of this.#checks)
      this.#refuse({ from, request: message.request }, 'not leader', leader);
    this.#checks.clear();
    this.#inFlight.clear();
  }

  // Reads.

  #begin(raft: Raft, from: NodeId, { request }: MessageOf<'begin'>): void {
    if (this.#state.map.ranges.length === 0) {
      this.#refuse({ from, request }, 'starting');
      return;
    }
    const timeMsMin = this.#tasks.readTimeMsMin(this.#nowTicks, this.#state);
    const context = this.#track({ from, request, timeMsMin });
    raft.step(this.#nowTicks, { type: 'read', context });
  }

  #giveReadVersions(state: CoordinatorState): void {
    const { version, timeMs } = state;
    for (const beginning of this.#beginnings.splice(0)) {
      const { from, request, index, timeMsMin = 0 } = beginning;
      if (version < index || (isStale(state, timeMsMin) && this.#holdsRead()))
        this.#beginnings.push(beginning);
      else {
        this.#outbox.send(from, { type: 'begun', request, version, timeMs });
        this.#counts.readVersionsGiven++;
      }
    }
  }

  /** The reads share one wait, so those that follow it are not delayed by a stalled log. */
  #holdsRead(): boolean {
    this.#heldSinceTicks ??= this.#nowTicks;
    return this.#nowTicks - this.#heldSinceTicks < READ_HOLD_TICKS_MAX;
  }

  #locate(from: NodeId, { request, key, before }: MessageOf<'locate'>): void {
    const { map, servers } = this.#state;
    const range = before ? map.before(key) : map.at(key ?? EMPTY_BYTES);
    if (range === undefined) {
      this.#refuse({ from, request }, 'starting');
      return;
    }
    const { start, end, changed, replicas, former } = range;
    const locationOf = (server: ServerId, serves: boolean) => {
      const node = servers.get(server)?.node ?? 0;
      return { server, node, serves };
    };
    const places = replicas.map(({ server, serves }) => locationOf(server, serves));
    for (const { server } of former)
      if (!places.some((known) => known.server === server)) places.push(locationOf(server, false));
    this.#outbox.send(from, { type: 'located', request, start, end, changed, places });
  }

  // Proposals.

  #propose(raft: Raft, from: NodeId, { request, record: bytes }: MessageOf<'propose'>): void {
    const pending = { from, request };
    this.#state.meter?.('admit', 1);
    if (isBatch(bytes)) {
      this.#batch(raft, pending, bytes);
      return;
    }
    const record = readRecord(bytes);
    if (record === undefined) this.#refuse(pending, 'unreadable');
    else if (record.type === 'commit') this.#commit(raft, pending, record, bytes);
    else if (record.type === 'open') this.#admit(raft, { from, request, kind: 'open' }, bytes);
    else if (record.type === REGISTER && record.node === REMOVAL_NODE)
      this.#remove(raft, pending, record.nonce, bytes);
    else this.#append(raft, pending, bytes);
  }

  #commit(raft: Raft, { from, request }: Pending, record: CommitRecord, bytes: Uint8Array): void {
    const first = this.#inFlight.get(record.session);
    if (first?.from === from && first.request === request) return;
    const session = this.#state.sessions.get(record.session);
    const decision = session?.request === record.request ? session.decision : undefined;
    if (decision !== undefined && (bytes.length > RELOG_BYTES_MAX || this.#isTailFull))
      this.#respond({ from, request }, decision);
    else this.#admit(raft, { from, request, kind: 'commit', session: record.session }, bytes);
  }

  /** The proxy has validated the commits, so only a server that has an assignment may send a batch. */
  #batch(raft: Raft, pending: Pending, bytes: Uint8Array): void {
    if (!this.#pulls.isAssigned(pending.from)) this.#refuse(pending, 'busy');
    else this.#admit(raft, { ...pending, kind: 'commit' }, bytes);
  }

  get #isTailFull(): boolean {
    return this.#state.tail.bytes > this.#options.tailBytesMax;
  }

  /** Appends a record that is subject to back-pressure (see `isBackPressure`). */
  #admit(raft: Raft, pending: Pending, bytes: Uint8Array): void {
    if (this.#state.map.ranges.length === 0) this.#refuse(pending, 'starting');
    else if (this.#isTailFull) this.#refuse(pending, 'busy', raft.leader);
    else this.#append(raft, pending, bytes);
  }

  #remove(raft: Raft, pending: Pending, id: ServerId, bytes: Uint8Array): void {
    const server = this.view(raft)?.servers.find(({ server }) => server === id);
    const obstacle = server && removalObstacle(server);
    if (obstacle === undefined) this.#append(raft, pending, bytes);
    else this.#reject(pending, obstacle);
  }

  #append(raft: Raft, pending: Pending, bytes: Uint8Array): void {
    if (pending.session !== undefined) this.#inFlight.set(pending.session, pending);
    const clusterTicks = this.#clock.read(this.#nowTicks, this.#state.timeMs);
    const data = stampRecord(bytes, Math.floor(clusterTicks / TICKS_PER_MS));
    raft.step(this.#nowTicks, { type: 'propose', context: this.#track(pending), data });
  }

  /** Returns the context under which Raft reports on the request. */
  #track(pending: Pending): number {
    this.#contexts.set(++this.#context, pending);
    return this.#context;
  }

  /** Records that a commit is no longer in flight. */
  #release({ session, request }: Pending): void {
    if (session !== undefined && this.#inFlight.get(session)?.request === request)
      this.#inFlight.delete(session);
  }

  // Membership of the cluster and of the Raft group.

  #proposeRoster(raft: Raft, state: CoordinatorState): void {
    if (this.#rosterInput === undefined || !this.hasAppliedTerm(raft)) return;
    for (const { kind } of this.#contexts.values()) if (kind === 'roster') return;
    for (const { kind, term } of this.#proposed.values())
      if (kind === 'roster' && term === raft.term) return;
    const { voters, outgoing } = raft.status().configuration;
    const seen = this.#tasks.observe(this.#nowTicks, state);
    const { silentTicks } = this.#options;
    const record = rosterChange(seen, this.#rosterInput, [...voters, ...outgoing], silentTicks);
    if (record !== undefined)
      this.#append(raft, { from: 0, request: 0, kind: 'roster' }, encodeRecord(record));
  }

  #coordinate(raft: Raft, from: NodeId, message: MessageOf<'coordinate'>): void {
    for (const check of this.#checks)
      if (check.from === from && check.message.request === message.request) return;
    const { id, configuration } = raft.status();
    const check = new VoterCheck(this.#nowTicks, from, message, [id, ...configuration.voters]);
    this.#checks.add(check);
    this.#advanceCheck(raft, check);
  }

  #hearProbe(raft: Raft, from: NodeId, message: MessageOf<'view'>): void {
    for (const check of this.#checks) {
      this.#probedTicks.set(from, this.#nowTicks);
      check.recordResponse(from, message);
      if (check.hasPassed) this.#advanceCheck(raft, check);
    }
  }

  #advanceCheck(raft: Raft, check: VoterCheck): void {
    const storageNodes = [...this.#state.servers.values()].map(({ node }) => node);
    const rejection = check.rejection(this.#nowTicks, storageNodes, this.#options.isKnownNode);
    if (rejection === undefined && !check.hasPassed) {
      check.probe(this.#outbox, this.#state);
      return;
    }
    this.#checks.delete(check);
    const { request, nodes } = check.message;
    const pending: Pending = { from: check.from, request, kind: 'membership' };
    if (rejection === undefined) this.#configure(raft, pending, nodes);
    else this.#reject(pending, rejection);
  }

  /** Starts a membership change. A request for the current voters waits for it to finish. */
  #configure(raft: Raft, pending: Pending, voters: readonly NodeId[]): void {
    if (`${raft.status().configuration.voters}` === `${voters.toSorted((a, b) => a - b)}`) {
      this.#changes.push(pending);
      return;
    }
    const context = this.#track(pending);
    try {
      raft.step(this.#nowTicks, { type: 'configure', context, change: { voters } });
    } catch (error) {
      if (!isFerrisError(error, 'FERRIS_INVALID_ARGUMENT')) throw error;
      this.#contexts.delete(context);
      this.#reject(pending, error.message);
    }
  }

  /** The outgoing voters are needed until the entry that ends joint consensus is committed. */
  #finishChanges(raft: Raft): void {
    if (this.#changes.length === 0) return;
    const { configuration, configurationIndex, commitIndex, role, leader } = raft.status();
    if (role === 'leader' && (isJoint(configuration) || configurationIndex > commitIndex)) return;
    for (const pending of this.#changes.splice(0))
      if (role !== 'leader') this.#refuse(pending, 'not leader', leader);
      else this.#respond(pending, { outcome: 'done', version: commitIndex, key: EMPTY_BYTES });
  }

  // Responses.

  #respond({ from, request }: Pending, decision: Decision): void {
    this.#outbox.send(from, { type: 'decided', request, decision });
  }

  /** Rejects an administrative request. Unlike a refusal, a rejection is final. */
  #reject(pending: Pending, reason: string): void {
    this.#respond(pending, { outcome: 'no effect', version: 0, key: utf8(reason) });
  }

  #refuse({ from, request }: Pending, reason: Refusal, leader: NodeId = 0): void {
    if (reason === 'busy') this.#counts.requestsRejected++;
    if (from !== 0) this.#outbox.send(from, { type: 'refused', request, reason, leader });
  }

  #sendJson({ from, request }: Pending, value: object | undefined): void {
    this.#outbox.send(from, { type: 'view', request, text: JSON.stringify(value) });
  }
}

/** Reports whether a value may have expired between the log's time and `timeMsMin`. */
function isStale({ timeMs, expiresMs }: CoordinatorState, timeMsMin: number): boolean {
  return timeMs < Math.min(timeMsMin, expiresMs);
}
