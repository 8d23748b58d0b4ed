// Requests in flight, with their timeouts and retries.
//
//     start ──> send ──x timeout ──> send ──> refused ──> pause ──> send ──> response
//
// 1. Every attempt has the same request ID, so a late response to an earlier attempt still counts.
// 2. A request ends with a response, at its deadline, or when it is canceled. A refusal or an
//    acknowledgment does not end it.
// 3. The timeout and the deadline measure time without progress. Both restart when a large message
//    to or from the destination advances, because the request or its response is that message or
//    waits behind it. That is disproved if a request is overdue when a later one gets its response.
// 4. A rejection cancels the time that its attempt has gained, so that a large request that is
//    rejected again and again still reaches its deadline.
// 5. A request rests from an attempt until it is due or its times change. Only the other requests
//    are examined at each step, so idle watches do not slow down the client.

import type { NodeId } from '../../env/program.ts';
import type { Sender } from '../../wire/outbox.ts';
import type { DatabaseMessage, MessageOf } from '../messages.ts';
import { type Alarm, Alarms, byOrder } from './alarms.ts';

/** A request, its destination, and the handlers for its possible results. */
export interface Call {
  /** True if the request may overtake large messages (env/program.ts). */
  readonly isUrgent?: boolean;
  /** Builds the message for one attempt. */
  message(request: number): DatabaseMessage;
  /** Returns the destination of the next attempt, or 0 to postpone the attempt. */
  to(): NodeId;
  /** Handles a response. Returns false if it is of the wrong kind, which causes a retry. */
  responded(message: DatabaseMessage, from: NodeId): boolean;
  /** Handles a refusal. Returns true to retry immediately instead of after a pause. */
  refused?(message: MessageOf<'refused'>, from: NodeId): boolean;
  /** Called when the server confirms that it holds the request and will respond later. */
  acknowledged?(): void;
  /** Called after progress has restarted the deadline, even if the attempt has timed out. */
  progressed?(): void;
  /** Called when an attempt times out, before the next one is sent. */
  timedOut?(): void;
  /** Called when the network reports that the destination of the attempt in flight is down. */
  unreachable?(): void;
  /** Called at the deadline. */
  giveUp(): void;
}

export interface CallOptions {
  /** The timeout of one attempt. Default 250 ms. */
  readonly timeoutTicks: number;
  /** The pause between a refusal and the next attempt. Default 20 ms. */
  readonly pauseTicks: number;
}

export interface Timer extends Alarm {
  readonly run: () => void;
}

interface Pending {
  readonly request: number;
  order: number;
  /** The end of the request's latest rest. */
  atTicks: number;
  readonly call: Call;
  readonly options: CallOptions;
  readonly totalTimeoutTicks: number;
  giveUpAtTicks: number;
  /** The deadline when the latest attempt was sent. */
  unextendedTicks: number;
  sendAtTicks: number;
  attempts: number;
  /** The destination of the attempt in flight, or 0 between attempts. */
  sentTo: NodeId;
  /** The node whose progress extends the request, even after a timeout; otherwise 0. */
  awaited: NodeId;
  /** When the latest attempt would time out without progress. */
  dueAtTicks: number;
  /** The positions of the first and the latest attempt among all the attempts sent. */
  firstSent: number;
  lastSent: number;
}

export class Calls {
  readonly #outbox: Sender<DatabaseMessage>;
  readonly #options: CallOptions;
  readonly #pending = new Map<number, Pending>();
  /** Each pending request is either active or resting (rule 5). */
  #active = new Set<Pending>();
  readonly #resting = new Alarms<Pending>();
  readonly #timers = new Alarms<Timer>();
  #order = 0;
  #request: number;
  readonly counts = { requestsSent: 0, requestsRepeated: 0 };
  /** The last time that progress extended any request. */
  progressAtTicks = Number.NEGATIVE_INFINITY;

  /** @param firstRequest random for each boot, because responses to the last boot may still arrive */
  constructor(outbox: Sender<DatabaseMessage>, options: CallOptions, firstRequest: number) {
    this.#outbox = outbox;
    this.#options = options;
    this.#request = firstRequest;
  }

