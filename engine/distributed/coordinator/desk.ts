// Where a coordinator meets clients and storage servers.
//
//     begin     ReadIndex ──> applied that far ──> the newest version applied
//     propose   into the log ──> applied here ──> what was decided
//     pull      answered when there is something new; held until then. A server without a copy, which
//               nobody asks for anything, is told a few times a second how far the log is
//     locate, inspect     answered from the state
//
// 1. Only a leader answers, but `measure`. Another one names the leader, and has done nothing.
// 2. A proposal is answered by the server that took it, when its entry is applied there. If another
//    leader cuts the entry off nobody answers; the client sends the same bytes again.
// 3. One confirmation by a majority serves all who wait for a version (raft/reads.ts). Without it a
//    deposed leader would hide commits from transactions that only read.
// 4. When the tail has grown long, because a server lags or is gone, `begin` is refused, and so is
//    a commit that came without one. What has a version already is let through.

import { EMPTY_BYTES } from '../../base/bytes.ts';
import { isFerrisError } from '../../base/errors.ts';
import type { Outbox } from '../../cluster/outbox.ts';
import type { Desk } from '../../cluster/service.ts';
import { type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import { isJoint } from '../../raft/configuration.ts';
import type { Answer, RefusalReason } from '../../raft/effects.ts';
import type { Entry, Message } from '../../raft/message.ts';
import type { Raft } from '../../raft/raft.ts';
import type { DatabaseMessage, MessageOf, Refusal } from '../messages.ts';
import type { CoordinatorMetrics, NodeMetrics } from '../metrics.ts';
import {
  encodeRecord,
  isCommit,
  type LogRecord,
  type ServerId,
  stampRecord,
  type Version,
} from '../records.ts';
import { Duties, type DutyOptions } from './duties.ts';
import type { CoordinatorMachine } from './machine.ts';
import { readRecord } from './read-record.ts';
import type { Decision } from './state.ts';
import { viewOf } from './view.ts';

export interface DeskOptions extends DutyOptions {
  /** Above it new transactions are turned away. Default 64 MiB. */
  readonly tailBytesMax: number;
}

/** Who is to be answered; 0 for what the coordinator itself has proposed. */
interface Asked {
  readonly from: NodeId;
  readonly request: number;
  /** Of who coordinates, and not a record. */
  readonly isChange?: boolean;
}

/** Why a leader doesn't do now what it may do in a moment. */
const PASSING: readonly RefusalReason[] = [
  'too much in flight',
  'transferring',
  'change under way',
];

/** What storage servers get at once. */
const PART_BYTES = 1 << 20;
/** Who has nothing new is answered all the same, so many times before it would be taken for dead. */
const SIGNS_OF_LIFE = 4;

/** Whom else an entry is for, a server needn't know. */
const NOBODY: readonly ServerId[] = [];

interface Pull {
  readonly from: NodeId;
  readonly message: MessageOf<'pull'>;
  readonly sinceTicks: number;
}

export class CoordinatorDesk implements Desk<CoordinatorMachine, DatabaseMessage> {
  wakeAtTicks = Number.POSITIVE_INFINITY;
  readonly #options: DeskOptions;
  readonly #outbox: Outbox<Message | DatabaseMessage>;
  readonly #duties: Duties;
  #context = 0;
  readonly #contexts = new Map<number, Asked>();
  /** Proposals in the log, by their index. */
  readonly #proposed = new Map<number, Asked & { readonly term: number }>();
  readonly #counts = {
    electionsWon: 0,
    readVersionsGiven: 0,
    transactionsCommitted: 0,
    transactionsConflicted: 0,
    transactionsTooOld: 0,
    committedBytes: 0,
    requestsRejected: 0,
  };
  /** Of the newest entry that was applied. */
  #term = 0;
  #beginnings: (Asked & { readonly index: number })[] = [];
  /** Changes of who coordinates that are in the log. */
  #changes: Asked[] = [];
  readonly #pulls = new Map<NodeId, Pull>();
  /** Whoever waits has been told of everything up to here. */
  #toldVersion: Version = 0;
  #nowTicks = 0;
  #machine: CoordinatorMachine | undefined;

  constructor(options: DeskOptions, outbox: Outbox<Message | DatabaseMessage>) {
    this.#options = options;
    this.#outbox = outbox;
    this.#duties = new Duties(options);
  }

  hear(raft: Raft, nowTicks: number, from: NodeId, message: DatabaseMessage): void {
    this.#nowTicks = nowTicks;
    if (message.type === 'measure') {
      const text = JSON.stringify(this.metrics(raft));
      this.#outbox.send(from, { type: 'view', request: message.request, text });
      return;
    }
    const { role, leader } = raft;
    if (role !== 'leader') {
      this.#refuse(from, message.request, 'not leader', leader);
      return;
    }
    if (this.wakeAtTicks === Number.POSITIVE_INFINITY) this.wakeAtTicks = nowTicks;
    if (message.type === 'begin') this.#begin(raft, from, message);
    else if (message.type === 'propose') this.#propose(raft, from, message);
    else if (message.type === 'locate') this.#locate(from, message);
    else if (message.type === 'inspect') this.#inspect(raft, from, message);
    else if (message.type === 'pull') this.#pull(from, message);
    else if (message.type === 'coordinate') this.#coordinate(raft, from, message);
  }

  metrics(raft: Raft): NodeMetrics {
    const { role, term } = raft;
    const state = this.#machine?.state;
    const coordinator: CoordinatorMetrics = {
      ...this.#counts,
      ...{ role, term, version: state?.version ?? 0 },
      requestsQueued: this.#contexts.size + this.#beginnings.length + this.#proposed.size,
      ...{ tailBytes: state?.tail.bytes ?? 0, sessions: state?.sessions.size ?? 0 },
    };
    if (role !== 'leader' || state === undefined) return { coordinator };
    return { coordinator, controller: this.#duties.metrics(this.#nowTicks, state) };
  }

  applied(
    raft: Raft,
    { index, term, data }: Entry,
    decision: Decision | undefined,
    machine: CoordinatorMachine,
  ): void {
    this.#machine = machine;
    if (term > this.#term) {
      this.#term = term; // a leader begins with an entry of its own
      if (raft.role === 'leader') this.#counts.electionsWon++;
    }
    const asked = this.#proposed.get(index);
    if (asked === undefined) return;
    this.#proposed.delete(index);
    if (asked.term !== term || asked.from === 0) return;
    if (decision === undefined) {
      if (asked.isChange) this.#changes.push(asked);
      return;
    }
    if (decision.version === index && isCommit(data)) this.#count(decision, data.length);
    this.#outbox.send(asked.from, { type: 'decided', request: asked.request, decision });
  }

  /** What is sent again is answered again, and counts once. */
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
    const asked = this.#contexts.get(answer.context);
    this.#contexts.delete(answer.context);
    if (asked === undefined) return;
    if (answer.type === 'readable') this.#beginnings.push({ index: answer.index, ...asked });
    else if (answer.type === 'proposed')
      this.#proposed.set(answer.index, { term: answer.term, ...asked });
    else if (answer.reason === 'no majority') this.#decided(asked, 'no effect', 0);
    else if (PASSING.includes(answer.reason)) this.#refuse(asked.from, asked.request, 'busy');
    else this.#refuse(asked.from, asked.request, 'not leader', otherLeader(raft));
  }

  settled(raft: Raft, machine: CoordinatorMachine): void {
    this.#machine = machine;
    this.#endChanges(raft);
    const { version, timeMs } = machine.state;
    if (this.#beginnings.some(({ index }) => index <= version)) {
      const waiting = this.#beginnings.filter(({ index }) => index > version);
      for (const { from, request, index } of this.#beginnings)
        if (index <= version) this.#outbox.send(from, { type: 'begun', request, version, timeMs });
      this.#counts.readVersionsGiven += this.#beginnings.length - waiting.length;
      this.#beginnings = waiting;
    }
    if (version === this.#toldVersion) return;
    this.#toldVersion = version;
    for (const pull of this.#pulls.values()) this.#answer(pull);
  }

  /** What a leader does by itself. */
  wake(raft: Raft, nowTicks: number, machine: CoordinatorMachine): void {
    this.#nowTicks = nowTicks;
    this.#machine = machine;
    this.#endChanges(raft);
    if (raft.role !== 'leader') {
      this.#duties.stop();
      this.#pulls.clear();
      this.wakeAtTicks = Number.POSITIVE_INFINITY;
      return;
    }
    for (const record of this.#duties.due(nowTicks, machine.state))
      this.#append(raft, { from: 0, request: 0 }, encodeRecord(record));
    for (const pull of this.#pulls.values()) this.#answer(pull, true);
    this.wakeAtTicks = nowTicks + this.#options.dutyTicks;
  }

  #begin(raft: Raft, from: NodeId, { request }: MessageOf<'begin'>): void {
    const refusal = this.#turnedAway();
    if (refusal !== undefined) {
      this.#refuse(from, request, refusal);
      return;
    }
    const context = ++this.#context;
    this.#contexts.set(context, { from, request });
    raft.step(this.#nowTicks, { type: 'read', context });
  }

  #propose(raft: Raft, from: NodeId, { request, record: bytes }: MessageOf<'propose'>): void {
    const record = readRecord(bytes);
    const refusal = record === undefined ? 'unreadable' : this.#refusalOf(record);
    if (refusal !== undefined) this.#refuse(from, request, refusal);
    else this.#append(raft, { from, request }, bytes);
  }

  /** A new membership of the log's own group (raft/configuration.ts). Asked again, it is there. */
  #coordinate(raft: Raft, from: NodeId, { request, nodes }: MessageOf<'coordinate'>): void {
    const { voters } = raft.status().configuration;
    const asked = { from, request, isChange: true };
    if (`${voters}` === `${nodes.toSorted((a, b) => a - b)}`) {
      this.#changes.push(asked);
      this.#endChanges(raft);
      return;
    }
    const context = ++this.#context;
    this.#contexts.set(context, asked);
    try {
      raft.step(this.#nowTicks, { type: 'configure', context, change: { voters: nodes } });
    } catch (error) {
      if (!isFerrisError(error, 'FERRIS_INVALID_ARGUMENT')) throw error;
      this.#contexts.delete(context);
      this.#decided(asked, 'no effect', 0);
    }
  }

  /**
   * A change goes by way of joint majorities, and is done when these are left for good: until then the
   * servers that leave are needed, too.
   */
  #endChanges(raft: Raft): void {
    if (this.#changes.length === 0) return;
    const { configuration, configurationIndex, commitIndex, role, leader } = raft.status();
    if (role === 'leader' && (isJoint(configuration) || configurationIndex > commitIndex)) return;
    for (const asked of this.#changes.splice(0))
      if (role === 'leader') this.#decided(asked, 'done', commitIndex);
      else this.#refuse(asked.from, asked.request, 'not leader', leader);
  }

  #decided({ from, request }: Asked, outcome: Decision['outcome'], version: Version): void {
    this.#outbox.send(from, {
      type: 'decided',
      request,
      decision: { outcome, version, key: EMPTY_BYTES },
    });
  }

  #append(raft: Raft, asked: Asked, bytes: Uint8Array): void {
    const context = ++this.#context;
    this.#contexts.set(context, asked);
    // Its own clock may be behind that of the leader before it, or not yet at 0.
    const known = this.#machine?.state.timeMs ?? 0;
    const data = stampRecord(bytes, Math.max(known, Math.floor(this.#nowTicks / TICKS_PER_MS)));
    raft.step(this.#nowTicks, { type: 'propose', context, data });
  }

  /** Who has a version was let in already. */
  #refusalOf(record: LogRecord): Refusal | undefined {
    const isNew = record.type === 'open' || (record.type === 'commit' && record.readVersion === 0);
    return isNew ? this.#turnedAway() : undefined;
  }

  #turnedAway(): Refusal | undefined {
    const state = this.#machine?.state;
    if (state === undefined || state.map.ranges.length === 0) return 'starting';
    return state.tail.bytes > this.#options.tailBytesMax ? 'busy' : undefined;
  }

  #locate(from: NodeId, { request, key, before }: MessageOf<'locate'>): void {
    const state = this.#machine?.state;
    const range = before ? state?.map.before(key) : state?.map.at(key ?? EMPTY_BYTES);
    if (state === undefined || range === undefined) {
      this.#refuse(from, request, 'starting');
      return;
    }
    const { start, end, changed, copies, former } = range;
    const place = (server: number, serves: boolean) => {
      const node = state.servers.get(server)?.node ?? 0;
      return { server, node, serves };
    };
    const places = copies.map(({ server, serves }) => place(server, serves));
    for (const { server } of former)
      if (!places.some((known) => known.server === server)) places.push(place(server, false));
    this.#outbox.send(from, { type: 'located', request, start, end, changed, places });
  }

  #inspect(raft: Raft, from: NodeId, { request }: MessageOf<'inspect'>): void {
    const { term, id } = raft.status();
    const state = this.#machine?.state;
    const view = state && viewOf(state, this.#duties.heard, this.#nowTicks);
    const text = JSON.stringify({ leader: id, term, ...view });
    this.#outbox.send(from, { type: 'view', request, text });
  }

  #pull(from: NodeId, message: MessageOf<'pull'>): void {
    this.#duties.hear(this.#nowTicks, message);
    const pull = { from, message, sinceTicks: this.#nowTicks };
    this.#pulls.set(from, pull);
    this.#answer(pull);
  }

  /** Answers if there is something new, or after a while. `isRound`: those without a copy have their turn. */
  #answer({ from, message, sinceTicks }: Pull, isRound = false): void {
    const state = this.#machine?.state;
    if (state === undefined) return;
    const { request, server, after, durable } = message;
    if (after < state.tail.trimmed) {
      this.#pulls.delete(from);
      const version = state.tail.trimmed;
      const isMissed = state.map.countsOn(server, version);
      this.#outbox.send(from, { type: 'trimmed', request, version, isMissed });
      return;
    }
    const isNew = state.version > after && (isRound || state.map.concerned.has(server));
    // With its next question it says that it has all on its disk, and then the tail may go.
    const isAwaited = isRound && durable < after;
    const isLate = this.#nowTicks >= sinceTicks + this.#options.silentTicks / SIGNS_OF_LIFE;
    if (!isNew && !isAwaited && !isLate) return;
    this.#pulls.delete(from);
    const { entries, upTo } = state.tail.after(after, server, state.version, PART_BYTES);
    const mine = entries.map(({ version, writes, roles }) => ({
      version,
      writes,
      servers: NOBODY,
      roles: roles.length === 0 ? roles : roles.filter((role) => role.server === server),
    }));
    const { timeMs } = state;
    this.#outbox.send(from, { type: 'versions', request, after, upTo, timeMs, entries: mine });
  }

  #refuse(from: NodeId, request: number, reason: Refusal, leader: NodeId = 0): void {
    if (reason === 'busy') this.#counts.requestsRejected++;
    if (from !== 0) this.#outbox.send(from, { type: 'refused', request, reason, leader });
  }
}

/** Unless it is this one, which can't do it now. */
function otherLeader(raft: Raft): NodeId {
  const { role, leader } = raft;
  return role === 'leader' ? 0 : leader;
}
