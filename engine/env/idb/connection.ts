// Opens an exclusive connection to an IndexedDB database.
//
// A Web Lock normally provides the exclusion (web-lock.ts). Without Web Locks, each opener
// increments the database's version instead, which IndexedDB allows only if no other connection is
// open. The version has no other meaning here.
//
// 1. The browser closes the connections of a tab that is closed or crashes, which frees the lock.
// 2. The first release always requests version 1 and is excluded in both directions: its connection
//    blocks an upgrade, and it cannot open an upgraded database.
// 3. A blocked request cannot be canceled, so it is abandoned: when it finally runs, it aborts and
//    closes. Until then, IndexedDB queues later requests behind it without firing any event, so a
//    timeout is treated as a held lock.
// 4. A deletion can be delayed but not refused, and it also deletes whatever is written during the
//    delay. A connection that blocks a deletion therefore closes immediately and reports that the
//    data is gone.

import { type DBSchema, deleteDB, type IDBPDatabase, openDB } from 'idb';
import { FerrisError, isFerrisError } from '../../base/errors.ts';
import { storageRemoved } from '../health.ts';
import { limitWait, rethrowTimeout } from '../watchdog.ts';
import { hasWebLocks, lockedElsewhere, RELEASE_WAIT_MS, takeWebLock } from '../web-lock.ts';

interface Schema extends DBSchema {
  names: { key: number; value: { id: number; name: string } };
  pieces: { key: [id: number, offset: number]; value: Uint8Array };
}

export type Database = IDBPDatabase<Schema>;

/** Without Web Locks, a request with no event for this long is assumed to be queued (rule 3). */
const QUEUED_TIMEOUT_MS = 3000;

/** Called with the reason if the connection is closed by anything other than its owner. */
type OnTerminated = (reason: Error) => void;

/**
 * Connects to a database, creating it if necessary.
 * @param hasLock true if a Web Lock already excludes other connections
 * @throws FERRIS_LOCKED if it is open elsewhere, FERRIS_UNSUPPORTED, or the browser's error
 */
export async function connect(
  name: string,
  hasLock: boolean,
  onTerminated: OnTerminated,
): Promise<Database> {
  let version: number | undefined;
  for (;;) {
    const attempt = new OpenAttempt(name, onTerminated);
    const database = await attempt.open(version, hasLock);
    if (hasLock || (version !== undefined && attempt.hasUpgraded)) return database;
    // Not exclusive yet: this attempt only read the version, or another opener upgraded first.
    version = database.version + 1;
    database.close();
  }
}

/** Reports whether it is certain that a database does not exist. */
export async function isAbsentFromIdb(name: string): Promise<boolean> {
  const existing = await limitWait('IndexedDB', indexedDB.databases()).catch(rethrowTimeout);
  return existing?.every((found) => found.name !== databaseName(name)) ?? false;
}

/** Returns the names of this site's databases in IndexedDB, or none if it cannot list them. */
export async function namesInIdb(): Promise<string[]> {
  if (globalThis.indexedDB === undefined) return [];
  const existing = await limitWait('IndexedDB', indexedDB.databases()).catch(rethrowTimeout);
  const prefix = databaseName('');
  return (existing ?? []).flatMap(({ name }) =>
    name?.startsWith(prefix) ? name.slice(prefix.length) : [],
  );
}

/**
 * Runs `use` on a connection that is not exclusive. Returns undefined if the database does not exist
 * or cannot be used, and never creates it.
 * @throws BrowserTimeout
 */
export async function peek<T>(
  name: string,
  use: (database: Database) => Promise<T>,
): Promise<T | undefined> {
  try {
    if (await isAbsentFromIdb(name)) return undefined;
    const attempt = new OpenAttempt(name, () => {});
    attempt.mayUpgrade = false;
    const database = await attempt.open(undefined, hasWebLocks());
    return await limitWait('IndexedDB', use(database)).finally(() => database.close());
  } catch (error) {
    return rethrowTimeout(error);
  }
}

/** Deletes a database if it exists. @throws as `connect` does */
export async function destroyIdb(name: string): Promise<void> {
  requireIndexedDb();
  const release = await takeWebLock('idb', name);
  try {
    await remove(name, release !== undefined);
  } catch (error) {
    throw idbError(`delete the database "${name}"`, error);
  } finally {
    await release?.();
  }
}

/** @throws FERRIS_UNSUPPORTED if there is no IndexedDB */
export function requireIndexedDb(): void {
  if (globalThis.indexedDB !== undefined) return;
  throw new FerrisError(
    'FERRIS_UNSUPPORTED',
    'IndexedDB is not available; use memoryFiles(), or nodeFiles() in Node',
  );
}

