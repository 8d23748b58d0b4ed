// A lock on a file that the operating system keeps, and ends with its process.
//
// Node has no call for it, but its SQLite takes one: a transaction that excludes others locks the
// file, and one that would read it is told that it is busy. Nothing is ever written to the file.
//
// 1. It holds between containers of one machine, which share the kernel and nothing else.
// 2. Node before 22.13 has no SQLite; some file systems have no locks. Then there is none.
// 3. These are the locks of POSIX: a process loses its own as soon as it closes the file, however it
//    had opened it, as when it copies the directory. So within a container they prove nothing.

import { existsSync } from 'node:fs';
import type { DatabaseSync } from 'node:sqlite';

/** SQLITE_BUSY: somebody else has a lock. */
const BUSY = 5;

/** Closing it is what unlocks the file, and so does the garbage collector if nobody refers to it. */
const held = new Set<DatabaseSync>();

export class KernelLock {
  readonly #database: DatabaseSync;

  private constructor(database: DatabaseSync) {
    this.#database = database;
    held.add(database);
  }

  /** Locks an empty file; undefined where that can't be had. */
  static take(path: string): KernelLock | undefined {
    const sqlite = loadSqlite();
    if (sqlite === undefined) return undefined;
    let database: DatabaseSync | undefined;
    try {
      database = new sqlite.DatabaseSync(path);
      // A journal on the disk would be one file more.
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

/** Whether another process has locked the file; undefined where that can't be found out. */
export function isLocked(path: string): boolean | undefined {
  const sqlite = loadSqlite();
  if (sqlite === undefined) return undefined;
  let database: DatabaseSync | undefined;
  try {
    database = new sqlite.DatabaseSync(path, { readOnly: true });
    database.exec('SELECT 1 FROM sqlite_schema');
    return false;
  } catch (error) {
    if ((error as { errcode?: number }).errcode === BUSY) return true;
    return existsSync(path); // it can't be read, so it may be locked; or its owner has left
  } finally {
    database?.close();
  }
}

function loadSqlite(): typeof import('node:sqlite') | undefined {
  // Node 22 and 24 warn that it is experimental, which nobody who opens a database can help.
  const { emitWarning } = process;
  process.emitWarning = () => {};
  try {
    return process.getBuiltinModule?.('node:sqlite');
  } catch {
    return undefined; // a Node that was built without it
  } finally {
    process.emitWarning = emitWarning;
  }
}
