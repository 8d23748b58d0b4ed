// Emits a trace event when writes can be acknowledged.
//
// A write with sync 'full' is acknowledged once the durability watermark passes it. Other writes
// are acknowledged immediately. The watermark passes writes in order, so tracking the newest
// waiting write is enough.

import type { Trace } from '../trace/events.ts';
import type { SyncMode } from './options.ts';

export class Acknowledgments {
  readonly #trace: Trace | undefined;
  /** Highest sequence number that has had to wait for durability, or 0 if none has. */
  #awaitedSequence = 0;

  constructor(trace: Trace | undefined) {
    this.#trace = trace;
  }

  /** Records that writes are applied up to `lastSequence` and durable up to `durableSequence`. */
  wrote(lastSequence: number, durableSequence: number, sync: SyncMode): void {
    const durable = durableSequence >= lastSequence;
    if (sync !== 'full' || durable) this.#acknowledge(lastSequence, durable);
    else this.#awaitedSequence = lastSequence;
  }

  /** Records that the watermark moved from `before` to `durable`. */
  advanced(before: number, durable: number): void {
    if (durable > before && this.#awaitedSequence > before)
      this.#acknowledge(Math.min(durable, this.#awaitedSequence), true);
  }

  #acknowledge(lastSequence: number, durable: boolean): void {
    this.#trace?.({ type: 'store.write.acknowledge', lastSequence, durable });
  }
}
