// Moves leadership off a server that is about to stop. The Raft core transfers leadership to a
// given follower (raft/membership.ts); this file chooses the follower and decides when to stop waiting.
//
// 1. The target is the reachable voter with the longest log. If the target becomes unreachable or is
//    slow to take over, the next voter is tried.
// 2. The transfer is complete when this server knows the new leader, so that it can redirect
//    clients, and has applied every entry that it accepted, so that their clients have responses.
// 3. The transfer is abandoned when no voter can take over, or after one election timeout.

import type { NodeId, NodeInput } from '../env/program.ts';
import type { LogIndex } from '../raft/message.ts';
import type { Raft, RaftStatus } from '../raft/raft.ts';

/** The command that starts a transfer. A server that is not the leader ignores it. */
export const TRANSFER_LEADERSHIP = { type: 'transfer leadership' } as const;

/** The fraction of the election timeout that a target gets before the next voter is tried. */
const ATTEMPT_FRACTION = 1 / 4;

interface Transfer {
  readonly deadlineTicks: number;
  /** The last entry that this server accepted as the leader. */
  readonly lastIndex: LogIndex;
  /** The voters tried so far; the last is the current target. */
  readonly targets: NodeId[];
  retryAtTicks: number;
}

/** Needs no timer, because heartbeats and election timeouts already wake the server. */
export class LeadershipTransfer {
  readonly #timeoutTicks: number;
  /** Voters whose connection has failed since their last message. */
  readonly #unreachable = new Set<NodeId>();
  #transfer: Transfer | undefined;

  constructor(electionTimeoutTicks: number) {
    this.#timeoutTicks = electionTimeoutTicks;
  }

  get isPending(): boolean {
    return this.#transfer !== undefined;
  }

  /** Call with every input of the server, before taking the core's effects. */
  step(raft: Raft, nowTicks: number, input: NodeInput): void {
    if (input.type === 'message') this.#unreachable.delete(input.from);
    else if (input.type === 'unreachable') {
      if (raft.status().configuration.voters.includes(input.node))
        this.#unreachable.add(input.node);
    } else if (isTransferCommand(input) && raft.role === 'leader')
      this.#transfer ??= {
        deadlineTicks: nowTicks + this.#timeoutTicks,
        lastIndex: raft.status().log.lastIndex,
        targets: [],
        retryAtTicks: nowTicks,
      };
    if (this.#transfer === undefined || this.#advance(raft, nowTicks, this.#transfer)) return;
    this.#transfer = undefined;
    // If this server is still the leader, a transfer to itself makes it accept proposals again.
    raft.step(nowTicks, { type: 'transfer', to: raft.status().id });
  }

  /** Returns false when the transfer is complete or must be abandoned. */
  #advance(raft: Raft, nowTicks: number, transfer: Transfer): boolean {
    if (nowTicks >= transfer.deadlineTicks) return false;
    const status = raft.status();
    const hasTarget = transfer.targets.some((id) => !this.#unreachable.has(id));
    if (status.role !== 'leader')
      return hasTarget && (status.leader === 0 || status.handedIndex < transfer.lastIndex);
    if (hasTarget && nowTicks < transfer.retryAtTicks) return true;
    const to = this.#candidates(status, nowTicks).find((id) => !transfer.targets.includes(id));
    if (to === undefined) return hasTarget;
    transfer.targets.push(to);
    transfer.retryAtTicks = nowTicks + this.#timeoutTicks * ATTEMPT_FRACTION;
    raft.step(nowTicks, { type: 'transfer', to });
    return true;
  }

  /** The voters that could take over, best first. */
  #candidates({ peers, configuration }: RaftStatus, nowTicks: number): NodeId[] {
    return peers
      .filter(({ id }) => configuration.voters.includes(id) && !this.#unreachable.has(id))
      .filter(({ heardTicks }) => nowTicks - heardTicks < this.#timeoutTicks)
      .sort((a, b) => b.matchIndex - a.matchIndex || b.heardTicks - a.heardTicks)
      .map(({ id }) => id);
  }
}

function isTransferCommand(input: NodeInput): boolean {
  if (input.type !== 'command') return false;
  return (input.command as { type?: unknown } | undefined)?.type === TRANSFER_LEADERSHIP.type;
}
