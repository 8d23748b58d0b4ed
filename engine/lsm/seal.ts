// Seals the log and the manifest of a store that is about to close.
//
//     |== record ==|== record ==|= seal =|
//                        ^           |
//                        +- durable -+
//
// Only a later record can vouch for an earlier one (wal/replay.ts), so recovery would take damage
// to the last record for a torn tail, and silently return an older state. A seal is a record that
// changes nothing: an empty batch in the log, and an empty edit in the manifest. Every release
// reads both.
//
// 1. The log is sealed only if writes await a flush. Otherwise an import could advance the sequence
//    number without retiring the log, and recovery would then reject the seal's number.
// 2. A seal is synced, because the 'absolute' recovery mode rejects a torn one.

import type { Store } from './store.ts';

/** True if the store is writable, and all of its writes and edits are durable. */
export function isSettled(store: Store): boolean {
  if (!store.isWritable) return false;
  return store.durableSequence >= store.lastSequence && store.parts().manifest.settled;
}

/** Seals a store that `isSettled`. It ignores a failure, because no data depends on a seal. */
export function seal(store: Store): void {
  const { logs, manifest, health } = store.parts();
  const { lastSequence } = store;
  try {
    health.guard(() => {
      if (lastSequence > manifest.version.lastSequence) logs.seal(lastSequence);
      manifest.seal();
    });
  } catch {
    // The files are as valid as after a crash.
  }
}
