// Resolves the location of a Level database. A location is a storage backend or, as in other Level
// implementations, a string that names a directory in Node or a database in a browser.

import { FerrisError } from '../base/errors.ts';
import type { FilesSource } from '../env/files.ts';
import { opfsFiles } from '../env/opfs/files-opfs.ts';
import { missing } from './checks.ts';

/** A directory (Node), a database name (browsers) or a storage backend. */
export type LevelLocation = string | FilesSource<string>;

/** @throws FERRIS_INVALID_ARGUMENT unless `location` is a storage backend or a non-empty string */
export function checkLocation(location: LevelLocation): LevelLocation {
  if (typeof location === 'string' && location !== '') return location;
  if (typeof (location as FilesSource | undefined)?.mount === 'function') return location;
  const message = "location must be a name or a storage backend, such as 'shop' or memoryFiles()";
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

export function filesKind(location: LevelLocation): string {
  if (typeof location !== 'string') return location.kind;
  return isNode() ? 'node' : 'opfs';
}

export async function filesAt(
  location: LevelLocation,
  mayCreate = true,
): Promise<FilesSource<string>> {
  if (typeof location !== 'string') return location;
  if (!isNode()) return opfsFiles(location);
  if (!mayCreate && !process.getBuiltinModule('node:fs').existsSync(location))
    throw missing(location);
  const { nodeFiles } = await import('../env/node/files-node.ts'); // browsers cannot load this
  return nodeFiles(location);
}

function isNode(): boolean {
  const { process } = globalThis as { process?: { versions?: { node?: string } } };
  return process?.versions?.node !== undefined && typeof document === 'undefined';
}
