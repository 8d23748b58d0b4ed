// Linearizable reads without a log entry, using ReadIndex (thesis, 6.4) or a lease (6.4.1).
//
//     leader   read ─> queue ──── round 7 starts: index = commit index ──┐
//                                   append, append, append               │
//                                   <─ replies ─ a quorum has seen 7 ────┘ readable at index
//
// 1. The read index is the commit index at the start of the round, which is never before the read
//    arrived. The leader must first commit an entry of its own term, because until then it does not
//    know which entries are committed.
// 2. The round starts after the read arrived. An acknowledgment from a quorum proves that no other
//    leader can have committed anything before the round started.
// 3. One round confirms all reads queued so far. Reads that arrive during it wait for the next.
// 4. A lease replaces the round if the last confirmed round is recent enough. Followers vote for no
//    other server until the lease expires, as measured by their own clocks (thesis, 6.4.1).

import type { NodeId } from '../env/program.ts';
import type { Core } from './core.ts';
import { type Leadership, type Read, roundOf } from './leader-state.ts';
import type { LogIndex, ReadIndex, ReadIndexReply } from './message.ts';
import { sendHeartbeat } from './replicate.ts';

/** Handles a read from the local caller. */
export function onRead(core: Core, context: number): void {
  if (core.leadership !== undefined) {
    serve(core, core.leadership, { from: 0, context });
    return;
  }
  if (core.leader === 0) {
    core.refuse(context, 'no leader');
    return;
  }
  const number = core.forwarded.add(context, core.nowTicks);
  core.send(core.leader, { type: 'read-index', term: core.term, context: number });
}

/** Handles a read that a follower has forwarded. */
export function onReadIndex(core: Core, from: NodeId, message: ReadIndex): void {
  const { context } = message;
  if (core.leadership !== undefined) {
    serve(core, core.leadership, { from, context });
    return;
  }
  core.send(from, { type: 'read-index-reply', term: core.term, context, index: 0 });
}

export function onReadIndexReply(core: Core, from: NodeId, message: ReadIndexReply): void {
  const context = core.forwarded.take(message.context);
  if (context === undefined) {
    core.drop(from, message, 'nobody waits for that read');
    return;
  }
  if (message.index === 0) {
    core.refuse(context, 'no leader');
    return;
  }
  answer(core, { from: 0, context }, message.index, false);
}

function serve(core: Core, leadership: Leadership, read: Read): void {
  if (hasLease(core, leadership)) answer(core, read, core.commitIndex, true);
  else leadership.reads.add(read);
}

/** A new leader knows the commit index only after committing in its term (thesis, 6.4, step 1). */
function hasCommitted(core: Core, leadership: Leadership): boolean {
  return core.commitIndex >= leadership.firstIndex;
}

/** Leases (thesis, 6.4.1) are off by default, because they assume bounded clock drift. */
function hasLease(core: Core, leadership: Leadership): boolean {
  const { leaseReads, leaseTicks } = core.settings;
  if (!leaseReads || leadership.leaseForfeited || !hasCommitted(core, leadership)) return false;
  return core.nowTicks < leadership.reads.leaseStartTicks + leaseTicks;
}

/** Starts a heartbeat round for the queued reads, unless an earlier batch is in flight. */
export function startReadRound(core: Core, leadership: Leadership): void {
  if (!leadership.reads.wantsRound || !hasCommitted(core, leadership)) return;
  beginRound(core, leadership);
  for (const peer of leadership.peers) sendHeartbeat(core, leadership, peer);
}

/** Increments the round that subsequent messages carry (thesis, 6.4, steps 2 and 3). */
export function beginRound(core: Core, leadership: Leadership): void {
  const index = hasCommitted(core, leadership) ? core.commitIndex : undefined;
  leadership.round++;
  leadership.reads.begin(leadership.round, index, core.nowTicks);
  if (leadership.self !== undefined) leadership.self.round = leadership.round;
  confirmRounds(core, leadership); // a single voter is its own quorum
}

/** Releases the reads of all rounds that a quorum has acknowledged (thesis, 6.4, step 3). */
export function confirmRounds(core: Core, leadership: Leadership): void {
  const round = leadership.quorum(roundOf);
  if (round <= leadership.roundConfirmed) return;
  leadership.roundConfirmed = round;
  for (const { index, reads } of leadership.reads.confirm(round))
    for (const read of reads) answer(core, read, index, false);
}

function answer(core: Core, read: Read, index: LogIndex, lease: boolean): void {
  const { from, context } = read;
  if (from !== 0) {
    core.send(from, { type: 'read-index-reply', term: core.term, context, index });
    return;
  }
  core.trace?.({ type: 'raft.read', context, index, lease });
  core.answers.push({ type: 'readable', context, index });
}
