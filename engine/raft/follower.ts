// Log replication on a follower: the receiver of AppendEntries (paper, 5.3 and figure 2).
//
//     leader    1 1 2 3 3 3        append: previous (3, term 2), entries 4 5 6
//     follower  1 1 2 2            (3, term 2) matches; 4 conflicts: truncate, then append
//
// 1. A follower truncates its log only at a conflicting entry, because a delayed append must not
//    remove entries that arrived after it was sent.
// 2. The commit index advances only as far as the append proves that the logs match.
// 3. A follower acknowledges only entries that are durable on its disk.

import type { NodeId } from '../env/program.ts';
import type { Core } from './core.ts';
import { divergedLogError } from './log-loss.ts';
import type { Append, AppendReply, Entry, LogIndex, Message } from './message.ts';

/**
 * Accepts `from` as the leader of this term. If it cannot be, drops the message and returns false.
 */
export function acceptLeader(core: Core, from: NodeId, message: Message): boolean {
  const isOther = core.role === 'follower' && core.leader !== 0 && core.leader !== from;
  if (core.role === 'leader' || isOther) {
    core.drop(from, message, 'there is another leader in this term'); // Paper, 5.2: at most one
    return false;
  }
  // Paper, 5.2: a candidate that hears from the leader of its term becomes a follower.
  if (core.leader !== from) core.becomeFollower(core.term, from, 'heard from leader');
  core.recordLeaderContact();
  return true;
}

/** Handles AppendEntries. */
export function onAppend(core: Core, from: NodeId, message: Append): void {
  if (!isWellFormed(message)) {
    core.drop(from, message, 'its entries have a gap');
    return;
  }
  if (!acceptLeader(core, from, message)) return;
  const start = core.log.startIndex;
  // Entries covered by the snapshot are committed, so they match the leader's log.
  const isCovered = message.previousIndex < start;
  if (!isCovered && !core.log.matches(message.previousIndex, message.previousTerm)) {
    reject(core, from, message);
    return;
  }
  const matched = Math.max(
    message.previousIndex + message.entries.length,
    Math.min(message.previousIndex, start),
  );
  reconcileLog(
    core,
    isCovered ? message.entries.filter(({ index }) => index > start) : message.entries,
  );
  // Paper, figure 2, AppendEntries, 5: the smaller of leaderCommit and the last new entry.
  core.commitTo(Math.min(message.commitIndex, matched));
  acknowledge(core, from, message, matched);
}

function isWellFormed({ previousIndex, previousTerm, term, entries }: Append): boolean {
  let index = previousIndex;
  let last = previousTerm;
  for (const entry of entries) {
    if (entry.index !== ++index || entry.term < last || entry.term > term) return false;
    last = entry.term;
  }
  return true;
}

/** Truncates conflicting entries and appends new ones (paper, figure 2, AppendEntries, 3 and 4). */
function reconcileLog(core: Core, entries: readonly Entry[]): void {
  const conflict = core.log.findConflict(entries);
  if (conflict === undefined) return;
  if (conflict.index <= core.commitIndex) throw divergedLogError(conflict.index);
  if (conflict.index <= core.log.lastIndex) core.truncate(conflict.index - 1);
  core.append(conflict === entries[0] ? entries : entries.slice(entries.indexOf(conflict)));
}

/** Acknowledges entries once they are durable, and a heartbeat with what is durable already. */
function acknowledge(core: Core, from: NodeId, message: Append, matched: LogIndex): void {
  const { persistence } = core;
  const isHeartbeat = message.entries.length === 0;
  const index = isHeartbeat ? Math.min(matched, persistence.persistedIndex) : matched;
  const reply: AppendReply = {
    type: 'append-reply',
    term: core.term,
    round: message.round,
    rejected: false,
    index,
    conflictTerm: 0,
    conflictIndex: 0,
  };
  core.send(from, reply, persistence.sequenceFor(index));
}

/**
 * Rejects an append (paper, figure 2, AppendEntries, 2), with a hint that lets the leader skip a
 * whole term (end of 5.3).
 */
function reject(core: Core, from: NodeId, message: Append): void {
  const { previousIndex, previousTerm, round } = message;
  const matched = core.log.lastAtOrBelow(previousIndex - 1, previousTerm);
  const conflictTerm = core.log.termAt(matched) ?? 0;
  const conflictIndex = matched + 1;
  core.trace?.({ type: 'raft.reject', previousIndex, previousTerm, conflictIndex, conflictTerm });
  core.send(from, {
    type: 'append-reply',
    term: core.term,
    round,
    rejected: true,
    index: previousIndex,
    conflictTerm,
    conflictIndex,
  });
}

/**
 * Rejects a request from an old term with the current term (paper, 5.1), which makes its sender
 * step down. Without this, a server that raised its term while partitioned could never rejoin,
 * because servers that have a leader ignore its vote requests.
 */
export function rejectOldTerm(core: Core, from: NodeId, previousIndex: LogIndex): void {
  core.send(from, {
    type: 'append-reply',
    term: core.term,
    round: 0,
    rejected: true,
    index: previousIndex,
    conflictTerm: 0,
    conflictIndex: 0,
  });
}
