// The identity and the branches of a database, which its superblocks record. They let a checkpoint
// tell an earlier copy of its source from other data (docs/decisions/0011).
//
//     identity          32 bits               20 bits
//     a database        a random ID           0
//     its checkpoint    that ID + 1           the low bits of the checkpoint's last sequence number
//
//     sequence number   1 . . . 40 . . . 75 . . . 90
//     a database        | branch A | branch B    |
//     a copy of it      | branch A | branch C             |
//
// 1. A zero identity means unknown. Versions before 0.6.0 write zero, and so does a store without a
//    driver.
// 2. Compaction changes neither part, so a copy that has only been read is still a checkpoint. An
//    import advances the sequence number, after which the copy no longer matches its identity.
// 3. Every open that changes the tables starts a branch with a random ID, because the files may
//    have been copied. Two databases that have a write in the same branch therefore agree on all
//    writes up to it. PostgreSQL's timelines serve the same purpose.
// 4. For writes that precede the recorded branches, only the identities can be compared.

const SEQUENCE_PART = 2 ** 20;
const BRANCHES_MAX = 100;

/** The writes that follow `afterSequence`, up to the start of the next branch. */
export interface Branch {
  readonly id: number;
  readonly afterSequence: number;
}

export interface Lineage {
  readonly identity: number;
  /** Oldest first. Versions before 0.8.0 record none. */
  readonly branches: readonly Branch[];
}

export const NO_LINEAGE: Lineage = { identity: 0, branches: [] };

/** Returns the identity of a new database. @param random a random 32-bit unsigned integer */
export function databaseIdentity(random: number): number {
  return (random || 1) * SEQUENCE_PART;
}

/** Returns the lineage of a checkpoint that ends with `lastSequence`. */
export function checkpointLineage({ identity, branches }: Lineage, lastSequence: number): Lineage {
  const next = (idOf(identity) + 1) * SEQUENCE_PART + (lastSequence % SEQUENCE_PART);
  return { identity: identity && next, branches };
}

/** Starts the branch `id`, unless it is the current one, and drops a branch that has no writes. */
export function withBranch(branches: readonly Branch[], id: number, afterSequence: number) {
  if (id === 0 || branches.at(-1)?.id === id) return branches;
  const earlier = branches.filter((branch) => branch.afterSequence < afterSequence);
  return [...earlier, { id, afterSequence }].slice(-BRANCHES_MAX);
}

/**
 * Reports whether `target`, which ends with the sequence number `copied`, is an unmodified
 * checkpoint that has no write which `source`, ending with `lastSequence`, lacks.
 */
export function isCheckpointOf(
  source: Lineage,
  lastSequence: number,
  target: Lineage,
  copied: number,
): boolean {
  const isModified = target.identity !== 0 && (target.identity - copied) % SEQUENCE_PART !== 0;
  if (isModified || copied > lastSequence) return false;
  const branch = branchAt(source, copied);
  if (branch !== undefined) return branch === branchAt(target, copied);
  const distance = idOf(target.identity) - idOf(source.identity);
  if (target.identity === 0 || distance === 1) return true;
  // If the source began as a checkpoint, its identity has the low bits of where it diverged.
  const ownWrites = (lastSequence - (source.identity % SEQUENCE_PART)) % SEQUENCE_PART;
  return (distance === 0 || distance === -1) && copied <= lastSequence - ownWrites;
}

function branchAt({ branches }: Lineage, sequence: number): number | undefined {
  return branches.findLast(({ afterSequence }) => afterSequence < sequence)?.id;
}

function idOf(identity: number): number {
  return Math.floor(identity / SEQUENCE_PART);
}
