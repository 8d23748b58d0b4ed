// The browser entry point of `ferrisdb`. It exports the same names as node.ts, so that a program
// written for both platforms can be bundled.

import { FerrisError } from '../engine/base/errors.ts';
import type { FilesSource } from '../engine/env/files.ts';

export { openLazy } from '../engine/api/open-lazy.ts';
export * from '../engine/public.ts';

/** Unavailable in browsers, which have no TCP sockets. @throws FERRIS_UNSUPPORTED */
export async function connect(cluster: string): Promise<never> {
  const message = `connect("${cluster}") needs Node; from a browser, send requests to your own server and connect there`;
  throw new FerrisError('FERRIS_UNSUPPORTED', message);
}

/** Unavailable in browsers, which have no directories. @throws FERRIS_UNSUPPORTED */
export function nodeFiles(directory: string): FilesSource {
  const message = `nodeFiles("${directory}") needs Node; in a browser use opfsFiles(name)`;
  throw new FerrisError('FERRIS_UNSUPPORTED', message);
}

/** Unavailable in browsers, which have no directories. @throws FERRIS_UNSUPPORTED */
export async function writeArchive(): Promise<never> {
  throw new FerrisError(
    'FERRIS_UNSUPPORTED',
    'an archive needs Node; in a browser use db.backup()',
  );
}

/** Unavailable in browsers, which have no directories. @throws FERRIS_UNSUPPORTED */
export async function restoreArchive(): Promise<never> {
  throw new FerrisError('FERRIS_UNSUPPORTED', 'an archive needs Node; in a browser use restore()');
}
