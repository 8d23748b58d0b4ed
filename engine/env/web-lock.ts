// A Web Lock that limits a database to one opener across a site's tabs and workers. The browser
// releases it when the tab is closed or crashes.
//
// Web Locks exist only in secure contexts. On a page served over plain HTTP from another machine,
// the storage backend must provide the exclusion itself (idb/connection.ts).

import { FerrisError } from '../base/errors.ts';
import { limitWait, rethrowTimeout } from './watchdog.ts';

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
  if (!hasWebLocks()) return undefined;
  const release = await requestLock(lockName(kind, name), RELEASE_WAIT_MS);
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
  return (await heldLocks())?.includes(lockName(kind, name)) ?? false;
}

export function hasWebLocks(): boolean {
  return globalThis.navigator?.locks !== undefined;
}

/** Lists the locks that any tab or worker holds. Returns undefined if locks are unavailable. */
export async function heldLocks(): Promise<(string | undefined)[] | undefined> {
  if (!hasWebLocks()) return undefined;
  const state = await limitWait('the Web Locks API', navigator.locks.query()).catch(rethrowTimeout);
  return state && (state.held ?? []).map(({ name }) => name);
}

/** Returns the error for a database that is already open. */
export function lockedElsewhere(name: string): FerrisError {
  const message = `the database "${name}" is open in another tab or worker, or already in this page (after a hot reload, for example); close it there and try again, or pass { shared: true } to every open`;
  return new FerrisError('FERRIS_LOCKED', message);
}

function lockName(kind: string, name: string): string {
  return `ferrisdb:${kind}:${name}`;
}

/** Acquires a lock. Returns undefined if it is still held elsewhere after `waitMs`. */
export async function requestLock(key: string, waitMs: number): Promise<Release | undefined> {
  const timeout = new AbortController();
  const timer = setTimeout(() => timeout.abort(), waitMs);
  try {
    return await take(key, { signal: timeout.signal });
  } catch (error) {
    rethrowTimeout(error);
    if (!timeout.signal.aborted) throw refused(error as Error);
    // A slow browser can use up the time even if the lock is free.
    return await take(key, { ifAvailable: true });
  } finally {
    clearTimeout(timer);
  }
}

function take(key: string, options: LockOptions): Promise<Release | undefined> {
  const granted = new Promise<Release | undefined>((resolve, reject) => {
    const request = navigator.locks.request(key, options, (lock) => {
      if (lock === null) return resolve(undefined);
      return new Promise<void>((unlock) => {
        held.set(key, unlock);
        resolve(async () => {
          if (held.get(key) === unlock) held.delete(key);
          unlock();
          // The caller's work is done. If the lock stays held, the next opener reports that.
          await limitWait('the Web Locks API', request).catch(() => {});
        });
      });
    });
    request.catch(reject);
  });
  return limitWait('the Web Locks API', granted, (release) => release?.());
}

function refused(error: Error): Error {
  if (error.name !== 'SecurityError') return error;
  const message = `the browser blocks site data for this page (${error.message}); allow site data, or use memoryFiles()`;
  return new FerrisError('FERRIS_UNSUPPORTED', message, {}, error);
}
