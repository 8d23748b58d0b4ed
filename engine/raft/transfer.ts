// Leadership transfer (thesis, 3.10).
//
//     stop accepting proposals ─> the target catches up ─> timeout-now ─> the target campaigns
//
// The leader aborts a transfer and accepts proposals again after an election timeout, or when it is
// asked to transfer to itself. The target may still win an election later, as any server may.
//
// A leader that must step down does not wait for the target to catch up; see `handOver`.

import { FerrisError } from '../base/errors.ts';
import type { NodeId } from '../env/program.ts';
import type { Core } from './core.ts';
import type { Leadership } from './leadership.ts';

/** Starts a transfer to server `to`. @throws FERRIS_INVALID_ARGUMENT if it is not a voter */
export function transfer(core: Core, to: NodeId): void {
  const leadership = core.leadership;
  if (leadership === undefined || leadership.transfer?.to === to) return;
  if (to === core.id) {
    abortTransfer(core, leadership);
    return;
  }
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
