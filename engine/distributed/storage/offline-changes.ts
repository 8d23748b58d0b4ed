// Detects that a tool changed a storage server's store while the server was stopped. Such a store
// has valid checksums, but it may no longer match the other replicas. Both checks rely only on
// properties that the stores of every release have.

import { FerrisError } from '../../base/errors.ts';
import { LEVELS } from '../../lsm/manifest/version.ts';
import type { Store } from '../../lsm/store.ts';
import { IDENTITY_KEY, PROGRESS_KEY } from './keys.ts';

/** @throws FERRIS_CORRUPTION if the store was repaired or written to offline */
export function assertUnchanged(store: Store): void {
  if (wasRepaired(store)) throw changed('"repair" has rewritten the store');
  if (!endsWithServerWrite(store)) throw changed('another program has written to the store');
}

/**
 * `repair` writes all of its tables to the last level. Compaction reaches that level only after the
 * level above it has filled up, which takes hundreds of gigabytes.
 */
function wasRepaired(store: Store): boolean {
  const { levels, deepestLevel } = store.parts().runs.current;
  return deepestLevel === LEVELS - 1 && levels[LEVELS - 2]?.length === 0;
}

/** Every batch that a storage server writes ends with its progress or its ID. */
function endsWithServerWrite(store: Store): boolean {
  if (store.lastSequence === 0) return true;
  const beforeLastEntry = store.snapshot(store.lastSequence - 1);
  try {
    return beforeLastEntry.hasChanged(PROGRESS_KEY) || beforeLastEntry.hasChanged(IDENTITY_KEY);
  } finally {
    beforeLastEntry.release();
  }
}

function changed(cause: string): FerrisError {
  return new FerrisError('FERRIS_CORRUPTION', `${cause}, so keys may be missing or wrong`);
}