/** Converts a browser error to a FerrisError that names the failed operation. */
export function idbError(what: string, error: unknown): FerrisError {
  if (isFerrisError(error)) return error;
  const { name, message } = error as Error;
  if (name === 'QuotaExceededError') {
    const full = `could not ${what}: the site's storage quota is full, and deleting also needs space; copy the data with scan(), call destroy({ force: true }) on the files, wait five seconds, open the database again and write the data back`;
    return new FerrisError('FERRIS_NO_SPACE', full, {}, error);
  }
  // A marker that should be missing exists; see records.ts.
  const reason =
    name === 'ConstraintError' ? 'another tab has opened the database; reload this page' : message;
  return new FerrisError('FERRIS_IO', `could not ${what}: ${reason}`, {}, error);
}

async function remove(name: string, hasLock: boolean): Promise<void> {
  const own = hasLock ? undefined : await connect(name, false, () => {});
  const deletion = unlessBlocked(
    (blocked) => deleteDB(databaseName(name), { blocked }),
    () => stillOpen(name),
  );
  // Close only after requesting the deletion, so that any later opener is queued behind it.
  own?.close();
  await deletion;
}

function databaseName(name: string): string {
  return `ferrisdb:${name}`;
}

/** One request to open a database, which is abandoned if it is blocked for too long. */
class OpenAttempt {
  /** True if the request upgraded the database, which proves that it had no other connection. */
  hasUpgraded = false;
  /** If false, the request fails rather than create or upgrade the database. */
  mayUpgrade = true;
  readonly #name: string;
  readonly #onTerminated: OnTerminated;

  constructor(name: string, onTerminated: OnTerminated) {
    this.#name = name;
    this.#onTerminated = onTerminated;
  }

  /** Opens the database at `version`, or at its current version if that is undefined. */
  async open(version: number | undefined, hasLocks: boolean): Promise<Database> {
    const timeoutMs = hasLocks ? undefined : QUEUED_TIMEOUT_MS;
    let opening: Promise<Database> | undefined;
    const request = (blocked: () => void) => {
      opening = this.#request(version, blocked);
      return opening;
    };
    try {
      return await unlessBlocked(request, () => lockedElsewhere(this.#name), timeoutMs);
    } catch (error) {
      this.mayUpgrade = false;
      opening?.then((database) => database.close()).catch(() => {});
      throw this.#reason(error);
    }
  }

  #request(version: number | undefined, blocked: () => void): Promise<Database> {
    return openDB<Schema>(databaseName(this.#name), version, {
      upgrade: (database, _old, _new, transaction) => {
        if (!this.mayUpgrade) {
          transaction.done.catch(() => {}); // the abort is expected
          transaction.abort();
          return;
        }
        this.hasUpgraded = true;
        if (database.objectStoreNames.length > 0) return;
        database.createObjectStore('names', { keyPath: 'id' });
        database.createObjectStore('pieces');
      },
      blocked,
      blocking: (_version, wanted, event) => {
        // An upgrade is another opener trying to take the lock, so it has to wait.
        if (wanted !== null) return;
        (event.target as IDBDatabase).close();
        this.#onTerminated(new Error('the database was deleted by another tab or the browser'));
      },
      terminated: () => this.#onTerminated(storageRemoved()),
    });
  }

  #reason(error: unknown): unknown {
    const { name } = error as Error;
    if (name === 'VersionError') return lockedElsewhere(this.#name); // other openers upgraded twice
    if (name !== 'InvalidStateError' && name !== 'SecurityError') return error;
    const message = `the browser denied access to IndexedDB (${error}); use memoryFiles()`;
    return new FerrisError('FERRIS_UNSUPPORTED', message, {}, error);
  }
}

/** Awaits a request. Rejects if it stays blocked, or gets no event within `timeoutMs`. */
function unlessBlocked<T>(
  request: (blocked: () => void) => Promise<T>,
  timeoutError: () => FerrisError,
  timeoutMs?: number,
): Promise<T> {
  return new Promise((resolve, reject) => {
    const timeOut = () => reject(timeoutError());
    let timer = timeoutMs === undefined ? undefined : setTimeout(timeOut, timeoutMs);
    const blocked = () => {
      clearTimeout(timer);
      timer = setTimeout(timeOut, RELEASE_WAIT_MS);
    };
    limitWait('IndexedDB', request(blocked))
      .then(resolve, reject)
      .finally(() => clearTimeout(timer));
  });
}

function stillOpen(name: string): FerrisError {
  const message = `the database "${name}" is still open elsewhere; it will be deleted when it is closed there`;
  return new FerrisError('FERRIS_LOCKED', message);
}
