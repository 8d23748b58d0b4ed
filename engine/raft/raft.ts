// The Raft core: one server of a cluster, as a state machine without disk, network or clock. It
// corresponds to `RawNode` in etcd's raft package.
//
//     const raft = new Raft(options, recovered, random, { snapshots, trace });
//     raft.step(nowTicks, { type: 'wake' });     the first step starts the timers
//     raft.take()                                the work for the caller; see effects.ts
//
// The rules of the protocol:
//
//     raft.ts           term checks and message dispatch        paper, 5.1
//     candidate.ts      elections                               paper, 5.2 and 5.4.1
//     leader.ts         proposals, heartbeats, commitment       paper, 5.3 and 5.4.2; thesis, 6.2
//     replicate.ts      sending entries and snapshots           paper, 5.3 and 7; thesis, 10.2.2
//     follower.ts       receiving entries and snapshots         paper, 5.3 and 7
//     membership.ts     membership changes, leader transfer     paper, 6; thesis, 3.10 and 4
//     read-index.ts     linearizable reads                      thesis, 6.4
//
// The state on which they operate:
//
//     core.ts           all servers; applying and compacting    paper, figure 2, 5.3 and 7
//     leader-state.ts   follower progress, pending reads        paper, figure 2
//     log.ts            the log and its durability              paper, figure 2 and 5.3
//     configuration.ts  voters, learners and quorums            paper, 6
//
// Comments cite sections of the Raft paper and of Ongaro's thesis; message.ts has the references.
//
// Failures are handled in three ways. An invalid option or configuration throws a FerrisError. A
// stale or invalid message is dropped, with a `raft.drop` event. A violated precondition, such as a
// gap in the recovered log, fails an assertion, and the loss of acknowledged entries throws
// FERRIS_CORRUPTION. In those two cases the caller must stop the server, because continuing could
// lose committed entries.

import { assert } from '../base/assert.ts';
import type { Random } from '../base/random.ts';
import type { NodeId } from '../env/program.ts';
import type { WorldTrace } from '../trace/events.ts';
import type { RaftRole } from '../trace/events-raft.ts';
import {
  countOwnVote,
  onElectionTimeout,
  onTimeoutNow,
  onVoteReply,
  onVoteRequest,
} from './candidate.ts';
import { Core, onCompact, takeCommitted, takeRestore } from './core.ts';
import {
  type RaftEffects,
  type RaftInput,
  type RaftOptions,
  type RecoveredRaft,
  type SnapshotSource,
  settingsOf,
} from './effects.ts';
import {
  onAppend,
  onLogLoss,
  onSnapshot,
  onSnapshotReceived,
  onSnapshotRefused,
  rejectOldTerm,
} from './follower.ts';
import {
  flush,
  onAppendReply,
  onForwarded,
  onHeartbeat,
  onOwnPersisted,
  onPropose,
  onSnapshotReply,
} from './leader.ts';
import type { Progress } from './leader-state.ts';
import type { RaftLog } from './log.ts';
import { configure, transfer } from './membership.ts';
import type { Configuration, LogIndex, Message, SnapshotMeta, Term } from './message.ts';
import { onRead, onReadIndex, onReadIndexReply } from './read-index.ts';

/** A read-only view of a server's state. */
export interface RaftStatus {
  readonly id: NodeId;
  readonly term: Term;
  readonly vote: NodeId;
  readonly role: RaftRole;
  /** 0 if unknown. */
  readonly leader: NodeId;
  readonly commitIndex: LogIndex;
  /** The last index handed to the caller to apply. */
  readonly handedIndex: LogIndex;
  readonly persistedIndex: LogIndex;
  readonly configuration: Configuration;
  /** The index of the current configuration's entry. */
  readonly configurationIndex: LogIndex;
  readonly snapshot: SnapshotMeta;
  readonly log: Pick<RaftLog, 'startIndex' | 'lastIndex' | 'lastTerm' | 'termAt' | 'entryAt'>;
  /** The progress of the other members. Empty unless this server is the leader. */
  readonly peers: readonly Readonly<
    Pick<Progress, 'id' | 'state' | 'matchIndex' | 'nextIndex' | 'heardTicks' | 'round'>
  >[];
}

