// The attempts to read one page, which may go to several replicas and to each several times.
//
// 1. A response still counts after its attempt has timed out. Otherwise no read would ever finish
//    while all replicas are slow.
// 2. While the response to any attempt is arriving, no other attempt starts and the read cannot
//    fail. A second copy would only take bandwidth from the first.
// 3. If the page may be large, a silent replica gets the request with exponential backoff. It may
//    be paused or cut off with the earlier requests queued, and would then respond to all of them.
// 4. A replica that is still receiving the read's version keeps acknowledging the request. The
//    other replicas get their turns, but this one does not get the request again.
// 5. The deadline counts from the latest progress or acknowledgment.

import type { NodeId } from '../../env/program.ts';
import type { ReadRequest } from '../messages.ts';
import type { Done } from './context.ts';
import type { ReadHandlers, ReplicaContext } from './replicas.ts';
import type { Transfer } from './transfers.ts';

/** The limit on the backoff: a silent replica gets the request in at least one round of this many. */
const BACKOFF_ROUNDS_MAX = 16;
/** Only this many attempts extend the deadline, so a page that always breaks off fails in the end. */
const EXTENSIONS_MAX = 8;
/** An acknowledgment is valid for this many timeouts: 1 s by default (storage/reads.ts). */
const ACKNOWLEDGED_TIMEOUTS = 4;

export class PageAttempts<Result> {
  readonly #client: ReplicaContext;
  readonly #timeoutTicks: number;
  readonly #done: Done<Result>;
  readonly #startTicks: number;
  readonly #mayBeLarge: boolean;
  readonly #transfers: Transfer[] = [];
  /** For each node that has not responded: its latest attempt, and its turns since the first. */
  readonly #silent = new Map<NodeId, { readonly transfer: Transfer; turns: number }>();
  isFinished = false;

  /** @param timeoutTicks the time without progress after which the read is overdue */
  constructor(client: ReplicaContext, timeoutTicks: number, done: Done<Result>) {
    this.#client = client;
    this.#timeoutTicks = timeoutTicks;
    this.#done = done;
    this.#startTicks = client.nowTicks;
    this.#mayBeLarge = client.transfers.areLarge;
  }

  get isOverdue(): boolean {
    const times = this.#transfers.map(({ progressAtTicks }) => progressAtTicks);
    const extensions = times.filter(Number.isFinite).slice(0, EXTENSIONS_MAX);
    const acknowledgments = this.#transfers.map(({ acknowledgedAtTicks }) => acknowledgedAtTicks);
    const sinceTicks = Math.max(this.#startTicks, ...extensions, ...acknowledgments);
    return this.#client.nowTicks >= sinceTicks + this.#timeoutTicks;
  }

  /** Gives a replica its turn. `failed` is also called if the turn passes without a request. */
  tryReplica(node: NodeId, read: ReadRequest, handlers: ReadHandlers): void {
    this.#whenSilent(() => {
      const silent = this.#silent.get(node);
      const turns = silent === undefined || silent.transfer.isLost ? 1 : ++silent.turns;
      if (this.#isQueuedAt(node) || (this.#mayBeLarge && !isDue(turns)))
        this.#later(handlers.failed);
      else this.#send(node, read, handlers, turns);
    });
  }

  finish(result: Result): void {
    this.isFinished = true;
    for (const transfer of this.#transfers) this.#client.transfers.cancel(transfer);
    this.#done(result);
  }

  /** Ends the read with this result, unless a page that is still arriving completes it. */
  fail(result: Result): void {
    this.#whenSilent(() => this.finish(result));
  }

  #send(node: NodeId, read: ReadRequest, handlers: ReadHandlers, turns: number): void {
    const transfer = this.#client.replicas.read(node, read, {
      responded: (page, isLate) => {
        this.#silent.delete(node);
        handlers.responded(page, isLate);
      },
      failed: handlers.failed,
    });
    this.#transfers.push(transfer);
    this.#silent.set(node, { transfer, turns });
  }

  #isQueuedAt(node: NodeId): boolean {
    const sinceTicks = this.#client.nowTicks - ACKNOWLEDGED_TIMEOUTS * this.#client.timeoutTicks;
    return this.#transfers.some((one) => one.node === node && one.acknowledgedAtTicks > sinceTicks);
  }

  #whenSilent(run: () => void): void {
    const { transfers } = this.#client;
    if (!this.#transfers.some((transfer) => transfers.isArriving(transfer))) run();
    else this.#later(() => this.#whenSilent(run));
  }

  #later(run: () => void): void {
    const { calls, nowTicks, timeoutTicks } = this.#client;
    calls.later(nowTicks, () => this.isFinished || run(), timeoutTicks);
  }
}

/** Reports whether a silent replica gets the request in its turn with this number: 1, 2, 4, 8, ... */
function isDue(turn: number): boolean {
  return (turn & (turn - 1)) === 0 || turn % BACKOFF_ROUNDS_MAX === 0;
}
