// Labels the variable part of a commit record:
//
//    | read ranges | write conflict ranges | offsets and indexes | batch of writes |

import { show } from '../base/bytes.ts';
import { isFerrisError } from '../base/errors.ts';
import type { Span } from '../base/layout.ts';
import { checkBatch } from '../lsm/batch.ts';
import { describeBatch } from '../lsm/describe-batch.ts';
import { someRead } from '../txn/read-set.ts';

/** The sizes from the record's fixed part. */
export interface CommitSizes {
  readonly readsBytes: number;
  readonly touchedBytes: number;
  /** The numbers of versionstamp offsets and of range deletes without an upper bound. */
  readonly stamps: number;
  readonly openEnded: number;
}

const PLACE_BYTES = 4;

/** Returns spans that cover `bytes`, even if they are damaged. Offsets start at `offset`. */
export function describeCommit(bytes: Uint8Array, offset: number, sizes: CommitSizes): Span[] {
  const { readsBytes, touchedBytes, stamps, openEnded } = sizes;
  const placesBytes = (stamps + openEnded) * PLACE_BYTES;
  const placesAt = readsBytes + touchedBytes;
  const writesAt = placesAt + placesBytes;
  if (writesAt > bytes.length) return [damaged(offset, bytes.length)];
  const named = (name: string, from: number, size: number, doc: string): Span => ({
    name,
    kind: 'key',
    offset: offset + from,
    size,
    doc,
    value: showRanges(bytes.subarray(from, from + size)),
  });
  const places = { name: 'places', offset: offset + placesAt, size: placesBytes };
  return [
    named('reads', 0, readsBytes, 'ranges that must not have been written since'),
    named('touched', readsBytes, touchedBytes, 'ranges that count as written'),
    { ...places, kind: 'header' as const, doc: 'of versionstamps, then of unbounded deletes' },
    describeWrites(bytes.subarray(writesAt), offset + writesAt),
  ].filter(({ size }) => size > 0);
}

function describeWrites(bytes: Uint8Array, offset: number): Span {
  try {
    checkBatch(bytes);
    const children = describeBatch(bytes, offset);
    const doc = 'a batch of the transaction’s writes';
    return { name: 'writes', kind: 'value', offset, size: bytes.length, doc, children };
  } catch (error) {
    if (!isFerrisError(error, 'FERRIS_CORRUPTION')) throw error;
    return damaged(offset, bytes.length);
  }
}

/** Formats a read set, as in `c, a to f, m to the end`. */
function showRanges(reads: Uint8Array): string {
  const shown: string[] = [];
  try {
    someRead(reads, (key, span) => {
      const end = span && (span.end === undefined ? 'the end' : show(span.end));
      shown.push(end === undefined ? show(key) : `${show(key)} to ${end}`);
      return false;
    });
  } catch (error) {
    if (!isFerrisError(error, 'FERRIS_CORRUPTION')) throw error;
    shown.push('damaged');
  }
  return shown.join(', ');
}

function damaged(offset: number, size: number): Span {
  return { name: 'rest', kind: 'corrupt', offset, size, doc: 'invalid or truncated' };
}
