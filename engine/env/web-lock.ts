// One opener at a time, in all tabs and workers of a site: a Web Lock, which the
// browser gives back by itself when a tab is closed or crashes.
//
// Browsers have them in secure contexts only. On a page that came over plain http from another
// machine there are none, and what holds the files must keep others out (connection.ts).

import { FerrisError } from '../base/errors.ts';

/**
 * So long others may still hold what they are about to let go of: a tab that was closed and a
 * worker that was ended are gone a moment later.
 */
export const LETTING_GO_MS = 1000;

/** Gives the lock back; resolves when somebody else can have it. */
export type Release = () => Promise<void>;

/**
 * Takes the lock of a database; undefined where there are no Web Locks.
 * @throws FERRIS_LOCKED when somebody has it; FERRIS_UNSUPPORTED where site data are blocked
 */
export async function takeWebLock(kind: string, name: string): Promise<Release | undefined> {
  const locks = globalThis.navigator?.locks as LockManager | undefined;
  if (locks === undefined) return undefined;
  const release = await take(locks, `ferrisdb:${kind}:${name}`);
  if (release === undefined) throw lockedElsewhere(name);
  return release;
}

/** What the second opener is told. */
export function lockedElsewhere(name: string): FerrisError {
  const message = `the database "${name}" is open in another tab or worker, or already in this page (after a hot reload, for example); close it there and try again, or reuse the open instance`;
  return new FerrisError('FERRIS_LOCKED', message);
}

function take(locks: LockManager, key: string): Promise<Release | undefined> {
  return new Promise((resolve, reject) => {
    const patience = new AbortController();
    const timer = setTimeout(() => patience.abort(), LETTING_GO_MS);
    const request = locks.request(key, { signal: patience.signal }, () => {
      clearTimeout(timer);
      return new Promise<void>((letGo) => {
        resolve(async () => {
          letGo();
          await request;
        });
      });
    });
    request.catch((error: Error) => {
      clearTimeout(timer);
      if (patience.signal.aborted) resolve(undefined);
      else reject(refused(error));
    });
  });
}

function refused(error: Error): Error {
  if (error.name !== 'SecurityError') return error;
  const message = `the browser keeps no data for this page (${error.message}); allow it to, or use memoryFiles()`;
  return new FerrisError('FERRIS_UNSUPPORTED', message, {}, error);
}
