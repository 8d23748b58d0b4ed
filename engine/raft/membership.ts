// Requests that change the servers' roles: membership changes (paper, 6; thesis, chapter 4), and
// leadership transfer, which is also the last step in removing a leader.
//
// 1. A change is a log entry that takes effect when it is appended, and the next change must wait
//    until it is committed. A leader must also commit an entry of its own term first. Otherwise two
//    leaders could each make a single-server change and end up with disjoint quorums (the bug in
//    the thesis that Ongaro reported in 2015).
// 2. With `autoLeave`, the leader leaves a joint configuration as soon as it is committed.
// 3. A configuration without a live majority would block the cluster, because neither it nor any
//    later entry could be committed, and it could not be reverted. A majority of the new voters
//    must therefore have responded recently. The leader probes the others, and rejects the change
//    if too few respond. (Thesis, 4.2.1, has a new server catch up first. That is left to the
//    caller, which can add the server as a learner and then promote it.)
// 4. A leader that is no longer a voter keeps leading, without counting itself, until the change is
//    committed. It then steps down (thesis, 4.2.2) and transfers leadership (thesis, 3.10).

import { FerrisError } from '../base/errors.ts';
import type { NodeId } from '../env/program.ts';
import {
  applyChange,
  encodeConfiguration,
  isJoint,
  isVoter,
  leaveJoint,
  quorumReached,
} from './configuration.ts';
import type { Core, InputOf } from './core.ts';
import type { RefusalReason } from './effects.ts';
import type { Leadership } from './leader-state.ts';
import type { Configuration, Entry } from './message.ts';
import { appendEntry, replicateAll, sendHeartbeat } from './replicate.ts';

/** Handles a membership change request. @throws FERRIS_INVALID_ARGUMENT if it is invalid */
export function configure(core: Core, { context, change }: InputOf<'configure'>): void {
  const leadership = core.leadership;
  if (leadership === undefined) {
    core.refuse(context, 'not leader');
    return;
  }
  const { current } = core.configurations;
  const isBusy = leadership.pendingChange !== undefined;
  const reason = isBusy ? 'change under way' : reasonToReject(core, leadership);
  if (reason !== undefined) {
    core.refuse(context, reason);
    return;
  }
  if (isJoint(current) && change.how !== 'leave') {
    core.refuse(context, 'change under way');
    return;
  }
  const wanted = applyChange(current, change);
  const absent = missingVoters(core, leadership, wanted);
  if (absent.length === 0) proposeChange(core, leadership, context, wanted);
  else postpone(core, leadership, context, wanted, absent);
}

function reasonToReject(core: Core, leadership: Leadership): RefusalReason | undefined {
  if (leadership.transfer !== undefined) return 'transferring';
  // One change at a time (thesis, 4.1), and none before the no-op is committed; see (1).
  const needed = Math.max(core.configurations.index, leadership.firstIndex);
  return core.commitIndex < needed ? 'change under way' : undefined;
}

function proposeChange(
  core: Core,
  leadership: Leadership,
  context: number,
  wanted: Configuration,
): void {
  const { index, term } = appendConfiguration(core, leadership, wanted);
  core.answers.push({ type: 'proposed', context, index, term });
}

/** Returns the inactive voters if there is no quorum without them, and otherwise none. */
function missingVoters(
  core: Core,
  leadership: Leadership,
  { voters, outgoing }: Configuration,
): NodeId[] {
  const isActive = (id: NodeId) => leadership.isActive(id, core.nowTicks);
  if (quorumReached(voters, outgoing, (id) => Number(isActive(id))) > 0) return [];
  return [...new Set([...voters, ...outgoing])].filter((id) => !isActive(id));
}

/** Defers a change while the absent voters are probed. Members get heartbeats already. */
function postpone(
  core: Core,
  leadership: Leadership,
  context: number,
  wanted: Configuration,
  absent: readonly NodeId[],
): void {
  const newcomers = absent
    .filter((id) => leadership.progressOf(id) === undefined)
    .map((id) => leadership.newProgress(id, core.log.lastIndex, core.nowTicks));
  const deadlineTicks = core.nowTicks + core.settings.electionTicksMax;
  leadership.pendingChange = { context, wanted, deadlineTicks, newcomers };
  traceAbsent(core, wanted, absent, false);
  probeNewcomers(core, leadership);
}

export function probeNewcomers(core: Core, leadership: Leadership): void {
  for (const newcomer of leadership.pendingChange?.newcomers ?? [])
    sendHeartbeat(core, leadership, newcomer);
}

