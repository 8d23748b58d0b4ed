// The identity of a database, which its superblocks record. It lets a checkpoint tell its own earlier
// copy from other data (docs/decisions/0011).
//
//                       32 bits               20 bits
//     a database        a random ID           0
//     its checkpoint    that ID + 1           the low bits of the checkpoint's last sequence number
//
// 1. Zero means unknown. Versions before 0.6.0 write zero, and so does a store without a driver.
// 2. Compaction changes neither part, so a copy that has only been read is still a checkpoint. An
//    import advances the sequence number, after which the copy no longer matches its identity.
// 3. A copy keeps its ID when it is refreshed, so it can have checkpoints of its own.

const SEQUENCE_PART = 2 ** 20;

/** Returns the identity of a new database. @param random a random 32-bit unsigned integer */
export function databaseIdentity(random: number): number {
  return (random || 1) * SEQUENCE_PART;
}

/** Returns the identity of a checkpoint that ends with `lastSequence`. */
export function checkpointIdentity(source: number, lastSequence: number): number {
  if (source === 0) return 0;
  return (idOf(source) + 1) * SEQUENCE_PART + (lastSequence % SEQUENCE_PART);
}

/**
 * Reports whether `target`, which ends with `lastSequence`, is an unmodified checkpoint in the
 * lineage of `source`. Its ID is one greater if it is a checkpoint of the source, equal if the
 * source is a copy of a checkpoint's files, and one less if the source is a checkpoint of it.
 */
export function isCheckpointOf(source: number, target: number, lastSequence: number): boolean {
  const isUnmodified = target % SEQUENCE_PART === lastSequence % SEQUENCE_PART;
  return isUnmodified && source !== 0 && Math.abs(idOf(target) - idOf(source)) <= 1;
}

function idOf(identity: number): number {
  return Math.floor(identity / SEQUENCE_PART);
}
