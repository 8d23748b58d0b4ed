// Converts the browser's OPFS errors to FerrisErrors.

import { type ErrorPlace, FerrisError, isFerrisError } from '../../base/errors.ts';

/** Runs `action` and converts a browser error to a FerrisError. `what` names the operation. */
export function attempt<T>(what: string, place: ErrorPlace, action: () => T): T {
  try {
    return action();
  } catch (error) {
    throw opfsError(what, place, error);
  }
}

/** Converts a browser error to a FerrisError that names the failed operation. */
export function opfsError(what: string, place: ErrorPlace, error: unknown): FerrisError {
  if (isFerrisError(error)) return error;
  const { name, message } = error as Error;
  if (isFull(error)) {
    // The latest writes may need rewriting before a deletion takes effect. Reopening does that.
    const full = `could not ${what}: the site's storage quota is full; delete something, then close the database and open it again`;
    return new FerrisError('FERRIS_NO_SPACE', full, place, error);
  }
  if (name === 'NotSupportedError') {
    const missing = `synchronous access to OPFS is not supported (${message}); use idbFiles() or memoryFiles()`;
    return new FerrisError('FERRIS_UNSUPPORTED', missing, {}, error);
  }
  if (isLockedError(error)) {
    const locked = `could not ${what}: another tab or worker holds its files; close it there, then try again`;
    return new FerrisError('FERRIS_LOCKED', locked, place, error);
  }
  return new FerrisError('FERRIS_IO', `could not ${what}: ${message}`, place, error);
}

/** Reports whether `error` means that the site's storage quota is full. */
export function isFull(error: unknown): boolean {
  return (error as Error).name === 'QuotaExceededError';
}

/** Reports whether `error` means that a file is open elsewhere. */
export function isLockedError(error: unknown): boolean {
  return (error as Error).name === 'NoModificationAllowedError';
}
