// The window functions (https://sqlite.org/windowfunctions.html). Each computes a value for one row
// of a sorted partition. Rows with equal sort keys are peers, and form a group:
//
//     score          90   90   70   50
//     row_number()   1    2    3    4
//     rank()         1    1    3    4      the number of the group's first row
//     dense_rank()   1    1    2    3      the number of the group

import { invalid, type Position } from '../errors.ts';
import { applyAffinity } from '../values/affinity.ts';
import { toInteger, toReal } from '../values/convert.ts';
import type { Row, SqlValue } from '../values/value.ts';
import { type Aggregation, createAccumulator, createSlidingAccumulator } from './aggregates.ts';

/** The rows of a partition from `start` up to, but not including, `end`. */
export interface RowRange {
  readonly start: number;
  readonly end: number;
}

export interface PeerGroup extends RowRange {
  /** The group's position in its partition. */
  readonly position: number;
}

/** One partition, as one call sees it. */
export interface Partition {
  /** The arguments for each row, or undefined if the FILTER of an aggregate rejects the row. */
  readonly args: readonly (Row | undefined)[];
  /** The group of each row. */
  readonly peers: readonly PeerGroup[];
  /** Returns a row's frame, which is one range unless EXCLUDE divides it. */
  frameOf(row: number): RowRange[];
}

type Compute = (row: number, partition: Partition, at: Position) => SqlValue;

/** The functions that are not aggregates, with the numbers of arguments that each accepts. */
export const WINDOW_FUNCTIONS = new Map<string, [argumentCounts: number[], compute: Compute]>([
  ['row_number', [[0], (row) => BigInt(row + 1)]],
  ['rank', [[0], (row, { peers }) => BigInt(peers[row]!.start + 1)]],
  ['dense_rank', [[0], (row, { peers }) => BigInt(peers[row]!.position + 1)]],
  ['percent_rank', [[0], (row, { peers }) => peers[row]!.start / Math.max(1, peers.length - 1)]],
  ['cume_dist', [[0], (row, { peers }) => peers[row]!.end / peers.length]],
  ['ntile', [[1], ntile]],
  ['lag', [[1, 2, 3], (row, partition) => neighbor(row, partition, -1)]],
  ['lead', [[1, 2, 3], (row, partition) => neighbor(row, partition, 1)]],
  ['first_value', [[1], (row, partition) => valueInFrame(row, partition, 0)]],
  ['last_value', [[1], lastValue]],
  ['nth_value', [[2], nthValue]],
]);

/** Divides the partition into buckets whose sizes differ by at most one, with the larger ones first. */
function ntile(row: number, { args }: Partition, at: Position): bigint {
  const buckets = Number(toInteger(args[0]![0] ?? 0n));
  if (buckets <= 0) throw invalid('the argument of ntile() must be a positive integer', at);
  const size = Math.floor(args.length / buckets);
  const larger = args.length % buckets;
  const bucket = row < larger * (size + 1) ? row / (size + 1) : (row - larger) / size;
  return BigInt(Math.floor(bucket) + 1);
}

function neighbor(row: number, { args }: Partition, direction: 1 | -1): SqlValue {
  const [, distance = 1n, fallback = null] = args[row]!;
  const other = distance === null ? undefined : args[row + direction * toReal(distance)];
  return other === undefined ? fallback : other[0]!;
}

function valueInFrame(row: number, { args, frameOf }: Partition, position: number): SqlValue {
  let remaining = position;
  for (const { start, end } of frameOf(row)) {
    if (start + remaining < end) return args[start + remaining]![0]!;
    remaining -= end - start;
  }
  return null;
}

function lastValue(row: number, { args, frameOf }: Partition): SqlValue {
  const last = frameOf(row).findLast(({ start, end }) => start < end);
  return last === undefined ? null : args[last.end - 1]![0]!;
}

function nthValue(row: number, partition: Partition, at: Position): SqlValue {
  const number = applyAffinity(partition.args[row]![1]!, 'INTEGER');
  if (typeof number === 'bigint' && number > 0n)
    return valueInFrame(row, partition, Number(number) - 1);
  throw invalid('the second argument of nth_value() must be a positive integer', at);
}

/**
 * Returns a function that computes an aggregate over the frame of each row, in order. A frame only
 * moves forward, so the accumulator adds the rows that enter it and removes those that leave. It
 * starts again if it cannot remove rows, or if the frame has a gap.
 * @param slides false if every frame starts at the first row or has EXCLUDE
 */
export function aggregateFrames(
  aggregation: Aggregation,
  { args, frameOf }: Partition,
  slides: boolean,
): (row: number) => SqlValue {
  const create = slides ? createSlidingAccumulator : createAccumulator;
  let accumulator = create(aggregation);
  let held: RowRange = { start: 0, end: 0 };
  const apply = (method: 'add' | 'remove', start: number, end: number): void => {
    for (const values of args.slice(start, end)) if (values) accumulator[method]?.(values);
  };
  return (row) => {
    const ranges = frameOf(row);
    const frame = ranges[0]!;
    if (ranges.length > 1 || (frame.start > held.start && !accumulator.remove)) {
      accumulator = create(aggregation);
      for (const { start, end } of ranges) apply('add', start, end);
    } else {
      apply('remove', held.start, Math.min(held.end, frame.start));
      apply('add', Math.max(held.end, frame.start), frame.end);
    }
    held = frame;
    return accumulator.result();
  };
}
