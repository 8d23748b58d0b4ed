// Projects a server's Raft events into its NodeView.

import type { RaftEvent } from '../../../kit/engine.ts';
import { append, cutOff, type EntryKind, entryAt, persist, rebase, recovered } from './log.ts';
import type { NodeView, PeerView } from './node.ts';

type Of<T extends RaftEvent['type']> = Extract<RaftEvent, { type: T }>;

/** @param kindOf looks up an entry's kind on other servers, for a log recovered from disk */
export function projectRaft(
  node: NodeView,
  event: RaftEvent,
  nowTicks: number,
  kindOf: (index: number, term: number) => EntryKind,
): NodeView {
  const { log } = node;
  switch (event.type) {
    case 'raft.start':
      return started(node, event, kindOf);
    case 'raft.role':
      return roleTaken(node, event);
    case 'raft.timer':
      return { ...node, timer: timerOf(node, event, nowTicks) };
    case 'raft.vote':
      return { ...voted(node, event), verdict: { ...event, atTicks: nowTicks } };
    case 'raft.reject':
      return { ...node, verdict: { ...event, atTicks: nowTicks } };
    case 'raft.tally':
      return { ...node, votes: event.votes, votesNeeded: event.needed };
    case 'raft.append':
      return {
        ...node,
        verdict: undefined,
        log: append(log, event.firstIndex, event.terms, event.kinds),
      };
    case 'raft.truncate': {
      const entries = log.entries.filter(({ index }) => index > event.lastIndex);
      const discarded = { entries, atTicks: nowTicks };
      return { ...node, log: cutOff(log, event.lastIndex), discarded };
    }
    case 'raft.persisted': {
      const { term, vote, lastIndex } = event;
      const votePersisted = term === node.term && vote === node.vote;
      const saved = node.diskLies ? node.saved : { term, vote, lastIndex };
      return { ...node, log: persist(log, lastIndex), votePersisted, saved };
    }
    case 'raft.progress':
      return { ...node, peers: withPeer(node.peers, event) };
    case 'raft.commit':
      return { ...node, log: { ...log, commitIndex: Math.max(log.commitIndex, event.index) } };
    case 'raft.configuration':
      return { ...node, configuration: event.configuration };
    case 'raft.compact':
      return { ...node, log: rebase(log, event.firstIndex - 1) };
    case 'raft.snapshot.install':
      return { ...node, log: installed(node, event) };
    default:
      return node;
  }
}

function started(
  node: NodeView,
  event: Of<'raft.start'>,
  kindOf: (index: number, term: number) => EntryKind,
): NodeView {
  const { term, vote, firstIndex, terms, appliedIndex, configuration } = event;
  const log = recovered(firstIndex, terms, appliedIndex, kindOf);
  return {
    ...node,
    role: 'follower',
    term,
    vote,
    votePersisted: true,
    saved: { term, vote, lastIndex: firstIndex + terms.length - 1 },
    leader: 0,
    log,
    configuration,
  };
}

function roleTaken(node: NodeView, { role, term, leader }: Of<'raft.role'>): NodeView {
  const isNewTerm = term !== node.term;
  const ownVote = role === 'candidate' ? node.id : isNewTerm ? 0 : node.vote;
  const isCampaign = role === 'candidate' || role === 'pre-candidate';
  return {
    ...node,
    role,
    term,
    leader,
    vote: ownVote,
    votePersisted: node.votePersisted && !isNewTerm && ownVote === node.vote,
    votes: isCampaign ? 1 : 0,
    peers: role === 'leader' ? node.peers : [],
    timer: role === 'leader' ? undefined : node.timer,
  };
}

/**
 * Converts a timeout to simulation time. The timeout is relative, so only the clock rate matters.
 */
function timerOf(node: NodeView, { timeoutTicks }: Of<'raft.timer'>, nowTicks: number) {
  const lastsTicks = Math.round((timeoutTicks * 1_000_000) / (1_000_000 + node.ratePpm));
  return { setAtTicks: nowTicks, endsAtTicks: nowTicks + lastsTicks };
}

function voted(node: NodeView, { candidate, term, granted, pre }: Of<'raft.vote'>): NodeView {
  if (!granted || pre) return node;
  return { ...node, term: Math.max(node.term, term), vote: candidate, votePersisted: false };
}

function withPeer(peers: readonly PeerView[], event: Of<'raft.progress'>): PeerView[] {
  const { peer, state, matchIndex, nextIndex } = event;
  const others = peers.filter((one) => one.peer !== peer);
  return [...others, { peer, state, matchIndex, nextIndex }].sort((a, b) => a.peer - b.peer);
}

/** A leader advances a follower's next index as it sends entries, which no Raft event reports. */
export function withSent(leader: NodeView, to: number, lastIndex: number): NodeView {
  const peers = leader.peers.map((one) =>
    one.peer === to && one.state === 'replicate' ? { ...one, nextIndex: lastIndex + 1 } : one,
  );
  return { ...leader, peers };
}

/** Installs a snapshot, keeping any entries that follow on from it (Raft paper, section 7). */
function installed(node: NodeView, { index, term }: Of<'raft.snapshot.install'>) {
  const agrees = entryAt(node.log, index)?.term === term;
  return rebase(agrees ? node.log : { ...node.log, entries: [] }, index);
}
