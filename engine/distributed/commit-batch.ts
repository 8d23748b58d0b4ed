// The forms that the writes of a batch of commits take on their way to the storage servers.
//
//     on log servers     put a=100 | put b=250, put c=7 | add d 1      whole commits
//     in the log         put a     | put b,     put c   | put d        enough to decide them
//     as applied         put a=100,                       add d 1      those that committed

import { copyOf } from '../base/bytes.ts';
import { putU32 } from '../base/little-endian.ts';
import { Batch, BatchHeader, entryCountOf, walkBatch } from '../lsm/batch.ts';
import { KIND_DELETE_RANGE, KIND_EXPIRING } from '../lsm/entry.ts';
import { expiresMsOf, writeExpiry } from '../lsm/expiry.ts';
import { writeVersionstamps } from '../txn/versionstamp.ts';
import { ByteReader, ByteWriter } from '../wire/byte-cursor.ts';
import { list, shortBytes, struct, varint } from '../wire/fields.ts';
import { commitsToLog, entriesOf } from './change-log/entries.ts';
import { withoutLogKeys } from './change-log/protection.ts';
import type { StoredWrites, TailWrites } from './coordinator/tail.ts';
import type { BatchId, Commit, Version } from './records.ts';

/**
 * A commit's write batch, the offsets in it at which the versionstamp belongs (`stamps`), and the
 * indexes of its range deletes that have no upper bound (`openEnded`).
 */
type CommitWrites = Pick<Commit, 'writes' | 'stamps' | 'openEnded'>;

/** The coordinators' decision on a batch. */
export type BatchOutcome = Pick<StoredWrites, 'timeMs' | 'skipped' | 'isLogged'>;

const LOG_SERVER_FORMAT = list<CommitWrites>(
  struct({ stamps: list(varint, varint), openEnded: list(varint, varint), writes: shortBytes }),
);
const NO_VALUE = new Uint8Array(0);
const EMPTY_HEADER = new Uint8Array(BatchHeader.size);
const scratch = new ByteWriter();
/** The scratch buffer never shrinks, so larger writes get their own. */
const SCRATCH_BYTES_MAX = 2 << 20;

export function batchName({ epoch, number }: BatchId): string {
  return `${epoch}.${number}`;
}

/** Encodes the part of a batch that log servers hold. */
export function encodeContents(commits: readonly Commit[]): Uint8Array {
  scratch.clear();
  LOG_SERVER_FORMAT.write(scratch, commits);
  return scratch.take();
}

/** Returns a commit with the same keys and expiry times, which is all that coordinators need. */
export function withoutValues(commit: Commit): Commit {
  const { writes } = commit;
  const keys = new Batch(64);
  const stampOffsets: number[] = [];
  let entryAt = BatchHeader.size;
  walkBatch(writes, (kind, keyAt, keyEnd, valueAt, valueEnd) => {
    const key = writes.subarray(keyAt, keyEnd);
    // A versionstamp in a key keeps its offset within the entry, which will start at `keys.size`.
    // A versionstamp in a value is dropped with the value.
    for (const at of commit.stamps)
      if (at >= keyAt && at < keyEnd) stampOffsets.push(at - entryAt + keys.size);
    if (kind === KIND_DELETE_RANGE) keys.deleteRange(key, writes.subarray(valueAt, valueEnd));
    else if (kind === KIND_EXPIRING)
      keys.putExpiring(key, NO_VALUE, expiresMsOf(writes.subarray(valueAt)));
    else keys.put(key, NO_VALUE);
    entryAt = valueEnd;
  });
  return { ...commit, stamps: stampOffsets, writes: keys.bytes };
}

/** Returns the writes with their versionstamps filled in and their expiry times made absolute. */
export function resolveWrites(
  { writes, stamps, openEnded }: CommitWrites,
  version: Version,
  position: number,
  timeMs: number,
): TailWrites {
  const expiryOffsets: number[] = [];
  walkBatch(writes, (kind, _keyAt, _keyEnd, valueAt) => {
    if (kind === KIND_EXPIRING) expiryOffsets.push(valueAt);
  });
  if (stamps.length === 0 && expiryOffsets.length === 0) return { batch: writes, openEnded };
  const batch = copyOf(writes);
  writeVersionstamps(batch, stamps, version, position);
  for (const at of expiryOffsets) writeExpiry(batch, at, timeMs + expiresMsOf(batch.subarray(at)));
  return { batch, openEnded };
}

/** Returns what a batch from `encodeContents` has written at `version`. */
export function resolveContents(
  contents: Uint8Array,
  version: Version,
  outcome: BatchOutcome,
): TailWrites {
  const { timeMs, skipped } = outcome;
  const isSkipped = new Set(skipped);
  const resolved = LOG_SERVER_FORMAT.read(new ByteReader(contents)).map((commit, position) =>
    resolveWrites(commit, version, position, timeMs),
  );
  return writesOfVersion(
    resolved.filter((_, position) => !isSkipped.has(position)),
    version,
    outcome,
  );
}

/** Joins the writes of the transactions that committed, and adds their entries in the change log. */
export function writesOfVersion(
  committed: readonly TailWrites[],
  version: Version,
  { timeMs, skipped, isLogged }: BatchOutcome,
): TailWrites {
  if (!isLogged) return concatWrites(committed);
  const entries = entriesOf(commitsToLog(committed, skipped), version, timeMs);
  return concatWrites([...committed.map(withoutLogKeys), entries]);
}

/** Joins the writes of several commits, in order. */
function concatWrites(parts: readonly TailWrites[]): TailWrites {
  if (parts.length === 1) return parts[0] as TailWrites;
  const sizeBytes = parts.reduce((sum, { batch }) => sum + batch.length, 0);
  const writer = sizeBytes > SCRATCH_BYTES_MAX ? new ByteWriter(sizeBytes) : scratch;
  writer.clear();
  writer.raw(EMPTY_HEADER);
  for (const { batch } of parts) writer.raw(batch.subarray(BatchHeader.size));
  const batch = writer.take();
  const openEnded: number[] = [];
  let count = 0;
  for (const part of parts) {
    // A part's entry indexes shift by the number of entries before it.
    for (const index of part.openEnded) openEnded.push(count + index);
    count += entryCountOf(part.batch);
  }
  putU32(batch, BatchHeader.at.count, count);
  return { batch, openEnded };
}
