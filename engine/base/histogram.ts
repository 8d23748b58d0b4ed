// A fixed-size histogram of integers, such as latencies in microseconds.
//
// A mean hides outliers, and keeping every sample takes unbounded memory. Only the leading digits
// of a latency matter, so each power of two is divided into 32 equal buckets:
//
//     0 1 2 ... 63 | 64 66 68 ... 126 | 128 132 136 ... 252 | 256 264 ...
//      steps of 1        of 2                 of 4               of 8
//
// 1. Values up to 63 are exact. Larger values are accurate to 1/32, or about 3 percent.
// 2. Recording takes a few shifts and an addition. 896 buckets (7 KiB) cover all values below 2^32.
// 3. Histograms are merged without loss by adding their buckets.
// 4. The sum, minimum and maximum are tracked separately and are exact.
//
// The design follows Gil Tene's HdrHistogram.

import { assert } from './assert.ts';

/** Each power of two has 2^5 buckets. */
const STEP_BITS = 5;
const STEPS = 1 << STEP_BITS;
/** Larger values are clamped to this one. */
const VALUE_MAX = 2 ** 32 - 1;
const BUCKETS = (32 - STEP_BITS + 1) * STEPS;

/** The number of samples between `lowest` and `highest`, inclusive. */
export interface Bucket {
  readonly lowest: number;
  readonly highest: number;
  readonly count: number;
}

export class Histogram {
  readonly #counts = new Float64Array(BUCKETS);
  #count = 0;
  #sum = 0;
  #min = VALUE_MAX;
  #max = 0;

  /** The number of samples. */
  get count(): number {
    return this.#count;
  }

  /** The smallest sample, or 0 if there are none. */
  get min(): number {
    return this.#count === 0 ? 0 : this.#min;
  }

  /** The largest sample, or 0 if there are none. */
  get max(): number {
    return this.#max;
  }

  /** The mean of the samples, or 0 if there are none. */
  get mean(): number {
    return this.#count === 0 ? 0 : this.#sum / this.#count;
  }

  /** Records a sample, truncated to an integer and clamped to the range 0 to 2^32 - 1. */
  record(value: number, times = 1): void {
    const whole = Math.min(Math.max(Math.trunc(value), 0), VALUE_MAX);
    const index = indexOf(whole);
    this.#counts[index] = (this.#counts[index] as number) + times;
    this.#count += times;
    this.#sum += whole * times;
    if (whole < this.#min) this.#min = whole;
    if (whole > this.#max) this.#max = whole;
  }

  /**
   * Returns a value that `percent` percent of the samples do not exceed, or 0 if there are none.
   * The result is at most 1/32 too high. `percentile(50)` is the median, and `percentile(100)` is
   * the maximum.
   */
  percentile(percent: number): number {
    assert(percent >= 0 && percent <= 100, 'a percentile must be between 0 and 100');
    const wanted = Math.max(1, Math.ceil((percent / 100) * this.#count));
    let seen = 0;
    for (let index = 0; index < BUCKETS && this.#count > 0; index++) {
      seen += this.#counts[index] as number;
      if (seen >= wanted) return Math.min(highestOf(index), this.#max);
    }
    return this.#max;
  }

  /** Adds the samples of another histogram. */
  merge(other: Histogram): void {
    for (let index = 0; index < BUCKETS; index++)
      this.#counts[index] = (this.#counts[index] as number) + (other.#counts[index] as number);
    this.#count += other.#count;
    this.#sum += other.#sum;
    this.#min = Math.min(this.#min, other.#min);
    this.#max = Math.max(this.#max, other.#max);
  }

  /** Removes all samples. */
  clear(): void {
    this.#counts.fill(0);
    this.#count = 0;
    this.#sum = 0;
    this.#min = VALUE_MAX;
    this.#max = 0;
  }

  /** Returns the non-empty buckets in ascending order. */
  buckets(): Bucket[] {
    const found: Bucket[] = [];
    this.#counts.forEach((count, index) => {
      if (count > 0) found.push({ lowest: lowestOf(index), highest: highestOf(index), count });
    });
    return found;
  }
}

/** Returns a value's bucket: its top 6 bits, plus 32 for each low bit that was dropped. */
function indexOf(value: number): number {
  const dropped = Math.max(0, 31 - STEP_BITS - Math.clz32(value));
  return dropped * STEPS + (value >>> dropped);
}

function lowestOf(index: number): number {
  const dropped = Math.max(0, (index >>> STEP_BITS) - 1);
  return (index - dropped * STEPS) * 2 ** dropped;
}

function highestOf(index: number): number {
  return lowestOf(index + 1) - 1;
}
