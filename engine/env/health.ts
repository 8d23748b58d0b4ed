// Tracks whether a store can still safely write to its files.
//
// Some failures change nothing, so the call throws and can be retried. Examples are an append to a
// full disk, a lack of file descriptors, a failed read, and a failed table write whose output is
// discarded. Other failures, such as a failed sync or an append with an unknown outcome, leave the
// disk in an unknown state. The store then stops writing, because later writes could depend on data
// that is missing. Reopening the database recovers the actual state.

import { FerrisError, isFerrisError } from '../base/errors.ts';
import type { Files } from './files.ts';

export class Health {
  readonly #files: Files;
  #failure: FerrisError | undefined;

  constructor(files: Files) {
    this.#files = files;
  }

  /** False after a failure with an unknown outcome. */
  get mayWrite(): boolean {
    return this.#failure === undefined && this.#files.failure === undefined;
  }

  /** @throws FERRIS_IO, or the file system's `failure`, after a failure with an unknown outcome */
  assertMayWrite(): void {
    if (this.#files.failure !== undefined) throw this.#files.failure;
    if (this.#failure === undefined) return;
    const message =
      'an earlier write failed and may or may not be on the disk; close and open the database again';
    throw new FerrisError('FERRIS_IO', message, this.#failure.place, this.#failure);
  }

  /** Runs a change to the log or manifest, and blocks later writes if its outcome is unknown. */
  guard<T>(change: () => T): T {
    try {
      return change();
    } catch (error) {
      if (!isCleanFailure(error)) this.#failure ??= asFailure(error);
      throw error;
    }
  }
}

/** Reports whether `error` guarantees that the failed operation changed nothing. */
export function isCleanFailure(error: unknown): boolean {
  if (!isFerrisError(error)) return false;
  const { code, place } = error;
  return code === 'FERRIS_NO_SPACE' || code === 'FERRIS_TOO_LARGE' || place.unopened === true;
}

/** Returns the error for a database that the browser deleted while it was open. */
export function storageRemoved(cause?: unknown): FerrisError {
  const message =
    'the browser deleted this database, as it does when site data is cleared; reload the page, or close the database and open it again, to start with an empty one';
  return new FerrisError('FERRIS_IO', message, { removed: true }, cause);
}

function asFailure(error: unknown): FerrisError {
  if (isFerrisError(error)) return error;
  return new FerrisError('FERRIS_IO', `a write was interrupted (${error})`, {}, error);
}
