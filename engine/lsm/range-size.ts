// Estimates the size of a key range from table indexes, without reading any data blocks.
//
//     range           c -------------- p
//     blocks    |  a  |  d  |  h  |  m  |  s  |        4 KiB each: about 12 KiB, the middle is h
//
// The memtable is ignored, because it holds at most about one table's worth of data. LevelDB and
// RocksDB call this GetApproximateSizes.

import { compareBytes, copyOf } from '../base/bytes.ts';
import { SEQUENCE_MAX } from './entry.ts';
import { isBefore, type KeySpan } from './key-span.ts';
import type { RunSet, TableRun } from './runs.ts';

export interface RangeSize {
  readonly bytes: number;
  /** A key that splits the range roughly in half, or undefined if the range is too small. */
  readonly middle: Uint8Array | undefined;
}

/** @throws FERRIS_CORRUPTION, FERRIS_IO */
export function sizeIn(set: RunSet, span: KeySpan): RangeSize {
  let bytes = 0;
  let largest = { bytes: 0, middle: undefined as Uint8Array | undefined };
  for (const table of set.tables) {
    if (compareBytes(table.largestKey, span.start) < 0 || !isBefore(table.smallestKey, span.end))
      continue;
    const part = partOf(table, span);
    bytes += part.bytes;
    if (part.bytes > largest.bytes) largest = part;
  }
  return { bytes, middle: largest.middle };
}

function partOf({ handle }: TableRun, { start, end }: KeySpan) {
  const { index } = handle;
  if (index.count === 0) return { bytes: 0, middle: undefined };
  const first = index.find(start, SEQUENCE_MAX);
  const last = end === undefined ? index.count - 1 : index.find(end, SEQUENCE_MAX);
  const { offset } = index.block(first);
  const { offset: lastOffset, size } = index.block(last);
  const key = index.separatorKey((first + last + 1) >>> 1);
  const isInside = compareBytes(key, start) > 0 && isBefore(key, end);
  return { bytes: lastOffset + size - offset, middle: isInside ? copyOf(key) : undefined };
}
