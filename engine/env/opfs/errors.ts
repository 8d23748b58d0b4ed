// What a browser throws when it is asked for files, said in the engine's words.

import { type ErrorPlace, FerrisError, isFerrisError } from '../../base/errors.ts';

/** Runs `action`; what the browser throws becomes a FerrisError. */
export function attempt<T>(what: string, place: ErrorPlace, action: () => T): T {
  try {
    return action();
  } catch (error) {
    throw opfsError(what, place, error);
  }
}

/** What the browser threw, as a FerrisError that says what was tried. */
export function opfsError(what: string, place: ErrorPlace, error: unknown): FerrisError {
  if (isFerrisError(error)) return error;
  const { name, message } = error as Error;
  if (isFull(error)) {
    // What was written last may have to be written again before the deletion counts; opening does that.
    const full = `could not ${what}: the site's storage quota is full; delete something, then close the database and open it again`;
    return new FerrisError('FERRIS_NO_SPACE', full, place, error);
  }
  if (name === 'NotSupportedError') {
    const missing = `this browser has a private file system without synchronous access (${message}); use idbFiles() or memoryFiles()`;
    return new FerrisError('FERRIS_UNSUPPORTED', missing, {}, error);
  }
  if (name === 'NoModificationAllowedError') {
    const locked = `could not ${what}: another tab or worker holds its files; close it there, then try again`;
    return new FerrisError('FERRIS_LOCKED', locked, place, error);
  }
  return new FerrisError('FERRIS_IO', `could not ${what}: ${message}`, place, error);
}

/** Whether this is what a browser throws when the site's quota is full. */
export function isFull(error: unknown): boolean {
  return (error as Error).name === 'QuotaExceededError';
}
