// Validates a proposed record before it enters the log. Every coordinator must be able to apply the
// record, and its writes must not make later reads fail.

import { isFerrisError } from '../../base/errors.ts';
import { walkBatch } from '../../lsm/batch.ts';
import { KEY_BYTES_MAX, KIND_DELETE_RANGE, KIND_MERGE } from '../../lsm/entry.ts';
import { isBuiltIn } from '../../lsm/operators.ts';
import { someRead } from '../../txn/read-set.ts';
import { VERSIONSTAMP_BYTES } from '../../txn/versionstamp.ts';
import { decodeRecord, type LogRecord } from '../records.ts';
import { SPLIT_KEY_BYTES_MAX } from '../storage/keys.ts';

/** Returns the decoded record, or undefined if it must be rejected. */
export function readRecord(bytes: Uint8Array): LogRecord | undefined {
  try {
    const { record } = decodeRecord(bytes);
    if (record.type === 'roster') return undefined; // only the leader itself proposes one
    if (record.type === 'split' && record.at.length > SPLIT_KEY_BYTES_MAX) return undefined;
    if (record.type === 'commit') {
      let isValid = true;
      const { reads, touched, writes, stamps } = record;
      // A versionstamp outside a key or value would overwrite the structure of the batch.
      const unplaced = stamps.toSorted((a, b) => b - a);
      const placeIn = (start: number, end: number): void => {
        const fits = (at = -1): boolean => at >= start && at + VERSIONSTAMP_BYTES <= end;
        while (fits(unplaced.at(-1))) unplaced.pop();
      };
      walkBatch(writes, (kind, keyAt, keyEnd, valueAt, valueEnd) => {
        placeIn(keyAt, keyEnd);
        if (kind !== KIND_MERGE) placeIn(valueAt, valueEnd);
        // A storage server adds one byte to each key.
        if (kind !== KIND_DELETE_RANGE) isValid &&= keyEnd - keyAt < KEY_BYTES_MAX;
        // Servers cannot run a user-defined merge function, so every read of the key would fail.
        if (kind === KIND_MERGE) isValid &&= isBuiltIn(writes[valueAt] as number);
      });
      someRead(reads, () => false);
      someRead(touched, () => false);
      if (!isValid || unplaced.length > 0) return undefined;
    }
    return record;
  } catch (error) {
    if (isFerrisError(error, 'FERRIS_CORRUPTION')) return undefined;
    throw error;
  }
}