/** Proposes or rejects the pending change if possible. Called on each reply and heartbeat. */
export function advanceChange(core: Core, leadership: Leadership): void {
  if (leadership.pendingChange === undefined) return;
  const { context, wanted, deadlineTicks } = leadership.pendingChange;
  const reason = reasonToReject(core, leadership);
  const absent = missingVoters(core, leadership, wanted);
  if (reason === undefined && absent.length > 0 && core.nowTicks < deadlineTicks) return;
  leadership.pendingChange = undefined;
  if (reason !== undefined) {
    core.refuse(context, reason);
  } else if (absent.length === 0) {
    proposeChange(core, leadership, context, wanted);
  } else {
    traceAbsent(core, wanted, absent, true);
    core.answers.push({ type: 'refused', context, reason: 'no majority', absent });
  }
}

function traceAbsent(
  core: Core,
  { voters }: Configuration,
  servers: readonly NodeId[],
  refused: boolean,
): void {
  core.trace?.({ type: 'raft.absent', servers: [...servers], voters: [...voters], refused });
}

function appendConfiguration(
  core: Core,
  leadership: Leadership,
  configuration: Configuration,
): Entry {
  return appendEntry(core, leadership, 'configuration', encodeConfiguration(configuration));
}

/** Completes a membership change once the commit index has reached it. */
export function completeChange(core: Core, leadership: Leadership): void {
  const { current, index } = core.configurations;
  if (core.commitIndex < index) return;
  // Paper, 6: once C(old,new) is committed, the leader appends C(new).
  if (isJoint(current) && current.autoLeave)
    appendConfiguration(core, leadership, leaveJoint(current));
  else if (!isVoter(current, core.id)) stepDown(core, leadership);
}

/** Steps down after committing a C(new) that excludes this leader (paper, 6). */
function stepDown(core: Core, leadership: Leadership): void {
  replicateAll(core, leadership); // send the new commit index to the remaining members
  handOver(core, leadership);
  core.becomeFollower(core.term, 0, 'removed');
}

// ----------------------------------------------------------------------------- leadership transfer

// A transfer takes these steps (thesis, 3.10):
//
//     stop accepting proposals ─> the target catches up ─> timeout-now ─> the target campaigns
//
// The leader aborts a transfer and accepts proposals again after an election timeout, or when it is
// asked to transfer to itself. The target may still win an election later, as any server may.
//
// A leader that must step down does not wait for the target to catch up; see `handOver`.

/** Starts a transfer to server `to`. @throws FERRIS_INVALID_ARGUMENT if it is not a voter */
export function transfer(core: Core, to: NodeId): void {
  const leadership = core.leadership;
  if (leadership === undefined || leadership.transfer?.to === to) return;
  if (to === core.id) {
    abortTransfer(core, leadership);
    return;
  }
  // Simulated clients receive this message, so rewording it changes the bytes of a run.
  if (!core.configurations.current.voters.includes(to))
    throw new FerrisError(
      'FERRIS_INVALID_ARGUMENT',
      `server ${to} can't lead: it is no voter; name one of ${core.configurations.current.voters}`,
    );
  const deadlineTicks = core.nowTicks + core.settings.electionTicksMin;
  leadership.transfer = { to, deadlineTicks, hasSentTimeoutNow: false };
  traceTransfer(core, to);
  advanceTransfer(core, leadership);
}

function abortTransfer(core: Core, leadership: Leadership): void {
  if (leadership.transfer === undefined) return;
  leadership.transfer = undefined;
  traceTransfer(core, core.id);
}

/**
 * Tells the most up-to-date voter to campaign immediately, because this leader is about to step
 * down (thesis, 3.10). This avoids waiting for an election timeout. If that voter loses, a normal
 * election follows.
 */
export function handOver(core: Core, leadership: Leadership): void {
  const { voters } = core.configurations.current;
  const successors = leadership.peers.filter(({ id }) => voters.includes(id));
  const successor = successors.sort(
    (a, b) => b.matchIndex - a.matchIndex || b.heardTicks - a.heardTicks,
  )[0];
  if (successor === undefined) return;
  traceTransfer(core, successor.id);
  core.send(successor.id, { type: 'timeout-now', term: core.term });
}

/** Sends TimeoutNow once the target has caught up (thesis, 3.10, steps 2 and 3), or times out. */
export function advanceTransfer(core: Core, leadership: Leadership): void {
  const { transfer } = leadership;
  if (transfer === undefined) return;
  if (core.nowTicks >= transfer.deadlineTicks) leadership.transfer = undefined;
  else if (leadership.progressOf(transfer.to)?.matchIndex === core.log.lastIndex)
    sendTimeoutNow(core, leadership);
}

function sendTimeoutNow(core: Core, leadership: Leadership): void {
  const transfer = leadership.transfer!;
  if (transfer.hasSentTimeoutNow) return;
  transfer.hasSentTimeoutNow = true;
  // The requested election bypasses the voters' timeouts, which voids the lease (thesis, 6.4.1).
  leadership.leaseForfeited = true;
  core.send(transfer.to, { type: 'timeout-now', term: core.term });
}

function traceTransfer(core: Core, to: NodeId): void {
  core.trace?.({ type: 'raft.transfer', to });
}
