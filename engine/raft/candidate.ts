// Leader election: requesting, granting and counting votes (paper, 5.2 and 5.4.1).
//
//     timeout ─> pre-candidate ─ a majority would vote ─> candidate ─ majority ─> leader
//                no new term yet                          term + 1, votes for itself
//
// 1. A server grants one vote per term, first come, first served, and persists it before replying.
// 2. A server votes only for a candidate whose log is at least as up to date as its own (paper,
//    5.4.1), so a leader has every committed entry.
// 3. A server that has heard from a leader recently does not vote (thesis, 4.2.3), so a partitioned
//    or removed server cannot disrupt the cluster. A leadership transfer is exempt (thesis, 3.10).
// 4. Every server responds to vote requests, even a learner or a server outside its own
//    configuration, because the entry that made it a voter may not have reached it (thesis, 4.1).

import type { NodeId } from '../env/program.ts';
import type { RoleReason, VoteReason } from '../trace/events-raft.ts';
import { isVoter, majority, membersOf, voteResult } from './configuration.ts';
import type { Core } from './core.ts';
import { becomeLeader } from './leader.ts';
import type { PreVote, PreVoteReply, Vote, VoteReply } from './message.ts';

/** Starts an election or a pre-vote when the election timer fires (paper, 5.2). */
export function onElectionTimeout(core: Core): void {
  if (!mayCampaign(core)) {
    core.setElectionTimer();
    return;
  }
  if (core.settings.preVote) startPreVote(core);
  else campaign(core, 'election timeout');
}

/** Starts an election at the leader's request, without a pre-vote (thesis, 3.10). */
export function onTimeoutNow(core: Core): void {
  if (core.role === 'follower' && mayCampaign(core)) campaign(core, 'transfer');
}

/**
 * Only voters campaign, including one whose removal may be uncommitted (thesis, 4.2.2). That server
 * may have the longest log, so that the others need its vote but cannot get it. It does not count
 * its own vote.
 */
function mayCampaign(core: Core): boolean {
  const { configurations, commitIndex, restoring } = core;
  return configurations.hasVoterSince(commitIndex, core.id) && restoring === undefined;
}

/** Polls the voters, so that the term increases only if a majority would vote (thesis, 9.6). */
function startPreVote(core: Core): void {
  core.setRole('pre-candidate', 0, 'election timeout');
  core.setElectionTimer();
  const { lastIndex, lastTerm } = core.log;
  const message: PreVote = { type: 'pre-vote', term: core.term + 1, lastIndex, lastTerm };
  for (const id of otherVoters(core)) core.send(id, message);
  countVote(core, core.id, { granted: true, pre: true });
}

/** Increments the term, votes for this server and requests the other votes (paper, 5.2). */
function campaign(core: Core, reason: RoleReason): void {
  core.setTerm(core.term + 1, core.id);
  core.setRole('candidate', 0, reason);
  core.setElectionTimer();
  const { lastIndex, lastTerm } = core.log;
  const transfer = reason === 'transfer';
  const message: Vote = { type: 'vote', term: core.term, lastIndex, lastTerm, transfer };
  for (const id of otherVoters(core)) core.send(id, message);
}

function otherVoters(core: Core): NodeId[] {
  const { current } = core.configurations;
  return membersOf(current).filter((id) => id !== core.id && isVoter(current, id));
}

/** Counts a candidate's own vote once it is durable, like any other vote. */
export function countOwnVote(core: Core): void {
  const { hardStateSequence, durableSequence } = core.persistence;
  if (core.role !== 'candidate' || core.ballot.has(core.id)) return;
  if (hardStateSequence <= durableSequence) countVote(core, core.id, { granted: true, pre: false });
}

export function onVoteReply(core: Core, from: NodeId, message: VoteReply | PreVoteReply): void {
  const isPre = message.type === 'pre-vote-reply';
  if (core.role !== (isPre ? 'pre-candidate' : 'candidate')) {
    core.drop(from, message, 'no election is under way');
    return;
  }
  if (isPre && message.granted && message.term !== core.term + 1) {
    core.drop(from, message, 'it answers another election');
    return;
  }
  countVote(core, from, { granted: message.granted, pre: isPre });
}

