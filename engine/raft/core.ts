// The state of a Raft server (paper, figure 2), and the operations that all roles share.
//
//     raft.ts        dispatches inputs and returns effects
//       follower.ts  candidate.ts  leader.ts ...    the protocol rules, as functions of a Core
//         core.ts    term, vote, log, commit index; sending, stepping down, applying entries
//
// 1. The term and vote are updated together, and the term never decreases (paper, 5.1).
// 2. No message is sent before its term is durable; `send` holds it until then.
// 3. The commit index never decreases and never exceeds the last log index.
// 4. Each trace event is emitted in one place: the function that performs the action.

import { assert } from '../base/assert.ts';
import type { Random } from '../base/random.ts';
import type { NodeId } from '../env/program.ts';
import type { WorldTrace } from '../trace/events.ts';
import type { RaftRole, RoleReason } from '../trace/events-raft.ts';
import { Configurations, decodeConfiguration, viewOf } from './configuration.ts';
import type {
  Addressed,
  Answer,
  RaftInput,
  ReceivedChunk,
  RecoveredRaft,
  RefusalReason,
  Settings,
  SnapshotSource,
} from './effects.ts';
import type { Leadership } from './leader-state.ts';
import { entryBytes, HeldMessages, Persistence, RaftLog } from './log.ts';
import type { Entry, LogIndex, Message, SnapshotMeta, Term } from './message.ts';

/** A snapshot that is being received. */
export interface IncomingSnapshot {
  readonly meta: SnapshotMeta;
  readonly term: Term;
  readonly from: NodeId;
  round: number;
  readonly totalBytes: number;
  /** The offset of the next expected chunk. */
  offsetBytes: number;
}

/** A snapshot that has replaced the log. It is restored once request `sequence` is durable. */
interface Restoring {
  readonly meta: SnapshotMeta;
  readonly sequence: number;
}

export class Core {
  readonly id: NodeId;
  settings: Settings;
  readonly snapshots: SnapshotSource;
  readonly trace: WorldTrace | undefined;
  readonly #random: Random;

  nowTicks = 0;
  term: Term;
  vote: NodeId;
  role: RaftRole = 'follower';
  /** 0 if unknown. */
  leader: NodeId = 0;
  commitIndex: LogIndex;
  /** The last index handed to the caller to apply. */
  handedIndex: LogIndex;

  readonly log: RaftLog;
  readonly persistence: Persistence;
  readonly configurations: Configurations;
  /** The snapshot that covers the entries no longer in the log on disk. */
  snapshot: SnapshotMeta;

  /** The votes received as a candidate or pre-candidate. */
  readonly ballot = new Map<NodeId, boolean>();
  leadership: Leadership | undefined;
  incoming: IncomingSnapshot | undefined;
  restoring: Restoring | undefined;
  readonly forwarded: ForwardedReads;

  bootTicks = 0;
  /** The time of the last message from the leader of this term. */
  heardTicks = 0;
  electionDeadlineTicks = 0;

  readonly held = new HeldMessages();
  ready: Addressed[] = [];
  answers: Answer[] = [];
  received: ReceivedChunk[] = [];

  constructor(
    settings: Settings,
    recovered: RecoveredRaft,
    random: Random,
    snapshots: SnapshotSource,
    trace: WorldTrace | undefined,
  ) {
    this.id = settings.id;
    this.settings = settings;
    this.snapshots = snapshots;
    this.trace = trace;
    this.#random = random;
    this.term = recovered.term;
    this.vote = recovered.vote;
    const bootstrap = { index: 0, term: 0, configuration: settings.configuration };
    this.snapshot = recovered.snapshot ?? bootstrap;
    this.log = new RaftLog(this.snapshot.index, this.snapshot.term, recovered.entries);
    this.persistence = new Persistence(this.log.lastIndex, recovered);
    this.configurations = new Configurations(this.snapshot.index, this.snapshot.configuration);
    for (const entry of recovered.entries) this.#adopt(entry);
    // The commit index is volatile (paper, figure 2), but every applied entry was committed.
    this.commitIndex = recovered.appliedIndex;
    this.handedIndex = recovered.appliedIndex;
    this.forwarded = new ForwardedReads(random.u32() * 0x100000);
    this.#checkRecovered(recovered);
    this.#traceStart();
  }

