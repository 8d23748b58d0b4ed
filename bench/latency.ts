// Records median and tail latencies of individual transactions.
//
// The clock is read once per transaction, which costs every store the same 30 to 60 ns. The
// browser's clock has a resolution of 5 us, so faster transactions read as 0. That does not affect
// the tail latencies, which are the ones of interest.

import type { Latencies } from '../src/labs/benchmarks/results.ts';
import { clockMs } from './clock.ts';

export class Stopwatch {
  readonly #startMs = clockMs();
  #lastMs: number;
  #samplesMs = new Float64Array(1024);
  #count = 0;
  readonly #endMs: number;

  constructor(timeLimitMs: number) {
    this.#lastMs = performance.now();
    this.#endMs = this.#lastMs + timeLimitMs;
  }

  /** Records one completed transaction. Returns true if the time limit has been reached. */
  lap(): boolean {
    const nowMs = performance.now();
    if (this.#count === this.#samplesMs.length) this.#grow();
    this.#samplesMs[this.#count++] = nowMs - this.#lastMs;
    this.#lastMs = nowMs;
    return nowMs > this.#endMs;
  }

  /** The total elapsed time. Read it immediately after the last lap. */
  get ms(): number {
    return clockMs() - this.#startMs;
  }

  get latencies(): Latencies {
    const sorted = this.#samplesMs.subarray(0, this.#count).slice().sort();
    const us = (share: number) => micros(sorted[Math.floor(share * (sorted.length - 1))] ?? 0);
    return { p50Us: us(0.5), p99Us: us(0.99), maxUs: us(1) };
  }

  #grow(): void {
    const larger = new Float64Array(2 * this.#count);
    larger.set(this.#samplesMs);
    this.#samplesMs = larger;
  }
}

const micros = (ms: number) => Math.round(ms * 10_000) / 10;
