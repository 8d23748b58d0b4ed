// Latency histograms for a local store. The driver records them, because the deterministic core
// does not read a clock.
//
//     get               one lookup in the store; every 16th is sampled
//     write             from enqueuing a write to acknowledging it
//     scanPage          one page of a scan
//     flush             from a flush's first slice to its last, including the work in between
//     compactionSlice   one slice of compaction, which is the longest that it blocks other work
//
// 1. All writes in a group are timed from when the first one was enqueued. This takes one clock
//    read per group, and overstates the latency of later arrivals.
// 2. A lookup takes about as long as two clock reads, so most lookups are not timed.
// 3. Browsers coarsen their clocks to between 5 and 1000 microseconds, so a faster operation
//    measures as zero or as one step. The mean is still accurate.
// 4. The round trip to a worker is not included, although the application experiences it.

import { type Bucket, Histogram } from '../../base/histogram.ts';

/** An operation whose latency is recorded. */
export type MeasuredKind = 'get' | 'write' | 'scanPage' | 'flush' | 'compactionSlice';

/** The latency of one operation since the database was opened, in microseconds. */
export interface LatencySummary {
  /** The number of samples. */
  readonly count: number;
  readonly meanUs: number;
  readonly p50Us: number;
  readonly p90Us: number;
  readonly p99Us: number;
  readonly p999Us: number;
  readonly maxUs: number;
  /** The histogram's buckets, in microseconds; see base/histogram.ts. */
  readonly buckets: readonly Bucket[];
}

export type LatencyReport = Readonly<Record<MeasuredKind, LatencySummary>>;

const GETS_PER_MEASURE = 16;

export class Latencies {
  readonly #histograms: Readonly<Record<MeasuredKind, Histogram>> = {
    get: new Histogram(),
    write: new Histogram(),
    scanPage: new Histogram(),
    flush: new Histogram(),
    compactionSlice: new Histogram(),
  };
  #gets = 0;

  /** Records one sample. Both times come from `performance.now`. */
  add(kind: MeasuredKind, beganMs: number, endedMs = performance.now()): void {
    this.#histograms[kind].record(Math.round((endedMs - beganMs) * 1000));
  }

  /** Counts a lookup and reports whether it should be sampled. */
  isGetDue(): boolean {
    return this.#gets++ % GETS_PER_MEASURE === 0;
  }

  /** Runs `action` and records its duration, unless it throws. */
  measure<T>(kind: MeasuredKind, action: () => T): T {
    const beganMs = performance.now();
    const result = action();
    this.add(kind, beganMs);
    return result;
  }

  report(): LatencyReport {
    const { get, write, scanPage, flush, compactionSlice } = this.#histograms;
    return {
      get: summaryOf(get),
      write: summaryOf(write),
      scanPage: summaryOf(scanPage),
      flush: summaryOf(flush),
      compactionSlice: summaryOf(compactionSlice),
    };
  }
}

function summaryOf(histogram: Histogram): LatencySummary {
  return {
    count: histogram.count,
    meanUs: histogram.mean,
    p50Us: histogram.percentile(50),
    p90Us: histogram.percentile(90),
    p99Us: histogram.percentile(99),
    p999Us: histogram.percentile(99.9),
    maxUs: histogram.max,
    buckets: histogram.buckets(),
  };
}