  #checkRecovered({ term, appliedIndex }: RecoveredRaft): void {
    assert(this.log.lastTerm <= term, 'the recovered log must not exceed the current term');
    assert(appliedIndex >= this.snapshot.index, 'the applied index must not precede the snapshot');
    assert(appliedIndex <= this.log.lastIndex, 'the applied index must be within the log');
  }

  #traceStart(): void {
    this.trace?.({
      type: 'raft.start',
      term: this.term,
      vote: this.vote,
      firstIndex: this.log.startIndex + 1,
      lastIndex: this.log.lastIndex,
      terms: this.log.terms(),
      appliedIndex: this.handedIndex,
      configuration: viewOf(this.configurations.current),
    });
  }

  // ------------------------------------------------------------------------------ sending

  /** Sends a message once the term, the vote and persist request `sequence` are durable. */
  send(to: NodeId, message: Message, sequence = 0): void {
    const needed = Math.max(sequence, this.persistence.hardStateSequence);
    if (needed <= this.persistence.durableSequence) this.ready.push({ to, message });
    else this.held.add(needed, to, message);
  }

  /** Sends a leader's heartbeat ahead of large messages. A leader's term is always durable. */
  sendUrgent(to: NodeId, message: Message): void {
    this.ready.push({ to, message, isUrgent: true });
  }

  refuse(context: number, reason: RefusalReason): void {
    this.answers.push({ type: 'refused', context, reason });
  }

  /** Traces an ignored message. `reason` is free text for a person who reads the trace. */
  drop(from: NodeId, message: Message, reason: string): void {
    this.trace?.({
      type: 'raft.drop',
      from,
      message: message.type,
      term: message.term,
      reason,
    });
  }

  // -------------------------------------------------------------------------------- roles

  /** Steps down, adopting `term` if it is newer (paper, 5.1). */
  becomeFollower(term: Term, leader: NodeId, reason: RoleReason): void {
    const wasFollower = this.role === 'follower';
    this.#endLeadership();
    if (term > this.term) this.setTerm(term, 0);
    this.setRole('follower', leader, reason);
    if (!wasFollower) this.setElectionTimer();
  }

  /** Sets the term and vote. A server votes at most once per term (paper, figure 2). */
  setTerm(term: Term, vote: NodeId): void {
    assert(
      term > this.term || (term === this.term && this.vote === 0),
      'the term must increase, unless this is its first vote',
    );
    if (term > this.term) this.held.clear();
    this.term = term;
    this.vote = vote;
    this.persistence.markHardStateChanged();
  }

  setRole(role: RaftRole, leader: NodeId, reason: RoleReason): void {
    if (leader !== this.leader) this.#expireForwardedReads(Number.POSITIVE_INFINITY);
    this.role = role;
    this.leader = leader;
    this.ballot.clear();
    this.trace?.({ type: 'raft.role', role, term: this.term, leader, reason });
  }

  /** Discards the leader state, and rejects its pending reads and membership change. */
  #endLeadership(): void {
    const leadership = this.leadership;
    if (leadership === undefined) return;
    this.leadership = undefined;
    if (leadership.pendingChange !== undefined)
      this.refuse(leadership.pendingChange.context, 'lost leadership');
    for (const { from, context } of leadership.reads.drain()) {
      if (from === 0) this.refuse(context, 'lost leadership');
      else this.send(from, { type: 'read-index-reply', term: this.term, context, index: 0 });
    }
  }

  /** Rejects the reads forwarded to a leader before `ticks`, because no response is expected. */
  #expireForwardedReads(ticks: number): void {
    for (const context of this.forwarded.expire(ticks)) this.refuse(context, 'no leader');
  }

  /** Records a message from the current leader, which postpones the next election (paper, 5.2). */
  recordLeaderContact(): void {
    this.heardTicks = this.nowTicks;
    this.setElectionTimer();
    this.#expireForwardedReads(this.nowTicks - this.settings.electionTicksMax);
  }

  /** Resets the election timer. The timeout is random, so split votes are rare (paper, 5.2). */
  setElectionTimer(): void {
    const { electionTicksMin, electionTicksMax } = this.settings;
    const timeoutTicks = this.#random.between(electionTicksMin, electionTicksMax);
    this.electionDeadlineTicks = this.nowTicks + timeoutTicks;
    this.trace?.({
      type: 'raft.timer',
      deadlineTicks: this.electionDeadlineTicks,
      timeoutTicks,
    });
  }

  // ---------------------------------------------------------------------------------- log

  /** Appends entries to the in-memory log. The next `take` returns a request to persist them. */
  append(entries: readonly Entry[]): void {
    this.log.append(entries);
    for (const entry of entries) this.#adopt(entry);
    this.trace?.({
      type: 'raft.append',
      firstIndex: entries[0]!.index,
      terms: entries.map((entry) => entry.term),
      kinds: entries.map((entry) => entry.kind),
    });
    if (entries.some(({ kind }) => kind === 'configuration')) this.onConfigurationChange();
  }

  /** Thesis, 4.1: a server uses the newest configuration in its log, committed or not. */
  #adopt({ kind, index, data }: Entry): void {
    if (kind === 'configuration') this.configurations.add(index, decodeConfiguration(data));
  }

  /** Updates the leader's progress tracking and the trace after a configuration change. */
  onConfigurationChange(): void {
    const { current, index } = this.configurations;
    this.leadership?.track(current, this.log.lastIndex, this.nowTicks);
    this.trace?.({ type: 'raft.configuration', index, configuration: viewOf(current) });
  }

  /** Removes the entries after `lastIndex`, which conflict with the leader's log (paper, 5.3). */
  truncate(lastIndex: LogIndex): void {
    assert(lastIndex >= this.commitIndex, 'a committed entry must not be truncated (paper, 5.4)');
    const removed = this.log.lastIndex - lastIndex;
    this.log.truncate(lastIndex);
    this.persistence.truncate(lastIndex);
    this.trace?.({ type: 'raft.truncate', lastIndex, removed });
    if (this.configurations.truncate(lastIndex)) this.onConfigurationChange();
  }

  /** Advances the commit index to `index`, which must be in the log. */
  commitTo(index: LogIndex): void {
    if (index <= this.commitIndex) return;
    assert(index <= this.log.lastIndex, 'the commit index must be within the log');
    this.commitIndex = index;
    this.trace?.({ type: 'raft.commit', index, term: this.log.termAt(index)! });
  }

  /**
   * Replaces the log with a snapshot (paper, 7). The state machine follows once that is durable.
   */
  replaceLog(meta: SnapshotMeta): void {
    this.snapshot = meta;
    this.log.restart(meta.index, meta.term);
    this.persistence.restart(meta);
    this.configurations.restart(meta.index, meta.configuration);
    this.restoring = { meta, sequence: this.persistence.nextSequence };
    this.commitTo(meta.index);
    this.onConfigurationChange();
  }

  /** Discards the in-memory entries up to and including `startIndex`. */
  compactLog(startIndex: LogIndex): void {
    this.log.compact(startIndex);
    this.trace?.({ type: 'raft.compact', firstIndex: startIndex + 1 });
  }
}

