// Access to a store's current log, for runs that choose which of its bytes survive a power cut.

import { type Files, MemoryFiles, readWholeFile, type Store, walName } from '../../kit/engine.ts';

export function logBytesOf(files: Files, store: Store): Uint8Array {
  return readWholeFile(files, walName(store.logNumber));
}

/** Returns a copy of the store's files in which the log has these bytes. */
export function withLog(files: Files, store: Store, log: Uint8Array): Files {
  const copy = new MemoryFiles();
  for (const name of files.list()) {
    const file = copy.create(name);
    file.append(name === walName(store.logNumber) ? log : readWholeFile(files, name));
    file.close();
  }
  return copy;
}
