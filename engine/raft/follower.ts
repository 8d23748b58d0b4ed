// The follower's rules, which make its log match the leader's. It normally receives AppendEntries
// (paper, 5.3 and figure 2). It installs a snapshot if the leader has compacted the entries that it
// needs, and it stops if it has lost entries that it acknowledged.
//
//     leader    1 1 2 3 3 3        append: previous (3, term 2), entries 4 5 6
//     follower  1 1 2 2            (3, term 2) matches; 4 conflicts: truncate, then append
//
// 1. A follower truncates its log only at a conflicting entry, because a delayed append must not
//    remove entries that arrived after it was sent.
// 2. The commit index advances only as far as the append proves that the logs match.
// 3. A follower acknowledges only entries that are durable on its disk.

import { FerrisError } from '../base/errors.ts';
import type { NodeId } from '../env/program.ts';
import type { Core, IncomingSnapshot } from './core.ts';
import type {
  Append,
  AppendReply,
  Entry,
  LogIndex,
  LogLoss,
  Message,
  Snapshot,
  SnapshotMeta,
} from './message.ts';

/**
 * Accepts `from` as the leader of this term. If it cannot be, drops the message and returns false.
 */
function acceptLeader(core: Core, from: NodeId, message: Message): boolean {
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
    rejectAppend(core, from, message);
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
function rejectAppend(core: Core, from: NodeId, message: Append): void {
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

// --------------------------------------------------------------------------------------- snapshots

// The receiver of InstallSnapshot (paper, 7 and figure 13).
//
//     chunk 0 ─> chunk 1 ─> ... last ─> complete and durable ─> the log starts after it
//       └── each reply carries the next expected offset, so a lost chunk is resent
//
// 1. A transfer belongs to one leader, because another leader's snapshot may have different bytes.
// 2. If the log contains the snapshot's last entry, the snapshot only advances the commit index,
//    and later entries are retained (paper, 7). Otherwise it replaces the whole log.
// 3. The state machine is replaced only after the log on disk records the snapshot.

/** Handles one chunk of InstallSnapshot. */
export function onSnapshot(core: Core, from: NodeId, message: Snapshot): void {
  if (!acceptLeader(core, from, message)) return;
  const { meta, offsetBytes, totalBytes, bytes } = message;
  // This server has already committed everything in the snapshot.
  if (meta.index <= core.commitIndex) {
    replyToSnapshot(core, from, message.round, meta.index, totalBytes, 'installed');
    return;
  }
  const incoming = incomingOf(core, from, message);
  incoming.round = message.round;
  if (offsetBytes === incoming.offsetBytes && (bytes.length > 0 || totalBytes === 0)) {
    core.received.push({ meta, offsetBytes, totalBytes, bytes });
    incoming.offsetBytes += bytes.length;
  }
  replyToSnapshot(core, from, message.round, meta.index, incoming.offsetBytes, 'incomplete');
}

/** Returns the transfer that the chunk belongs to, starting a new one if necessary. */
function incomingOf(core: Core, from: NodeId, message: Snapshot): IncomingSnapshot {
  const { term, round, meta, totalBytes } = message;
  const current = core.incoming;
  if (current?.term === term && isSameSnapshot(current.meta, meta)) return current;
  core.incoming = { meta, term, from, round, totalBytes, offsetBytes: 0 };
  return core.incoming;
}

function isSameSnapshot(a: SnapshotMeta, b: SnapshotMeta): boolean {
  return a.index === b.index && a.term === b.term;
}

function replyToSnapshot(
  core: Core,
  to: NodeId,
  round: number,
  index: LogIndex,
  offsetBytes: number,
  status: 'installed' | 'incomplete',
): void {
  const { term } = core;
  const installed = status === 'installed';
  const sequence = installed ? core.persistence.sequenceFor(index) : 0;
  core.send(to, { type: 'snapshot-reply', term, round, index, offsetBytes, installed }, sequence);
}

/** Installs a complete, durable snapshot, unless its transfer has been superseded. */
export function onSnapshotReceived(core: Core, meta: SnapshotMeta): void {
  const { incoming } = core;
  if (incoming === undefined || !isSameSnapshot(incoming.meta, meta)) return;
  core.incoming = undefined;
  if (meta.index > core.commitIndex) install(core, meta);
  // Reply only if the sender is still the leader.
  if (core.leader === incoming.from && core.term === incoming.term)
    replyToSnapshot(
      core,
      incoming.from,
      incoming.round,
      meta.index,
      incoming.totalBytes,
      'installed',
    );
}

function install(core: Core, meta: SnapshotMeta): void {
  const { index, term } = meta;
  core.trace?.({ type: 'raft.snapshot.install', index, term });
  // Paper, figure 13, 6: the log has the snapshot's last entry, so later entries are retained.
  if (core.log.matches(index, term)) {
    core.commitTo(index);
    return;
  }
  core.replaceLog(meta); // Paper, figure 13, 7 and 8
}

/** Asks the leader to resend an unusable snapshot from the start. */
export function onSnapshotRefused(core: Core, meta: SnapshotMeta): void {
  const { incoming } = core;
  if (incoming === undefined || !isSameSnapshot(incoming.meta, meta)) return;
  core.incoming = undefined;
  if (core.leader === incoming.from && core.term === incoming.term)
    replyToSnapshot(core, incoming.from, incoming.round, meta.index, 0, 'incomplete');
}

// ---------------------------------------------------------------------------------------- log loss

// The leader notifies a follower that has lost acknowledged entries (`detectLogLoss` in leader.ts).
//
//     follower   acknowledges 9 ──> crashes; its disk had falsely reported 9 as durable
//     leader     round 12: append after 9     <── rejected, too recently to be a delayed reply
//                'amnesia': you had 9 ──>     the follower stops
//
// Raft's guarantees depend on stable storage (paper, figure 2: persistent state). The lost entries
// may have been committed on the strength of this replica, and a disk that lost entries may also
// have lost a vote. The leader therefore does not refill the log. Instead the follower stops with
// an error. A server restarted under its old ID with an outdated or empty disk is detected in the
// same way.
//
// Only the leader that received the acknowledgment can detect the loss. A later leader treats the
// server as an ordinary lagging follower, so a deployed server keeps the verdict on its disk
// (replication/log-watermark.ts).

/**
 * The remedy for a server that has lost its state. If it rejoined under its old ID with an empty
 * disk, it could vote twice in one term and so allow two leaders.
 */
export const REPLACE_SERVER_ADVICE =
  'remove this server from the cluster and add a new one with an empty disk and a new node ID';

/** @throws FERRIS_CORRUPTION if the entry is indeed missing; the server must then stop */
export function onLogLoss(core: Core, from: NodeId, message: LogLoss): void {
  const { index, entryTerm } = message;
  if (index < core.log.startIndex || core.log.matches(index, entryTerm)) {
    core.drop(from, message, 'its entry is here');
    return;
  }
  throw new FerrisError(
    'FERRIS_CORRUPTION',
    `log loss detected: this server acknowledged entry ${index} of term ${entryTerm} to server ${from}, but the entry is missing from its log, which ends at ${core.log.lastIndex}; the disk may also have lost a vote; ${REPLACE_SERVER_ADVICE}`,
  );
}

/** A leader can contradict a committed entry only if several servers have lost theirs (paper, 5.4). */
function divergedLogError(index: LogIndex): FerrisError {
  const message = `the leader's log contradicts the committed entry ${index}, so some servers were restored from older copies and the cluster has two histories; stop all servers, and recover the data from the directories that you trust`;
  return new FerrisError('FERRIS_CORRUPTION', message);
}
