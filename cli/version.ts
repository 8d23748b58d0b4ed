// The version in package.json, located from either the sources or the compiled package.

import { readFileSync } from 'node:fs';

/** In the compiled package the nearest package.json is lib/package.json, which has no version. */
export const VERSION: string =
  versionIn('../package.json') ?? versionIn('../../package.json') ?? 'unknown';

function versionIn(path: string): string | undefined {
  return JSON.parse(readFileSync(new URL(path, import.meta.url), 'utf8')).version;
}
