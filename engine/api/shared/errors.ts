// The errors that are specific to a shared database.

import { FerrisError } from '../../base/errors.ts';

export function closed(): FerrisError {
  return new FerrisError('FERRIS_CLOSED', 'this database is closed; reopen it to continue');
}

export function destroyed(name: string): FerrisError {
  const message = `the database "${name}" was closed by destroy() in this or another tab; open it again to start with an empty one`;
  return new FerrisError('FERRIS_CLOSED', message);
}

/** For a write that was in flight when its link ended, and whose outcome no receipt shows. */
export function unknownOutcome(): FerrisError {
  const message =
    'the tab that ran the database closed or stopped responding before it acknowledged this write; check whether the write took effect before retrying it';
  return new FerrisError('FERRIS_UNKNOWN_OUTCOME', message);
}

export function unresponsive(name: string): FerrisError {
  const message = `the tab or worker that runs the database "${name}" is not responding; switch to that tab or close it, and try again`;
  return new FerrisError('FERRIS_LOCKED', message);
}

export function movedToMemory(name: string): FerrisError {
  const message = `the tab or worker that now runs the database "${name}" cannot use its storage; close it, and try again`;
  return new FerrisError('FERRIS_LOCKED', message);
}

/** For a store that is locked by an opener that does not serve others. */
export function notShared(name: string, cause: unknown): FerrisError {
  const message = `the database "${name}" is open in another tab or worker, or already in this page, and is not shared there; close it there, or pass { shared: true } to every open (sharing between tabs requires HTTPS or localhost)`;
  return new FerrisError('FERRIS_LOCKED', message, {}, cause);
}

/** For state that only the previous owner had. */
export function lostInTakeover(what: 'snapshot' | 'scan' | 'backup' | 'import'): FerrisError {
  const message = `this ${what} ended because the database moved to another tab; start a new one`;
  return new FerrisError('FERRIS_TOO_OLD', message);
}
