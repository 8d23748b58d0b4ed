// A request to the leader, retried until it gets a response or reaches its deadline.
//
// 1. After a timeout or a lost connection, the next attempt waits until a search (leader.ts) has
//    found a leader, so requests do not pile up at a dead or stalled node.
// 2. A large request is never sent on a guess, and is resent to the same leader with exponential
//    backoff. The leader is probably still replicating it, and a second copy would add to the delay.
//    The backoff and the deadline restart while the request is in transit (calls.ts), and while the
//    leader reports that it is replicating the log over a slow link.
// 3. A request that reaches its deadline has had no effect if it was never sent, or if the leader
//    rejected every attempt and the network cannot have duplicated one. `not leader` does not count
//    as a rejection, because a leader that steps down also sends it for entries in its log.

import type { NodeId } from '../../env/program.ts';
import type { DatabaseMessage, MessageOf } from '../messages.ts';
import type { Call, CallOptions } from './calls.ts';
import type { ClientContext } from './context.ts';
import type { Leader } from './leader.ts';

export interface LeaderRequestOptions extends Partial<CallOptions> {
  /** The size of the payload, if it can be large. */
  readonly sizeBytes?: number;
}

/** Receives the result. At the deadline the result is undefined, and the flag reports rule 3. */
export type LeaderDone<T> = (result: T | undefined, hadNoEffect?: boolean) => void;

export interface LeaderContext extends ClientContext {
  readonly leader: Leader;
  /** Whether the network never duplicates a message. */
  readonly deliversAtMostOnce: boolean;
}

const LARGE_BYTES = 16 << 10;
/** Dozens of requests of this size fill a slow link, although the network reports no progress. */
const QUEUED_BYTES = 1 << 10;
/** The leader is expected to replicate at least this much per timeout: 2 MiB/s by default. */
const BYTES_PER_TIMEOUT = 512 << 10;
/** Limits on the backoff after a timeout and after a rejection, in timeouts. */
const RESEND_TIMEOUTS_MAX = 20;
const PAUSE_TIMEOUTS_MAX = 2;
/** The least backoff after progress. It covers the gap between an upload and its acknowledgment. */
const PROGRESS_TIMEOUTS = 4;

export class LeaderRequest<T> implements Call {
  readonly message: Call['message'];
  /** Proposals keep their order. Other requests need not wait for the upload of a large one. */
  isUrgent = false;
  readonly #client: LeaderContext;
  readonly #parse: (response: DatabaseMessage) => T | undefined;
  readonly #done: LeaderDone<T>;
  #request = 0;
  #sizeBytes = 0;
  #attempts = 0;
  #rejections = 0;
  /** The destination of the latest attempt. */
  #sentTo: NodeId = 0;
  #sentAtTicks = 0;
  /** The earliest time for another attempt at the same node. */
  #resendAtTicks = 0;
  #backOffTicks = 0;
  /** From this time on, the next attempt needs a search first. */
  #searchAtTicks = Number.POSITIVE_INFINITY;
  /** An attempt after this time might still be in flight at the deadline. */
  #lastAttemptAtTicks = 0;
  #isPostponed = false;

  constructor(
    client: LeaderContext,
    message: Call['message'],
    parse: (response: DatabaseMessage) => T | undefined,
    done: LeaderDone<T>,
  ) {
    this.#client = client;
    this.message = message;
    this.#parse = parse;
    this.#done = done;
  }

  start(totalTimeoutTicks: number, options: LeaderRequestOptions | undefined): void {
    const { calls, leader, nowTicks, timeoutTicks } = this.#client;
    this.#sizeBytes = options?.sizeBytes ?? 0;
    this.isUrgent = options?.sizeBytes === undefined;
    const marginTicks = Math.min(2 * timeoutTicks, totalTimeoutTicks / 4);
    this.#lastAttemptAtTicks = nowTicks + totalTimeoutTicks - marginTicks;
    this.#request = calls.start(nowTicks, totalTimeoutTicks, this, options);
    leader.listeners.add(this);
  }

