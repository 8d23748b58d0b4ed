// The version in package.json, located from either the sources or the compiled package.

import { existsSync, readFileSync } from 'node:fs';

export const VERSION: string = readVersion();

function readVersion(): string {
  let directory = new URL('..', import.meta.url);
  // lib/ has its own package.json, which has no version.
  while (!existsSync(new URL('LICENSE', directory))) directory = new URL('..', directory);
  return JSON.parse(readFileSync(new URL('package.json', directory), 'utf8')).version;
}
