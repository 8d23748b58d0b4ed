// Tracks which coordinator is the leader.
//
// While every coordinator responds, requests find the leader by following redirects. That is slow
// once one has failed: each attempt at the failed node costs a timeout, and followers redirect to a
// dead leader until they elect another. So after the first failure the client searches instead:
//
//              ┌─> 1 ──x
//     begin ───┼─> 2 ──> not leader ──> pause ──> again
//              └─> 3 ──> begun                      3 leads: the waiting requests go there
//
// The probe is a `begin` because it is small, and because a majority confirms the response, so a
// deposed leader cannot win the search. All waiting requests share one search.

import type { NodeId } from '../../env/program.ts';
import { isBackPressure, type MessageOf } from '../messages.ts';
import type { ClientContext } from './context.ts';

/** Why a running leader rejects requests. */
export type Rejection = 'starting' | 'busy' | 'back-pressure';

/** A rejection explains failures for this many timeouts, which is longer than any retry pause. */
const REJECTION_TIMEOUTS = 8;

export class Leader {
  /** The presumed leader, or 0 if it is unknown. */
  node: NodeId = 0;
  /** Called when a search ends. */
  readonly listeners = new Set<{ leaderFound(node: NodeId): void }>();
  readonly #client: ClientContext;
  /** The request IDs of the current search. */
  readonly #probes = new Map<NodeId, number>();
  #nextIndex: number;
  #hasSeenFailure = false;
  #rejection: { readonly reason: Rejection; readonly untilTicks: number } | undefined;

  constructor(client: ClientContext) {
    this.#client = client;
    this.#nextIndex = client.random.below(client.coordinators.length);
  }

  /** The reason for which the leader has recently rejected requests, if it has. */
  get rejection(): Rejection | undefined {
    const { reason, untilTicks = 0 } = this.#rejection ?? {};
    return this.#client.nowTicks < untilTicks ? reason : undefined;
  }

  /** Returns the next coordinator to try, or 0 if a search is the faster way to the leader. */
  guess(): NodeId {
    if (this.#hasSeenFailure) return 0;
    const { coordinators } = this.#client;
    return coordinators[this.#nextIndex++ % coordinators.length] as NodeId;
  }

  /** Probes every coordinator that is not already being probed. */
  search(): void {
    for (const node of this.#client.coordinators) this.#probe(node);
    this.#probe(this.node);
  }

  /** Keeps the presumed leader, because a timeout may only mean that one message was lost. */
  timedOut(): void {
    this.#hasSeenFailure = true;
  }

  unreachable(node: NodeId): void {
    if (node !== this.node && !this.#client.coordinators.includes(node)) return;
    this.#hasSeenFailure = true;
    if (node === this.node) this.node = 0;
  }

  /** Learns from a refusal. Returns true if the request should now go to another node. */
  refused(refusal: MessageOf<'refused'>, from: NodeId): boolean {
    const { reason, leader } = refusal;
    if (reason !== 'not leader') {
      this.node = from;
      if (reason !== 'unreadable') this.#reject(isBackPressure(refusal) ? 'back-pressure' : reason);
      return false;
    }
    const redirect = leader === from ? 0 : leader;
    if (!this.#hasSeenFailure) this.node = redirect;
    else if (this.node === from || this.node === 0) {
      this.node = 0;
      this.#probe(redirect);
    }
    return this.node !== 0;
  }

  #reject(reason: Rejection): void {
    const { nowTicks, timeoutTicks } = this.#client;
    this.#rejection = { reason, untilTicks: nowTicks + REJECTION_TIMEOUTS * timeoutTicks };
  }

  #probe(node: NodeId): void {
    if (node === 0 || this.#probes.has(node)) return;
    const { calls, nowTicks, totalTimeoutTicks } = this.#client;
    const request = calls.start(nowTicks, totalTimeoutTicks, {
      message: (request) => ({ type: 'begin', request }),
      to: () => node,
      responded: () => {
        this.#found(node);
        return true;
      },
      refused: ({ reason, leader }) => {
        // The leader may have become a coordinator after this client connected.
        if (reason === 'not leader') this.#probe(leader);
        else this.#found(node);
        return false;
      },
      giveUp: () => this.#probes.delete(node),
    });
    this.#probes.set(node, request);
  }

  #found(node: NodeId): void {
    this.node = node;
    for (const request of this.#probes.values()) this.#client.calls.cancel(request);
    this.#probes.clear();
    for (const listener of this.listeners) listener.leaderFound(node);
  }
}
