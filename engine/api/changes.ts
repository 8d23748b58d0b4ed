// `db.changes`, which reports the writes to a range of keys. Each change has the form of a batch
// operation, so `batch` can apply a commit's changes to another database.

import { compareBytes, copyOf } from '../base/bytes.ts';
import { ignoring, type KnownOptions, optionsOf } from '../base/options.ts';
import { readBatch } from '../lsm/batch.ts';
import { formatPosition, type Position } from '../lsm/change-log.ts';
import { KIND_DELETE, KIND_DELETE_RANGE, KIND_MERGE, KIND_PUT } from '../lsm/entry.ts';
import { expiresMsOf, expiringValue } from '../lsm/expiry.ts';
import { isBefore, type KeySpan } from '../lsm/key-span.ts';
import type { OperatorName } from '../lsm/operators.ts';
import {
  CHANGE_STREAM_OPTIONS,
  ChangeStream,
  type ChangeStreamOptions,
  COPYING,
  type DecodedCommits,
  positionIn,
} from './change-stream.ts';
import { decodeMerge } from './counters.ts';
import type { DatabaseEncodings, EncodingPair } from './encoding.ts';
import { boundsOf, KEY_RANGE, type KeyRange } from './operations.ts';
import { type LogStep, readLog } from './read-log.ts';
import { SCAN_ENCODINGS } from './scan.ts';
import type { SubscriptionHome } from './subscription.ts';

/** One write of a commit. */
export type Change<Key = Uint8Array, Value = Key> =
  | { readonly type: 'put'; readonly key: Key; readonly value: Value; readonly expiresMs?: number }
  | { readonly type: 'delete'; readonly key: Key }
  | {
      readonly type: 'merge';
      readonly key: Key;
      readonly operator: OperatorName;
      readonly operand: Uint8Array;
      /** Present if an 8-byte operand is unsigned; see `NumberOptions`. */
      readonly unsigned?: boolean | undefined;
    }
  | {
      readonly type: 'deleteRange';
      /** The bounds are always bytes, because a bound need not be a valid key in an encoding. */
      readonly gte: Uint8Array;
      /** Undefined if the range has no upper bound. */
      readonly lt: Uint8Array | undefined;
      /** Reports whether the range contains `key`. */
      includes(key: Key): boolean;
    };

/** The position and the range of a change stream. */
export type ChangesOptions<Key> = ChangeStreamOptions & KeyRange<Key>;

export type AnyChangesOptions = ChangesOptions<unknown> & DatabaseEncodings;

type AnyChange = Change<unknown>;

/** See `Database.changes`. @throws FERRIS_INVALID_ARGUMENT */
export function changes(
  home: SubscriptionHome,
  defaults: EncodingPair,
  options: AnyChangesOptions | undefined,
): ChangeStream<AnyChange> {
  const known: KnownOptions<AnyChangesOptions> = {
    ...CHANGE_STREAM_OPTIONS,
    ...KEY_RANGE,
    ...SCAN_ENCODINGS,
    encoding: true,
    ...ignoring('sync'),
  };
  const given = optionsOf('changes', options, known);
  const span = boundsOf(given, defaults.with({ keyEncoding: given.keyEncoding }));
  const encodings = defaults.with(given);

  async function* decode(after: Position | undefined, follow: boolean): DecodedCommits<AnyChange> {
    for await (const step of readLog(home.backend, after, span, follow)) {
      const position = step?.position ? formatPosition(step.position) : COPYING;
      yield step && { ...step, position, changes: changesIn(step, span, encodings) };
    }
  }
  return new ChangeStream(home, given, (after, follow) => decode(positionIn(after), follow));
}

/** Decodes the writes in `span`. A copy starts by deleting whatever the consumer has there. */
function changesIn(step: LogStep, span: KeySpan, encodings: EncodingPair): AnyChange[] {
  const found = step.startsCopy ? deleteRange(span, span, encodings) : [];
  let index = 0;
  readBatch(step.writes, (kind, key, value) => {
    const end = step.openEnded.includes(index++) ? undefined : value;
    if (kind === KIND_DELETE_RANGE)
      found.push(...deleteRange({ start: key, end }, span, encodings));
    else if (contains(span, key)) found.push(changeOf(kind, key, value, encodings));
  });
  return found;
}

function changeOf(
  kind: number,
  keyBytes: Uint8Array,
  stored: Uint8Array,
  encodings: EncodingPair,
): AnyChange {
  if (kind === KIND_DELETE || kind === KIND_MERGE) {
    const key = encodings.decodeKey(copyOf(keyBytes));
    if (kind === KIND_DELETE) return { type: 'delete', key };
    return { type: 'merge', key, ...decodeMerge(stored) };
  }
  const isPlain = kind === KIND_PUT;
  const [key, value] = encodings.decodeEntry(keyBytes, isPlain ? stored : expiringValue(stored));
  return { type: 'put', key, value, ...(!isPlain && { expiresMs: expiresMsOf(stored) }) };
}

/** Returns the part of a range delete that is in `span`, if any. */
function deleteRange(deleted: KeySpan, span: KeySpan, encodings: EncodingPair): AnyChange[] {
  const start = copyOf(compareBytes(deleted.start, span.start) > 0 ? deleted.start : span.start);
  const upper = deleted.end && isBefore(deleted.end, span.end) ? deleted.end : span.end;
  const end = upper && copyOf(upper);
  if (!isBefore(start, end)) return [];
  const includes = (key: unknown): boolean => contains({ start, end }, encodings.encodeKey(key));
  const change = { type: 'deleteRange', gte: start, lt: end, includes } as const;
  // `batch` rejects unknown fields, and `postMessage` rejects functions.
  return [Object.defineProperty(change, 'includes', { enumerable: false })];
}

function contains({ start, end }: KeySpan, key: Uint8Array): boolean {
  return compareBytes(key, start) >= 0 && isBefore(key, end);
}
