// Sends reads to storage servers, and remembers which servers to avoid.
//
//     node   latest read    next read
//     11     0.4 ms         goes to 11 or 12, at random
//     12     0.6 ms
//     13     timed out      is also sent to 13 now and then, as a probe that no caller waits for
//
// 1. A replica is avoided if its latest read failed, or took much longer than another replica's.
//    That covers servers that are dead, stopped, partitioned, overloaded or behind the log.
// 2. A probe is a real read, because a replica that is catching up would respond to a ping at once
//    and then stall every read of a recent version. It asks for no entries, which could be large.
// 3. Avoided replicas are tried last but never excluded, so a wrong judgment only costs time.
// 4. A read times out only when it has stopped making progress (transfers.ts).

import type { NodeId } from '../../env/program.ts';
import type { MessageOf, ReadRequest } from '../messages.ts';
import type { ClientContext } from './context.ts';
import { LARGE_PAGE_BYTES, type Transfer, type Transfers } from './transfers.ts';

const FAILED = Number.POSITIVE_INFINITY;
/** A replica is slow if it takes this many times as long as the fastest, plus the slack. */
const SLOW_FACTOR = 4;
/** The slack for jitter, in timeouts: 25 ms by default. */
const SLACK_TIMEOUTS = 0.1;
/** The interval between probes of one node, in timeouts. */
const PROBE_TIMEOUTS = 2;
/** A probe cannot reveal a slow link, so none is sent for this many times a large page's duration. */
const PROBE_PAGE_DURATIONS = 10;

/** The parts of the client that send reads. */
export interface ReplicaContext extends ClientContext {
  readonly replicas: Replicas;
  readonly transfers: Transfers;
}

interface Replica {
  readonly node: NodeId;
}

export interface ReadHandlers {
  /** `isLate` is true if `failed` has already been called. */
  responded(page: MessageOf<'page'>, isLate: boolean): void;
  /** Called at most once, after a timeout or a lost connection. */
  failed(): void;
}

export class Replicas {
  readonly #client: ReplicaContext;
  readonly #latencyTicks = new Map<NodeId, number>();
  readonly #probeAtTicks = new Map<NodeId, number>();

  constructor(client: ReplicaContext) {
    this.#client = client;
  }

  markFailed(node: NodeId): void {
    this.#latencyTicks.set(node, FAILED);
  }

  hasFailed(node: NodeId): boolean {
    return this.#latencyTicks.get(node) === FAILED;
  }

  /** Returns the replicas that are not avoided, or all of them if all have failed. */
  preferred<T extends Replica>(replicas: readonly T[]): readonly T[] {
    const latencies = this.#latencyTicks;
    let fastestTicks = FAILED;
    for (const { node } of replicas)
      fastestTicks = Math.min(fastestTicks, latencies.get(node) ?? FAILED);
    const limitTicks = SLOW_FACTOR * fastestTicks + SLACK_TIMEOUTS * this.#client.timeoutTicks;
    const healthy = replicas.filter(({ node }) => (latencies.get(node) ?? 0) < limitTicks);
    return healthy.length > 0 ? healthy : replicas;
  }

  /** Returns a random preferred replica. */
  choose<T extends Replica>(replicas: readonly T[]): T | undefined {
    const preferred = this.preferred(replicas);
    return preferred[this.#client.random.below(Math.max(1, preferred.length))];
  }

  /** Sends a read once. Cancel the transfer when a late response is of no more use. */
  read(node: NodeId, read: ReadRequest, handlers: ReadHandlers): Transfer {
    const { calls, nowTicks, timeoutTicks, transfers } = this.#client;
    let isLate = false;
    const check = (): void => {
      if (isLate || !transfers.isPending(transfer)) return;
      calls.retryAt(request, Number.POSITIVE_INFINITY);
      const ticksLeft = transfers.ticksLeft(transfer);
      if (ticksLeft > 0) {
        calls.later(this.#client.nowTicks, check, Math.min(ticksLeft, timeoutTicks));
        return;
      }
      isLate = true;
      this.markFailed(node);
      handlers.failed();
    };
    const request = calls.start(nowTicks, Number.POSITIVE_INFINITY, {
      message: (request) => ({ type: 'read', request, ...read }),
      to: () => node,
      responded: (response) => {
        if (response.type !== 'page') return false;
        this.#notePage(transfer, response.entries.length);
        handlers.responded(response, isLate);
        return true;
      },
      acknowledged: () => {
        transfer.acknowledgedAtTicks = this.#client.nowTicks;
      },
      progressed: () => transfers.notePart(transfer),
      timedOut: check,
      unreachable: check,
      giveUp: check,
    });
    const transfer = transfers.add(node, request);
    return transfer;
  }

  /** Measures an avoided replica in the background, unless it was probed recently. */
  probe(node: NodeId, read: ReadRequest): void {
    const { nowTicks, timeoutTicks } = this.#client;
    if (nowTicks < (this.#probeAtTicks.get(node) ?? nowTicks)) return;
    this.#probeAtTicks.set(node, nowTicks + PROBE_TIMEOUTS * timeoutTicks);
    this.check(node, read, () => {});
  }

  /** Calls `failed` unless the replica responds in time to a read without entries (rule 2). */
  check(node: NodeId, read: ReadRequest, failed: () => void): void {
    const handlers: ReadHandlers = {
      responded: () => {},
      failed: () => {
        this.#client.transfers.cancel(transfer);
        failed();
      },
    };
    const transfer = this.read(node, { ...read, limit: 0 }, handlers);
  }

  #notePage(transfer: Transfer, sizeBytes: number): void {
    const { nowTicks, transfers } = this.#client;
    const latencyTicks = nowTicks - transfer.sentAtTicks;
    transfers.notePage(transfer, sizeBytes);
    this.#latencyTicks.set(transfer.node, latencyTicks);
    if (sizeBytes >= LARGE_PAGE_BYTES)
      this.#probeAtTicks.set(transfer.node, nowTicks + PROBE_PAGE_DURATIONS * latencyTicks);
  }
}
