// Summarizes the sampled values of one key as a `Distribution`. For 10,000 sampled orders:
//
//     NULL           500 rows     nullShare   0.05
//     'done'       9,000 rows     common      'done': 0.9
//     the others     500 rows     histogram   'ask' .. 'hold' .. 'new' .. 'wait'
//
// The common values describe a skewed column, and the histogram describes the values that remain.

import { Random } from '../../base/random.ts';
import { compareValues, hashKey, rowHashKey } from '../values/compare.ts';
import type { Row, SqlValue } from '../values/value.ts';
import { isLong, truncate } from './sample.ts';
import type { Distribution } from './stored.ts';

/** One distinct value, and the number of sampled rows that have it. */
interface Group {
  readonly values: Row;
  count: number;
}

/** The number of common values and of buckets for an indexed key, as in PostgreSQL. */
export const DETAIL_MAX = 100;
/** Sorting is the slowest step, and this many values place a bucket's bounds closely enough. */
const SORTED_PER_BUCKET = 40;
/** Haas and Stokes recommend treating a value as certain to be sampled beyond this count. */
const RARE_COUNT_MAX = 50;

export class KeySample {
  readonly sampledRows: number;
  /** The group of each sampled row without a NULL. */
  readonly #rows: Group[] = [];
  /** In descending order of their counts. */
  readonly #groups: Group[];
  readonly #sampledShare: number;
  readonly #distinct: number;

  /**
   * @param sample some of the table's `tableRows` rows
   * @param positions the positions of the key's parts in a sampled row
   */
  constructor(sample: readonly Row[], positions: readonly number[], tableRows: number) {
    const valuesOf = (row: Row): Row => positions.map((position) => row[position]!);
    const groups = new Map<unknown, Group>();
    for (const row of sample) {
      if (positions.some((position) => row[position] === null)) continue;
      const key = positions.length === 1 ? mapKey(row[positions[0]!]!) : rowHashKey(valuesOf(row));
      const group = groups.get(key) ?? { values: valuesOf(row), count: 0 };
      if (group.count++ === 0) groups.set(key, group);
      this.#rows.push(group);
    }
    this.#groups = [...groups.values()].sort((a, b) => b.count - a.count);
    this.sampledRows = sample.length;
    this.#sampledShare = sample.length / tableRows;
    const counts = this.#groups.map(({ count }) => count);
    this.#distinct = Math.round(estimateDistinct(counts, this.#sampledShare));
  }

  /**
   * @param detail the largest number of common values, and of buckets
   * @param ends the key's least and greatest values in the whole table, if they are known
   */
  summarize(detail: number, ends: Row): Omit<Distribution, 'parts'> {
    const common = this.#commonGroups(detail);
    const hasHistogram = detail > 0 && this.#rows[0]?.values.length === 1;
    return {
      distinct: this.#distinct,
      nullShare: (this.sampledRows - this.#rows.length) / this.sampledRows,
      common: common.map(({ values, count }) => ({ values, share: count / this.sampledRows })),
      histogram: hasHistogram ? this.#histogram(common, detail, ends) : [],
    };
  }

  /** The number of distinct values in the sample. */
  get size(): number {
    return this.#groups.length;
  }

  /** Returns all values if they fit, and otherwise those that are clearly above the average. */
  #commonGroups(detail: number): Group[] {
    // A long value is truncated, so no constant in a query would be equal to it.
    const candidates = this.#groups.slice(0, detail).filter(({ values }) => !values.some(isLong));
    // A value that was sampled once stands for the many rare values that were not sampled.
    if (this.size <= detail)
      return candidates.filter(({ count }) => count > 1 || this.#sampledShare === 1);
    let otherRows = this.#rows.length;
    for (const [i, { count }] of candidates.entries()) {
      const average = otherRows / (this.#distinct - i);
      // By chance, some counts in a sample exceed their mean by four standard deviations.
      const noise = (4 * Math.sqrt(average) + 2) * Math.sqrt(1 - this.#sampledShare);
      if (count <= 1.2 * average + noise) return candidates.slice(0, i);
      otherRows -= count;
    }
    return candidates;
  }

  #histogram(common: readonly Group[], detail: number, ends: Row): SqlValue[] {
    const excluded = new Set(common);
    const others = this.#rows.filter((row) => !excluded.has(row)).map(({ values }) => values[0]!);
    if (others.length === 0) return [];
    const random = new Random(2);
    const isChosen = (): boolean => random.chance(detail * SORTED_PER_BUCKET, others.length);
    const sorted = others.filter(isChosen).sort(compareValues);
    const last = sorted.length - 1;
    const buckets = Math.max(1, Math.min(detail, last));
    const bounds: SqlValue[] = [];
    for (let i = 0; i <= buckets; i++) bounds.push(sorted[Math.round((i * last) / buckets)]!);

    const isOther = (end: SqlValue): boolean =>
      common.every(({ values }) => compareValues(values[0]!, end) !== 0);
    for (const value of [...others, ...ends.filter(isOther)]) {
      if (compareValues(value, bounds[0]!) < 0) bounds[0] = value;
      else if (compareValues(value, bounds[buckets]!) > 0) bounds[buckets] = value;
    }
    return bounds.map(truncate);
  }
}

/** Like `hashKey`, but several times faster, because most values need no new string. */
function mapKey(value: SqlValue): unknown {
  if (typeof value === 'bigint') return compareValues(value, Number(value)) ? value : Number(value);
  // Text never contains a lone surrogate.
  return value instanceof Uint8Array ? `\ud800${hashKey(value)}` : value;
}

/**
 * Estimates the number of distinct values in a table from their counts in a sample that holds
 * `share` of its rows. The more values occur only once, the more the sample must have missed.
 *
 * This is the estimator Duj2a of Haas and Stokes, "Estimating the Number of Classes in a Finite
 * Population" (1998). PostgreSQL uses `uniform` alone, which is far too low for skewed data. Both
 * return the number of rows for a unique key.
 */
export function estimateDistinct(counts: readonly number[], share: number): number {
  const rare = counts.filter((count) => count <= RARE_COUNT_MAX);
  const singles = rare.filter((count) => count === 1).length;
  if (share === 1 || singles === 0) return counts.length;
  const rows = rare.reduce((sum, count) => sum + count, 0);
  const pairs = rare.reduce((sum, count) => sum + count * (count - 1), 0);
  const coverage = 1 - ((1 - share) * singles) / rows;
  const uniform = rare.length / coverage;
  const skew = Math.max(0, (uniform * pairs) / (rows * rows) + (uniform * share) / rows - 1);
  // The paper has -ln(1 - share) / share, but `Math.log` differs between JavaScript engines.
  const missedBySkew = (singles * (1 - share) * skew) / (1 - share / 2) / coverage;
  return counts.length - rare.length + Math.min(uniform + missedBySkew, rows / share);
}
