// Locates the files in tests/fixtures/released, which has one directory for each release.

import { cpSync, globSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isSystemFile } from '../support/system-files.ts';

const RELEASED = join(import.meta.dirname, '../fixtures/released');

/** Lists a directory of fixtures. */
export function fixtureNames(directory: string): string[] {
  return readdirSync(directory).filter((name) => !isSystemFile(name));
}

/** Copies a file or a directory of a release. */
export function copyFixture(release: string, name: string, target: string): void {
  const filter = (path: string) => !isSystemFile(path);
  cpSync(fixturePath(release, name), target, { recursive: true, filter });
}

/** Returns the releases that have this file. @throws if there is none */
export function releasesWith(name: string): string[] {
  const paths = globSync(`*/${name}`, { cwd: RELEASED });
  if (paths.length === 0) throw new Error(`no release has ${name}`);
  return paths.map((path) => dirname(path)).sort();
}

/** Returns one release for each distinct content of this file, so that slow checks run once. */
export function releasesWithDistinct(name: string): string[] {
  const releases = releasesWith(name);
  const contents = releases.map((release) => readFileSync(fixturePath(release, name), 'hex'));
  return releases.filter((_, index) => contents.indexOf(contents[index]!) === index);
}

export function fixturePath(release: string, name: string): string {
  return join(RELEASED, release, name);
}

/** Parses a JSON file. */
export function readFixture(release: string, name: string) {
  return JSON.parse(readFileSync(fixturePath(release, name), 'utf8'));
}