const NONE: readonly never[] = [];

export class Raft {
  readonly #core: Core;
  #isStarted = false;

  /** @throws FERRIS_INVALID_ARGUMENT if an option is invalid */
  constructor(
    options: RaftOptions,
    recovered: RecoveredRaft,
    random: Random,
    world: { readonly snapshots: SnapshotSource; readonly trace?: WorldTrace | undefined },
  ) {
    this.#core = new Core(settingsOf(options), recovered, random, world.snapshots, world.trace);
  }

  /**
   * Processes one input. The next `take` returns its effects.
   * @param nowTicks the server's monotonic clock
   * @throws FERRIS_INVALID_ARGUMENT for an invalid `configure` or `transfer`; FERRIS_CORRUPTION if
   *   acknowledged entries have been lost, in which case the server must stop
   */
  step(nowTicks: number, input: RaftInput): void {
    const core = this.#core;
    assert(!this.#isStarted || nowTicks >= core.nowTicks, 'the clock must not move backward');
    core.nowTicks = nowTicks;
    if (!this.#isStarted) this.#start();
    switch (input.type) {
      case 'wake':
        onWake(core);
        return;
      case 'message':
        onMessage(core, input.from, input.message);
        return;
      case 'progress':
        core.leadership?.progressOf(input.node)?.recordTransfer();
        return;
      case 'persisted':
        onPersisted(core, input.sequence);
        return;
      case 'propose':
        onPropose(core, input);
        return;
      case 'read':
        onRead(core, input.context);
        return;
      case 'transfer':
        transfer(core, input.to);
        return;
      case 'configure':
        configure(core, input);
        return;
      case 'compact':
        onCompact(core, input.index);
        return;
      case 'snapshot-received':
        onSnapshotReceived(core, input.meta);
        return;
      case 'snapshot-refused':
        onSnapshotRefused(core, input.meta);
        return;
    }
  }

  /** Paper, 5.2: servers start up as followers. */
  #start(): void {
    this.#isStarted = true;
    this.#core.bootTicks = this.#core.nowTicks;
    this.#core.setRole('follower', 0, 'start');
    this.#core.setElectionTimer();
  }

  /** Returns the effects accumulated since the last call. See effects.ts for their order. */
  take(): RaftEffects {
    const core = this.#core;
    if (core.leadership !== undefined) flush(core, core.leadership);
    const persist = core.persistence.request(core.term, core.vote, core.log);
    const restore = takeRestore(core);
    const effects: RaftEffects = {
      persist: persist === undefined ? NONE : [persist],
      send: core.ready,
      receive: core.received,
      restore,
      apply: takeCommitted(core),
      answers: core.answers,
      wakeAtTicks: this.#isStarted ? wakeAt(core) : 0,
    };
    if (core.ready.length > 0) core.ready = [];
    if (core.received.length > 0) core.received = [];
    if (core.answers.length > 0) core.answers = [];
    return effects;
  }

  /** Changes the option `tellsCommits`. */
  tellCommits(tellsCommits: boolean): void {
    const { settings } = this.#core;
    if (settings.tellsCommits !== tellsCommits) this.#core.settings = { ...settings, tellsCommits };
  }

  /** Changes the options `preVote` and `checkQuorum`. @throws FERRIS_INVALID_ARGUMENT */
  setElectionOptions(options: Pick<RaftOptions, 'preVote' | 'checkQuorum'>): void {
    this.#core.settings = settingsOf({ ...this.#core.settings, ...options });
  }

  get role(): RaftRole {
    return this.#core.role;
  }

  /** 0 if unknown. */
  get leader(): NodeId {
    return this.#core.leader;
  }

  get term(): Term {
    return this.#core.term;
  }

  status(): RaftStatus {
    const core = this.#core;
    return {
      id: core.id,
      term: core.term,
      vote: core.vote,
      role: core.role,
      leader: core.leader,
      commitIndex: core.commitIndex,
      handedIndex: core.handedIndex,
      persistedIndex: core.persistence.persistedIndex,
      configuration: core.configurations.current,
      configurationIndex: core.configurations.index,
      snapshot: core.snapshot,
      log: core.log,
      peers: core.leadership?.peers ?? NONE,
    };
  }
}

function wakeAt(core: Core): number {
  return core.leadership?.heartbeatTicks ?? core.electionDeadlineTicks;
}

function onWake(core: Core): void {
  if (core.nowTicks < wakeAt(core)) return;
  if (core.leadership !== undefined) onHeartbeat(core, core.leadership);
  else onElectionTimeout(core);
}

/** Handles a completed sync, and releases the messages that waited for it (paper, figure 2). */
function onPersisted(core: Core, sequence: number): void {
  if (sequence <= core.persistence.durableSequence) return;
  core.persistence.complete(sequence);
  const { persistedIndex: lastIndex, hardState } = core.persistence;
  core.trace?.({ type: 'raft.persisted', term: hardState.term, vote: hardState.vote, lastIndex });
  core.held.release(sequence, core.ready);
  countOwnVote(core);
  if (core.leadership !== undefined) onOwnPersisted(core, core.leadership);
}

/**
 * Checks the term of a message and dispatches it to its handler (paper, figure 2, all servers).
 *
 * 1. Terms are compared first (paper, 5.1). A newer term makes the receiver a follower. An append
 *    or snapshot from an older term is rejected with the current term.
 * 2. Vote requests are the exception, because they can be rejected without adopting their term.
 * 3. Stale and invalid messages are dropped, with a `raft.drop` event.
 */
function onMessage(core: Core, from: NodeId, message: Message): void {
  if (from === core.id) {
    core.drop(from, message, 'it comes from this server itself');
    return;
  }
  if (message.type === 'vote' || message.type === 'pre-vote') {
    onVoteRequest(core, from, message);
    return;
  }
  // A granted pre-vote carries the requested term, which has not started yet (thesis, 9.6).
  const isOfNextTerm = message.type === 'pre-vote-reply' && message.granted;
  if (message.term < core.term) {
    onOldTerm(core, from, message);
    return;
  }
  if (message.term > core.term && !isOfNextTerm) {
    const isLeader = message.type === 'append' || message.type === 'snapshot';
    core.becomeFollower(message.term, isLeader ? from : 0, 'higher term');
    if (isReply(message)) return; // this server has sent no request in the new term
  }
  dispatch(core, from, message);
}

function isReply({ type }: Message): boolean {
  return (
    type === 'append-reply' ||
    type === 'vote-reply' ||
    type === 'pre-vote-reply' ||
    type === 'snapshot-reply'
  );
}

/** Rejects an append or snapshot from an old term, and ignores anything else (paper, 5.1). */
function onOldTerm(core: Core, from: NodeId, message: Message): void {
  core.drop(from, message, 'it is of an old term');
  if (message.type === 'append') rejectOldTerm(core, from, message.previousIndex);
  if (message.type === 'snapshot') rejectOldTerm(core, from, message.meta.index);
}

function dispatch(
  core: Core,
  from: NodeId,
  message: Exclude<Message, { type: 'vote' | 'pre-vote' }>,
): void {
  switch (message.type) {
    case 'append':
      onAppend(core, from, message);
      return;
    case 'append-reply':
      onAppendReply(core, from, message);
      return;
    case 'vote-reply':
    case 'pre-vote-reply':
      onVoteReply(core, from, message);
      return;
    case 'snapshot':
      onSnapshot(core, from, message);
      return;
    case 'snapshot-reply':
      onSnapshotReply(core, from, message);
      return;
    case 'amnesia':
      onLogLoss(core, from, message);
      return;
    case 'timeout-now':
      onTimeoutNow(core);
      return;
    case 'propose':
      onForwarded(core, from, message);
      return;
    case 'read-index':
      onReadIndex(core, from, message);
      return;
    case 'read-index-reply':
      onReadIndexReply(core, from, message);
      return;
  }
}