/** One server's answer to a vote request or, if `pre` is set, to a pre-vote request. */
interface CastVote {
  readonly granted: boolean;
  readonly pre: boolean;
}

function countVote(core: Core, from: NodeId, vote: CastVote): void {
  const { granted, pre } = vote;
  if (core.ballot.has(from)) return; // a duplicate reply
  core.ballot.set(from, granted);
  traceTally(core, from, vote);
  const result = voteResult(core.configurations.current, core.ballot);
  if (result === 'won' && pre) campaign(core, 'majority');
  else if (result === 'won')
    becomeLeader(core); // Paper, 5.2: a majority of votes in the same term
  else if (result === 'lost' && pre) core.becomeFollower(core.term, 0, 'pre-vote refused');
  // A candidate that has lost waits for the winner or for its election timeout (paper, 5.2).
}

function traceTally(core: Core, from: NodeId, { granted, pre }: CastVote): void {
  const { voters } = core.configurations.current;
  core.trace?.({
    type: 'raft.tally',
    from,
    granted,
    pre,
    votes: voters.filter((id) => core.ballot.get(id) === true).length,
    needed: majority(voters.length),
  });
}

/** Handles RequestVote and PreVote. */
export function onVoteRequest(core: Core, from: NodeId, message: Vote | PreVote): void {
  const pre = message.type === 'pre-vote';
  const hasLeader = hasActiveLeader(core, message);
  if (message.term > core.term && !pre && !hasLeader)
    core.becomeFollower(message.term, 0, 'higher term');
  const reason = hasLeader ? 'heard from leader' : decideVote(core, from, message);
  const granted = reason === 'granted';
  core.trace?.({ type: 'raft.vote', candidate: from, term: message.term, granted, pre, reason });
  if (pre) {
    replyPreVote(core, from, message, granted);
    return;
  }
  if (granted) grant(core, from);
  // A voter that still has a leader does not adopt the candidate's term, so it cannot reply in it.
  if (message.term <= core.term) core.send(from, { type: 'vote-reply', term: core.term, granted });
}

function replyPreVote(core: Core, from: NodeId, message: PreVote, granted: boolean): void {
  const term = granted ? message.term : core.term;
  core.send(from, { type: 'pre-vote-reply', term, granted });
}

/** Records the vote. `send` holds the reply until the vote is durable (paper, figure 2). */
function grant(core: Core, candidate: NodeId): void {
  if (core.vote === 0) core.setTerm(core.term, candidate);
  core.setElectionTimer(); // Paper, figure 2, followers: granting a vote resets the timer
}

/**
 * Reports whether to ignore a candidate because this server is "within the minimum election timeout
 * of hearing from a current leader" (thesis, 4.2.3; also 9.6).
 */
function hasActiveLeader(core: Core, message: Vote | PreVote): boolean {
  if (message.term < core.term) return false;
  const { checkQuorum, leaseReads, electionTicksMin } = core.settings;
  if (message.type === 'vote' && (message.transfer || !checkQuorum)) return false;
  if (core.role === 'leader') return true;
  // A lease that this server supported before it restarted may still be valid.
  if (leaseReads && core.nowTicks - core.bootTicks < electionTicksMin) return true;
  return core.leader !== 0 && core.nowTicks - core.heardTicks < electionTicksMin;
}

/** Decides whether this server votes for `from` (paper, figure 2, RequestVote). */
function decideVote(core: Core, from: NodeId, message: Vote | PreVote): VoteReason {
  if (message.term < core.term) return 'old term';

  // One vote per term (paper, 5.2). The same candidate may ask again.
  const isFree = message.term > core.term || (core.vote === 0 && core.leader === 0);
  if (!isFree && core.vote !== from) return 'voted already';

  // The candidate's log must be at least as up to date (paper, 5.4.1).
  if (!core.log.isUpToDate(message.lastIndex, message.lastTerm)) return 'log is behind';
  return 'granted';
}
