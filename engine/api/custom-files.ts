// Ensures that an application's storage code, which may encrypt, is not skipped
// (docs/decisions/0078). shared/files-terms.ts does the same for a shared database.
//
//                               wrapFiles       a `mount` of the application
//     OPFS on a page            an error        an error
//     a fallback in IndexedDB   wraps it too    an error

import { FerrisError } from '../base/errors.ts';
import { isThenable } from '../base/options.ts';
import type { FilesSource } from '../env/files.ts';
import { layersOf } from '../env/layers.ts';

/**
 * Checks a backend for which the package's worker will mount plain OPFS.
 * @throws FERRIS_INVALID_ARGUMENT if it has code of the application
 */
export function checkForWorker(call: string, source: FilesSource<string>): void {
  const { customMount, wrappers } = layersOf(source);
  if (customMount === undefined && wrappers.length === 0) return;
  const message = `a page cannot send the wrapper of "${source.name}" to the worker that uses OPFS; call ${call} in your own worker, or wrap idbFiles instead`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

/** @throws FERRIS_UNSUPPORTED if a fallback in IndexedDB cannot use all of the code of `source` */
export function checkForFallback(source: FilesSource<string>): void {
  if (layersOf(source).customMount === undefined) return;
  const message = `the fallback of "${source.name}" in IndexedDB cannot use your own mount; use wrapFiles, which also wraps a fallback`;
  throw new FerrisError('FERRIS_UNSUPPORTED', message);
}

/** @throws FERRIS_INVALID_ARGUMENT unless `source` is a storage backend */
export function checkSource(call: string, source: FilesSource<string> | undefined): void {
  if (typeof source?.mount === 'function' && !isThenable(source)) return;
  const example = call === 'open' ? 'open({ files: memoryFiles() })' : "nodeFiles('data')";
  const detail = isThenable(source) ? 'not a promise; await it first' : `such as ${example}`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', `${call} requires a storage backend, ${detail}`);
}
