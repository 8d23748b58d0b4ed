// A Web Lock that limits a database to one opener across a site's tabs and workers. The browser
// releases it when the tab is closed or crashes.
//
// Web Locks exist only in secure contexts. On a page served over plain HTTP from another machine,
// the storage backend must provide the exclusion itself (idb/connection.ts).

import { FerrisError } from '../base/errors.ts';

/**
 * The time to wait for a lock or handle that is about to be released. A closed tab or a terminated
 * worker releases its resources after a short delay.
 */
export const RELEASE_WAIT_MS = 1000;

/** Releases the lock and resolves when another opener can acquire it. */
export type Release = () => Promise<void>;

/** The functions that release the locks held by this thread, by lock name. */
const held = new Map<string, () => void>();

/**
 * Acquires a database's lock. Returns undefined if Web Locks are unavailable.
 * @throws FERRIS_LOCKED if the lock is held; FERRIS_UNSUPPORTED if site data is blocked
 */
export async function takeWebLock(kind: string, name: string): Promise<Release | undefined> {
  const locks = globalThis.navigator?.locks as LockManager | undefined;
  if (locks === undefined) return undefined;
  const release = await take(locks, lockName(kind, name));
  if (release === undefined) throw lockedElsewhere(name);
  return release;
}

/**
 * Releases a database's lock without waiting for its volume to close. The caller must ensure that
 * this thread starts no further write to the database.
 */
export function surrenderWebLock(kind: string, name: string): void {
  held.get(lockName(kind, name))?.();
}

/** Reports whether any tab or worker holds a database's lock. */
export async function isWebLockHeld(kind: string, name: string): Promise<boolean> {
  const locks = globalThis.navigator?.locks as LockManager | undefined;
  const state = await locks?.query().catch(() => undefined);
  return state?.held?.some((lock) => lock.name === lockName(kind, name)) ?? false;
}

/** Returns the error for a database that is already open. */
export function lockedElsewhere(name: string): FerrisError {
  const message = `the database "${name}" is open in another tab or worker, or already in this page (after a hot reload, for example); close it there and try again, or pass { shared: true } to every open`;
  return new FerrisError('FERRIS_LOCKED', message);
}

function lockName(kind: string, name: string): string {
  return `ferrisdb:${kind}:${name}`;
}

function take(locks: LockManager, key: string): Promise<Release | undefined> {
  return new Promise((resolve, reject) => {
    const timeout = new AbortController();
    const timer = setTimeout(() => timeout.abort(), RELEASE_WAIT_MS);
    const request = locks.request(key, { signal: timeout.signal }, () => {
      clearTimeout(timer);
      return new Promise<void>((unlock) => {
        held.set(key, unlock);
        resolve(async () => {
          if (held.get(key) === unlock) held.delete(key);
          unlock();
          await request;
        });
      });
    });
    request.catch((error: Error) => {
      clearTimeout(timer);
      if (timeout.signal.aborted) resolve(undefined);
      else reject(refused(error));
    });
  });
}

function refused(error: Error): Error {
  if (error.name !== 'SecurityError') return error;
  const message = `the browser blocks site data for this page (${error.message}); allow site data, or use memoryFiles()`;
  return new FerrisError('FERRIS_UNSUPPORTED', message, {}, error);
}