/** The `RaftInput` of the given type. */
export type InputOf<T extends RaftInput['type']> = Extract<RaftInput, { type: T }>;

// ------------------------------------------------------------------------- applying and compacting

// In every role, an entry passes through these stages:
//
//     committed and locally durable ─> applied ─> in a durable snapshot ─> compacted
//
// The state machine is never ahead of the log on its own disk, so a restarted server finds every
// entry that it has applied in either its log or its snapshot.

const NONE: readonly never[] = [];
/** The share of `keptBytesMax` for an unresponsive follower, which may never return. */
const UNRESPONSIVE_SHARE = 1 / 8;

/** Returns the snapshot to restore, once the log on disk records that it starts after it. */
export function takeRestore(core: Core): SnapshotMeta | undefined {
  const { restoring } = core;
  if (restoring === undefined || restoring.sequence > core.persistence.durableSequence)
    return undefined;
  core.restoring = undefined;
  core.handedIndex = restoring.meta.index;
  return restoring.meta;
}

/** Returns the entries to apply: committed (paper, figure 2, all servers) and locally durable. */
export function takeCommitted(core: Core): readonly Entry[] {
  const to = Math.min(core.commitIndex, core.persistence.persistedIndex);
  if (to <= core.handedIndex || core.restoring !== undefined) return NONE;
  const entries = core.log.slice(core.handedIndex + 1, to);
  core.handedIndex = to;
  return entries;
}