  to(): NodeId {
    const node = this.#destination();
    this.#isPostponed = node === 0;
    if (node === 0) return 0;
    const withoutResponse = this.#attempts++ - this.#rejections;
    const timeouts = (1 + this.#sizeBytes / BYTES_PER_TIMEOUT) * 2 ** withoutResponse;
    this.#backOff(Math.min(timeouts, RESEND_TIMEOUTS_MAX) * this.#client.timeoutTicks);
    this.#sentTo = node;
    this.#sentAtTicks = this.#client.nowTicks;
    this.#searchAtTicks = Number.POSITIVE_INFINITY;
    return node;
  }

  responded(response: DatabaseMessage, from: NodeId): boolean {
    const result = this.#parse(response);
    if (result === undefined) return false;
    const { calls, leader, nowTicks, timeoutTicks } = this.#client;
    leader.node = from;
    leader.listeners.delete(this);
    // A late response shows that the requests behind this one are in a queue that is moving.
    const isLate = nowTicks - this.#sentAtTicks > timeoutTicks;
    if (isLate && this.#sizeBytes >= QUEUED_BYTES) calls.progress(nowTicks, from);
    this.#done(result);
    return true;
  }

  refused(refusal: MessageOf<'refused'>, from: NodeId): boolean {
    const { leader, pauseTicks, timeoutTicks } = this.#client;
    this.#backOff(Math.min(pauseTicks * 2 ** this.#rejections, PAUSE_TIMEOUTS_MAX * timeoutTicks));
    if (refusal.reason !== 'not leader') this.#rejections++;
    return leader.refused(refusal, from);
  }

  acknowledged(): void {
    this.#client.calls.extend(this.#client.nowTicks, this.#request);
  }

  progressed(): void {
    const { nowTicks, timeoutTicks } = this.#client;
    this.#resendAtTicks = nowTicks + Math.max(this.#backOffTicks, PROGRESS_TIMEOUTS * timeoutTicks);
  }

  timedOut(): void {
    this.#client.leader.timedOut();
    this.#searchAtTicks = this.#client.nowTicks;
  }

  unreachable(): void {
    const { calls, nowTicks, pauseTicks } = this.#client;
    this.#backOff(pauseTicks * this.#attempts);
    calls.retryAt(this.#request, nowTicks);
  }

  giveUp(): void {
    this.#client.leader.listeners.delete(this);
    this.#done(undefined, this.#attempts === 0 || this.#wasAlwaysRejected);
  }

  leaderFound(node: NodeId): void {
    if (node === this.#sentTo && !this.#isPostponed) return;
    const { calls, nowTicks, timeoutTicks } = this.#client;
    // The leader may fail while a large request backs off, so the request keeps checking on it.
    this.#searchAtTicks = nowTicks + timeoutTicks;
    calls.retryAt(this.#request, nowTicks);
  }

  get #wasAlwaysRejected(): boolean {
    const { deliversAtMostOnce } = this.#client;
    return deliversAtMostOnce && this.#attempts > 0 && this.#rejections === this.#attempts;
  }

  /** Returns 0 if the next attempt must wait. */
  #destination(): NodeId {
    const { leader, nowTicks } = this.#client;
    if (this.#wasAlwaysRejected && nowTicks > this.#lastAttemptAtTicks) return 0;
    const node = leader.node === 0 && this.#sizeBytes < LARGE_BYTES ? leader.guess() : leader.node;
    if (node === 0 || nowTicks >= this.#searchAtTicks) {
      leader.search();
      return 0;
    }
    return node === this.#sentTo && nowTicks < this.#resendAtTicks ? 0 : node;
  }

  #backOff(ticks: number): void {
    this.#backOffTicks = this.#sizeBytes < LARGE_BYTES ? 0 : ticks;
    this.#resendAtTicks = this.#client.nowTicks + this.#backOffTicks;
  }
}
