// node scripts/source-locations.ts
//
// Updates src/site/source/locations.json, from which the build redirects former source pages. It
// adds the current pages, and follows the renames that are committed or staged in git.

import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import type { Locations } from '../src/build/source-redirects.ts';
import { sourceSlug } from '../src/kit/code/source-url.ts';
import { publishedFiles } from '../src/site/source/published.ts';

const FILE = 'src/site/source/locations.json';

/** Returns the old and the new path of each rename that a git command lists. */
function renamesIn(...command: string[]): string[][] {
  const flags = ['--find-renames', '-l0', '--diff-filter=R', '--name-status', '--format='];
  const output = execFileSync('git', [...command, ...flags], { maxBuffer: Infinity });
  return Array.from(String(output).matchAll(/^R\d+\t(.+)\t(.+)$/gm), (match) => match.slice(1));
}

const renames = [...renamesIn('log', '--topo-order', '--reverse'), ...renamesIn('diff', 'HEAD')];

/** Follows a missing file from the last rename of its path. Returns undefined if it is not found. */
function currentPath(path: string): string | undefined {
  const last = renames.findLastIndex(([from]) => from === path);
  let current = path;
  for (const [from, to] of renames.slice(last)) if (from === current) current = to!;
  return existsSync(current) ? current : undefined;
}

const locations: Locations = JSON.parse(readFileSync(FILE, 'utf8'));
for (const path of publishedFiles().keys()) locations[sourceSlug(path)] = path;
for (const [slug, path] of Object.entries(locations)) {
  if (path === null || existsSync(path)) continue;
  const current = currentPath(path);
  if (current !== undefined) locations[slug] = current;
  else {
    console.error(`${path} is missing; in ${FILE}, enter the file that replaces it, or null`);
    process.exitCode = 1;
  }
}
writeFileSync(FILE, `${JSON.stringify(locations, Object.keys(locations).sort(), 2)}\n`);
