// Tracks the data that is arriving from storage servers, so that a read times out on silence and
// not on the size of its response.
//
//     sent       first part   more   more   page
//      |------------|----------|------|------|      each gap must be shorter than the timeout
//
// 1. A read makes progress when part of a large message arrives from its server (calls.ts), or when
//    the pages of earlier reads arrive, because its own page is queued behind them.
// 2. While large pages are arriving, the timeout is twice the longest recent gap in them. A small
//    response is cheap to request twice, so it does not extend the timeout.

import type { NodeId } from '../../env/program.ts';
import type { ClientContext } from './context.ts';

/** A page of this size is too expensive to request twice. */
export const LARGE_PAGE_BYTES = 16 << 10;
/** Earlier pages count as progress in units of this size, so a trickle of responses does not. */
const PROGRESS_BYTES = 4 << 10;
/** The limit on the extended timeout, in timeouts: 2 s by default, well within the version window. */
const EXTENDED_TIMEOUTS_MAX = 8;
/** A large page and a gap are remembered for this many timeouts: 10 s by default. */
const MEMORY_TIMEOUTS = 40;

const NEVER = Number.NEGATIVE_INFINITY;

/** One read at one server, from its request until its response or its cancellation. */
export interface Transfer {
  readonly node: NodeId;
  readonly request: number;
  readonly sentAtTicks: number;
  /** The time of the latest progress, or negative infinity if there has been none. */
  progressAtTicks: number;
  /** When the server last reported that it is still receiving the read's version from the log. */
  acknowledgedAtTicks: number;
  /** The size of the earlier pages that have arrived and have not yet counted as progress. */
  aheadBytes: number;
  /** True if the connection has closed since the request. */
  isLost: boolean;
}

export class Transfers {
  readonly #client: ClientContext;
  readonly #pending = new Set<Transfer>();
  #progressAtTicks = NEVER;
  #largeAtTicks = NEVER;
  #longestGap = { ticks: 0, atTicks: NEVER };

  constructor(client: ClientContext) {
    this.#client = client;
  }

  /** True if large pages have been arriving recently, so that the next page may be large too. */
  get areLarge(): boolean {
    return this.#isRecent(this.#largeAtTicks);
  }

  /** True if some read has made progress within the timeout. */
  get areProgressing(): boolean {
    return this.#isWithinTimeout(this.#progressAtTicks);
  }

  /** The silence after which a read times out (rule 2). */
  get timeoutTicks(): number {
    const { timeoutTicks } = this.#client;
    const extendedTicks = this.areLarge ? 2 * this.#longestGap.ticks : 0;
    return Math.min(Math.max(timeoutTicks, extendedTicks), EXTENDED_TIMEOUTS_MAX * timeoutTicks);
  }

  add(node: NodeId, request: number): Transfer {
    const sentAtTicks = this.#client.nowTicks;
    const state = {
      progressAtTicks: NEVER,
      acknowledgedAtTicks: NEVER,
      aheadBytes: 0,
      isLost: false,
    };
    const transfer = { node, request, sentAtTicks, ...state };
    this.#pending.add(transfer);
    return transfer;
  }

  /** Ends a read without a response. Does nothing if it has already ended. */
  cancel(transfer: Transfer): void {
    this.#client.calls.cancel(transfer.request);
    this.#pending.delete(transfer);
  }

  isPending(transfer: Transfer): boolean {
    return this.#pending.has(transfer);
  }

  /** Returns the time until a read times out, unless it makes progress. */
  ticksLeft({ sentAtTicks, progressAtTicks, isLost }: Transfer): number {
    if (isLost) return 0;
    return Math.max(sentAtTicks, progressAtTicks) + this.timeoutTicks - this.#client.nowTicks;
  }

  /** Reports whether the response to a read appears to be on its way. */
  isArriving(transfer: Transfer): boolean {
    const { isLost, progressAtTicks } = transfer;
    return !isLost && this.#isWithinTimeout(progressAtTicks) && this.isPending(transfer);
  }

  /** Records that part of a message has arrived from the server of a read. */
  notePart(transfer: Transfer): void {
    this.#noteGap(transfer);
    this.#noteProgress(transfer);
  }

  /** Ends a read whose page has arrived. */
  notePage(transfer: Transfer, sizeBytes: number): void {
    if (sizeBytes >= LARGE_PAGE_BYTES) this.#noteGap(transfer);
    this.#pending.delete(transfer);
    for (const other of this.#pending) {
      if (other.node !== transfer.node || other.request < transfer.request) continue;
      other.aheadBytes += sizeBytes;
      if (other.aheadBytes >= PROGRESS_BYTES) this.#noteProgress(other);
    }
  }

  /** Records that the connection to a node has closed. */
  noteUnreachable(node: NodeId): void {
    for (const transfer of this.#pending) if (transfer.node === node) transfer.isLost = true;
  }

  #noteProgress(transfer: Transfer): void {
    this.#progressAtTicks = this.#client.nowTicks;
    transfer.progressAtTicks = this.#progressAtTicks;
    transfer.aheadBytes = 0;
  }

  #noteGap({ sentAtTicks, progressAtTicks }: Transfer): void {
    const { nowTicks } = this.#client;
    const ticks = nowTicks - Math.max(sentAtTicks, progressAtTicks);
    if (ticks >= this.#longestGap.ticks || !this.#isRecent(this.#longestGap.atTicks))
      this.#longestGap = { ticks, atTicks: nowTicks };
    this.#largeAtTicks = nowTicks;
  }

  #isWithinTimeout(atTicks: number): boolean {
    return this.#client.nowTicks - atTicks < this.timeoutTicks;
  }

  #isRecent(atTicks: number): boolean {
    const { nowTicks, timeoutTicks } = this.#client;
    return nowTicks - atTicks < MEMORY_TIMEOUTS * timeoutTicks;
  }
}
