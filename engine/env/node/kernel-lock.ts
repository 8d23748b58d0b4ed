// A file lock that the operating system holds and releases when the process exits.
//
// Node has no file locking API, so this module uses its built-in SQLite. An exclusive transaction
// locks the file, and a reader then gets SQLITE_BUSY. Nothing is ever written to the file.
//
// 1. The lock works between containers on one machine, because they share the kernel.
// 2. It is unavailable on file systems without locks.
// 3. It is a POSIX lock, which a process loses when it closes any descriptor for the file, for
//    example while copying the directory. It is therefore not relied on within one container.

import { existsSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';

/** SQLITE_BUSY, which means that another connection holds a lock. */
const BUSY = 5;

/** Keeps the connections reachable, because garbage collection would close and unlock them. */
const held = new Set<DatabaseSync>();

export class KernelLock {
  readonly #database: DatabaseSync;

  private constructor(database: DatabaseSync) {
    this.#database = database;
    held.add(database);
  }

  /** Locks an empty file. Returns undefined if the lock is unavailable. */
  static take(path: string): KernelLock | undefined {
    let database: DatabaseSync | undefined;
    try {
      database = new DatabaseSync(path);
      // An on-disk journal would add another file to the directory.
      database.exec('PRAGMA journal_mode = MEMORY; BEGIN EXCLUSIVE');
      return new KernelLock(database);
    } catch {
      database?.close();
      return undefined;
    }
  }

  release(): void {
    held.delete(this.#database);
    this.#database.close();
  }
}

/** Reports whether another process has locked the file. */
export function isLocked(path: string): boolean {
  let database: DatabaseSync | undefined;
  try {
    database = new DatabaseSync(path, { readOnly: true });
    database.exec('SELECT 1 FROM sqlite_schema');
    return false;
  } catch (error) {
    if ((error as { errcode?: number }).errcode === BUSY) return true;
    return existsSync(path); // an unreadable file may be locked, unless it was removed
  } finally {
    database?.close();
  }
}