/** Discards log entries that a durable snapshot at `index` covers (paper, 7). */
export function onCompact(core: Core, index: LogIndex): void {
  assert(index <= core.handedIndex, 'a snapshot must not exceed the applied index');
  const term = core.log.termAt(index);
  if (index <= core.snapshot.index || term === undefined) return;
  core.snapshot = { index, term, configuration: core.configurations.at(index) };
  core.persistence.compact(core.snapshot);
  core.configurations.compact(index);
  const start = index - keptEntries(core, index);
  if (start > core.log.startIndex) core.compactLog(start);
}

/**
 * The number of entries up to `index` that a leader retains for lagging followers. Entries are
 * cheaper to send than a snapshot, and a follower that receives a snapshot continues from its end.
 */
function keptEntries(core: Core, index: LogIndex): number {
  const { keptEntriesMax, keptBytesMax, electionTicksMax } = core.settings;
  let kept = 0;
  for (const { sending, matchIndex, heardTicks } of core.leadership?.peers ?? NONE) {
    const needed = Math.min(index - (sending?.meta.index ?? matchIndex), keptEntriesMax);
    const isResponsive = core.nowTicks - heardTicks < electionTicksMax;
    const bytesMax = isResponsive ? keptBytesMax : keptBytesMax * UNRESPONSIVE_SHARE;
    kept = Math.max(kept, countWithin(core.log, index, needed, bytesMax));
  }
  return kept;
}

/** Counts the entries, backward from `last`, that fit within both limits. */
function countWithin(log: RaftLog, last: LogIndex, countMax: number, bytesMax: number): number {
  let count = 0;
  for (let bytes = 0; count < Math.min(countMax, last - log.startIndex); count++) {
    bytes += entryBytes(log.entryAt(last - count)!);
    if (bytes > bytesMax) break;
  }
  return count;
}

// --------------------------------------------------------------------------------- forwarded reads

/**
 * The reads that a follower has forwarded to the leader. Their numbers on the wire differ from boot
 * to boot, because a reply to a previous boot may still be in flight with an outdated index.
 */
class ForwardedReads {
  #waiting = new Map<number, { readonly context: number; readonly sinceTicks: number }>();
  #nextNumber: number;

  /** @param firstNumber chosen at random for each boot */
  constructor(firstNumber: number) {
    this.#nextNumber = firstNumber;
  }

  /** Registers a read and returns the number to send. */
  add(context: number, nowTicks: number): number {
    const number = this.#nextNumber++;
    this.#waiting.set(number, { context, sinceTicks: nowTicks });
    return number;
  }

  /** Removes a read and returns its context, or undefined if it is not pending. */
  take(number: number): number | undefined {
    const waiting = this.#waiting.get(number);
    this.#waiting.delete(number);
    return waiting?.context;
  }

  /** Removes the reads sent before `ticks` and returns their contexts, oldest first. */
  expire(ticks: number): number[] {
    const contexts: number[] = [];
    for (const [number, { context, sinceTicks }] of this.#waiting) {
      if (sinceTicks >= ticks) break;
      this.#waiting.delete(number);
      contexts.push(context);
    }
    return contexts;
  }
}
