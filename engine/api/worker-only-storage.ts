// Identifies the storage backends that a page can use only through a worker.

import { FerrisError } from '../base/errors.ts';
import type { FilesKind } from '../env/files.ts';

/** Reports whether a store on this storage backend needs a worker, as OPFS does on a page. */
export function runsInWorker(kind: FilesKind): boolean {
  return kind === 'opfs' && typeof document !== 'undefined';
}

/** Returns the error for a function-valued option, which cannot be sent to a worker. */
export function functionOptionError(option: string): FerrisError {
  const message = `cannot send the \`${option}\` function to the worker that runs an OPFS store; call open in your own worker, or use idbFiles`;
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