  /** Queues a request for the next `work` and returns its ID. */
  start(
    nowTicks: number,
    totalTimeoutTicks: number,
    call: Call,
    options?: Partial<CallOptions>,
  ): number {
    const request = ++this.#request;
    this.#add({
      request,
      order: 0,
      atTicks: nowTicks,
      call,
      options: options === undefined ? this.#options : { ...this.#options, ...options },
      totalTimeoutTicks,
      giveUpAtTicks: nowTicks + totalTimeoutTicks,
      unextendedTicks: nowTicks + totalTimeoutTicks,
      sendAtTicks: nowTicks,
      attempts: 0,
      sentTo: 0,
      awaited: 0,
      dueAtTicks: nowTicks,
      firstSent: 0,
      lastSent: 0,
    });
    return request;
  }

  /** Calls `run` after a pause. */
  later(nowTicks: number, run: () => void, pauseTicks = this.#options.pauseTicks): Timer {
    const timer = { order: ++this.#order, atTicks: nowTicks + pauseTicks, run };
    this.#timers.add(timer);
    return timer;
  }

  /** Cancels a call of `later`, unless it is already due. */
  cancelLater(timer: Timer): void {
    this.#timers.delete(timer);
  }

  /** Sets the time of the next attempt. With Infinity, the request only awaits a late response. */
  retryAt(request: number, atTicks: number): void {
    const pending = this.#pending.get(request);
    if (pending === undefined) return;
    this.#activate(pending);
    pending.sendAtTicks = atTicks;
    pending.sentTo = 0;
  }

  /** Ends a request without calling any of its handlers. */
  cancel(request: number): void {
    const pending = this.#pending.get(request);
    if (pending === undefined) return;
    this.#pending.delete(request);
    if (!this.#active.delete(pending)) this.#resting.delete(pending);
  }

  receive(nowTicks: number, from: NodeId, message: DatabaseMessage): void {
    if (!('request' in message)) return;
    const { request } = message;
    const pending = this.#pending.get(request);
    if (pending === undefined) return;
    const { call, options } = pending;
    if (message.type === 'watching') {
      call.acknowledged?.();
      return;
    }
    if (message.type === 'refused') {
      pending.awaited = 0;
      if (message.reason !== 'not leader') pending.giveUpAtTicks = pending.unextendedTicks;
      this.retryAt(request, nowTicks + (call.refused?.(message, from) ? 0 : options.pauseTicks));
      return;
    }
    if (!call.isUrgent) this.#stopAwaiting(from, pending.firstSent, nowTicks);
    // The handler may start other requests, and must not see this one as pending.
    this.cancel(request);
    if (call.responded(message, from)) return;
    this.#add(pending);
    this.retryAt(request, nowTicks);
  }

  /** Handles a `progress` input: restarts the timers of the requests that await `node`. */
  progress(nowTicks: number, node: NodeId): void {
    for (const pending of this.#pending.values())
      if (pending.awaited === node) this.#extend(nowTicks, pending);
  }

  /** Restarts the timers of a request, because its server reports that it is making progress. */
  extend(nowTicks: number, request: number): void {
    const pending = this.#pending.get(request);
    if (pending !== undefined) this.#extend(nowTicks, pending);
  }

  /** Notifies the requests that are in flight to `node`. */
  unreachable(node: NodeId): void {
    for (const pending of this.#pending.values()) if (pending.awaited === node) pending.awaited = 0;
    for (const { call, sentTo } of this.#pending.values())
      if (sentTo === node) call.unreachable?.();
  }

  /** Runs the timers, attempts and deadlines that are due. */
  work(nowTicks: number): void {
    if (this.#timers.nextTicks <= nowTicks)
      for (const { run } of this.#timers.takeDue(nowTicks)) run();
    this.#activateDue(nowTicks);
    if (this.#active.size > 1) this.#active = new Set([...this.#active].sort(byOrder));
    for (const pending of this.#active) {
      const { request } = pending;
      if (nowTicks >= pending.giveUpAtTicks) {
        this.cancel(request);
        pending.call.giveUp();
      } else if (nowTicks >= pending.sendAtTicks) {
        if (pending.sentTo !== 0) pending.call.timedOut?.();
        // The handler may have canceled or postponed the request.
        if (nowTicks >= pending.sendAtTicks && this.#pending.has(request))
          this.#send(nowTicks, request, pending);
      }
    }
  }

  get inFlight(): number {
    return this.#pending.size;
  }

  get wakeAtTicks(): number {
    let next = Math.min(this.#timers.nextTicks, this.#resting.nextTicks);
    for (const { sendAtTicks, giveUpAtTicks } of this.#active)
      next = Math.min(next, sendAtTicks, giveUpAtTicks);
    return next;
  }

  #add(pending: Pending): void {
    pending.order = ++this.#order;
    this.#pending.set(pending.request, pending);
    this.#active.add(pending);
  }

  #activate(pending: Pending): void {
    this.#resting.delete(pending);
    this.#active.add(pending);
  }

  #activateDue(nowTicks: number): void {
    if (this.#resting.nextTicks > nowTicks) return;
    for (const pending of this.#resting.takeDue(nowTicks)) this.#active.add(pending);
  }

  /** Records that the attempts at `node` before `position` and due by `ticks` are not in transit. */
  #stopAwaiting(node: NodeId, position: number, ticks: number): void {
    this.#activateDue(ticks);
    for (const pending of this.#active)
      if (pending.awaited === node && pending.lastSent < position && pending.dueAtTicks <= ticks)
        pending.awaited = 0;
  }

  #extend(nowTicks: number, pending: Pending): void {
    this.#activate(pending);
    this.progressAtTicks = nowTicks;
    pending.giveUpAtTicks = nowTicks + pending.totalTimeoutTicks;
    if (pending.sentTo !== 0) pending.sendAtTicks = nowTicks + pending.options.timeoutTicks;
    pending.call.progressed?.();
  }

  #send(nowTicks: number, request: number, pending: Pending): void {
    const { call, options } = pending;
    const to = call.to();
    pending.sentTo = to;
    pending.sendAtTicks = nowTicks + (to === 0 ? options.pauseTicks : options.timeoutTicks);
    if (to === 0) return;
    pending.awaited = to;
    pending.dueAtTicks = pending.sendAtTicks;
    pending.unextendedTicks = pending.giveUpAtTicks;
    pending.lastSent = ++this.counts.requestsSent;
    pending.firstSent ||= pending.lastSent;
    if (pending.attempts++ > 0) this.counts.requestsRepeated++;
    pending.atTicks = Math.min(pending.sendAtTicks, pending.giveUpAtTicks);
    if (this.#active.delete(pending)) this.#resting.add(pending);
    this.#outbox.send(to, call.message(request), call.isUrgent);
  }
}
