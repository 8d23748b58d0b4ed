// Notes that a page leaves in `localStorage` for the next opener of an OPFS database. It is the only
// storage that a page can write synchronously. It can be blocked or full, and workers do not have
// it, so these functions ignore every error.

import { escapeName } from '../name-escape.ts';

/** Returns an unused key. Each note has its own, because `localStorage` has no transactions. */
export function newNoteKey(name: string): string {
  return prefixOf(name) + Math.random().toString(36).slice(2);
}

/** Stores a note, or removes it if `note` is undefined. */
export function setNote(key: string, note: string | undefined): void {
  withStorage((storage) => (note ? storage.setItem(key, note) : storage.removeItem(key)));
}

/** Returns a database's notes by key. */
export function readNotes(name: string): Map<string, string> {
  const notes = new Map<string, string>();
  withStorage((storage) => {
    const prefix = prefixOf(name);
    for (const key of Object.keys(storage))
      if (key.startsWith(prefix)) notes.set(key, storage.getItem(key) ?? '');
  });
  return notes;
}

export function removeNotes(name: string): void {
  for (const key of readNotes(name).keys()) setNote(key, undefined);
}

function prefixOf(name: string): string {
  return `ferrisdb:last-writes/${escapeName(name)}/`;
}

function withStorage(use: (storage: Storage) => void): void {
  try {
    if (typeof document !== 'undefined') use(localStorage);
  } catch {
    // The database works without notes.
  }
}
