// Seals the log and the manifest of a store that is about to close.
//
//     |== record ==|== record ==|= seal =|
//                        ^           |
//                        +- durable -+
//
// Only a later record can vouch for an earlier one (wal/replay.ts), so recovery would take damage
// to the last record for a torn tail, and silently return an older state. A seal is a record that
// changes nothing: an empty batch in the log, and an empty edit in the manifest. Every release
// reads both. A seal is synced too, because the 'absolute' recovery mode rejects a torn one.

import type { Store } from './store.ts';

/** True if the store is writable, and all of its writes and edits are durable. */
export function isSettled(store: Store): boolean {
  if (!store.isWritable) return false;
  return store.durableSequence >= store.lastSequence && store.parts().manifest.settled;
}

/** Does nothing unless the store `isSettled`. It never throws, because no data depends on a seal. */
export function seal(store: Store): void {
  if (!isSettled(store)) return;
  const { logs, manifest, flusher, health } = store.parts();
  const { lastSequence } = store;
  try {
    if (lastSequence > manifest.version.lastSequence) health.guard(() => logs.seal(lastSequence));
    flusher.flushLongLog();
    health.guard(() => manifest.seal());
  } catch {
    // The files are as valid as after a crash.
  }
}
