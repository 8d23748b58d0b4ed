// Converts Node's system errors to FerrisErrors that name the failed operation.

import { type ErrorPlace, FerrisError, isFerrisError } from '../../base/errors.ts';

/** The codes for a full disk, an exceeded quota and the file size limit (ulimit -f). */
const FULL = ['ENOSPC', 'EDQUOT', 'EFBIG'];

/** Runs `action` and converts a system error to a FerrisError. `what` names the operation. */
export function attempt<T>(what: string, place: ErrorPlace, action: () => T): T {
  try {
    return action();
  } catch (error) {
    throw isFerrisError(error) ? error : failureOf(what, place, error as Error);
  }
}

export function failureOf(what: string, place: ErrorPlace, error: Error): FerrisError {
  const { code, message, syscall } = error as NodeJS.ErrnoException;
  if (code === 'EMFILE' || code === 'ENFILE') {
    const many = `could not ${what}: too many files are open; close some, or raise the limit (ulimit -n), and try again`;
    return new FerrisError('FERRIS_IO', many, { ...place, unopened: true }, error);
  }
  if (code !== undefined && FULL.includes(code)) {
    const full = `could not ${what}: the disk or the quota is full; free some space and try again`;
    return new FerrisError('FERRIS_NO_SPACE', full, place, error);
  }
  if (syscall === 'fsync' && (code === 'EINVAL' || code === 'ENOTSUP')) {
    const refused = `could not ${what}: its file system does not support fsync (${code}), so a power cut could lose files; use a directory on a local disk`;
    return new FerrisError('FERRIS_IO', refused, place, error);
  }
  const found = syscall === 'open' ? { ...place, unopened: true as const } : place;
  return new FerrisError('FERRIS_IO', `could not ${what}: ${message}`, found, error);
}

/** @param loss the result of a `DirectoryCheck` */
export function detachedError(loss: string): FerrisError {
  const message = `${loss} while it was in use, so writing has stopped and the latest writes may be lost; check the directory, and then open it again`;
  return new FerrisError('FERRIS_IO', message, { detached: true });
}

export function readOnlyError(path: string): FerrisError {
  const message = `${path} was opened for reading only; open it without readOnly to change it`;
  return new FerrisError('FERRIS_READ_ONLY', message);
}
