// Checks that package-lock.json installs on every supported platform.
//
// When npm updates a lock file, it can omit the native packages of other platforms, and it never
// restores them. The install then succeeds on those platforms, but the tool fails to start.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { expectNone } from './expect-none.ts';

interface Entry {
  readonly version?: string;
  readonly resolved?: string;
  readonly link?: boolean;
  readonly os?: string | string[];
  readonly cpu?: string | string[];
  readonly libc?: string | string[];
  readonly dependencies?: Record<string, string>;
  readonly devDependencies?: Record<string, string>;
  readonly optionalDependencies?: Record<string, string>;
}

const PLATFORMS = ['x64', 'arm64'].flatMap((cpu) => [
  { os: 'darwin', cpu },
  { os: 'win32', cpu },
  { os: 'linux', cpu, libc: 'glibc' },
  { os: 'linux', cpu, libc: 'musl' },
]);

const readJson = (path: string) => JSON.parse(readFileSync(path, 'utf8'));
const packages: Record<string, Entry> = readJson('package-lock.json').packages;

/** Finds a dependency of the package at `path` as Node does, in the nearest node_modules. */
function locked(path: string, name: string): Entry | undefined {
  const entry = packages[`${path && `${path}/`}node_modules/${name}`];
  if (entry || path === '') return entry;
  return locked(path.slice(0, Math.max(0, path.lastIndexOf('/node_modules/'))), name);
}

const optionalNames = (entry: Entry) => Object.keys(entry.optionalDependencies ?? {});

function runsOn(entry: Entry, platform: (typeof PLATFORMS)[number]): boolean {
  const allows = (list: Entry['os'], value?: string) =>
    list === undefined || [list].flat().some((item) => item === value);
  return (
    allows(entry.os, platform.os) &&
    allows(entry.cpu, platform.cpu) &&
    allows(entry.libc, platform.libc)
  );
}

const REGENERATE =
  'Delete package-lock.json and node_modules, and run `npm install --workspaces --include-workspace-root`.';

test('every optional dependency is in the lock file', () => {
  const problems = Object.entries(packages).flatMap(([path, entry]) =>
    optionalNames(entry)
      .filter((name) => !locked(path, name))
      .map((name) => `${path} lacks ${name}`),
  );
  expectNone(problems, REGENERATE);
});

test('every native tool has a build for every platform', () => {
  const problems = Object.entries(packages).flatMap(([path, entry]) => {
    const builds = optionalNames(entry)
      .flatMap((name) => locked(path, name) ?? [])
      .filter((build) => build.os && build.cpu);
    // A helper for one system, such as Vite's for Windows, is not needed on the others.
    if (entry.os || new Set(builds.flatMap(({ os }) => os)).size < 2) return [];
    return PLATFORMS.filter((platform) => !builds.some((build) => runsOn(build, platform))).map(
      (platform) => `${path} has no build for ${Object.values(platform).join(' ')}`,
    );
  });
  expectNone(problems, 'Use a version that supports these platforms.');
});

test('the lock file names no registry', () => {
  const problems = Object.keys(packages).filter(
    (path) => packages[path]!.resolved && !packages[path]!.link,
  );
  expectNone(problems, 'Run npm with --omit-lockfile-registry-resolved, as .npmrc does.');
});

test.each([
  ['', 'package.json'],
  ['src', 'src/package.json'],
])('the lock file entry "%s" matches %s', (path, manifest) => {
  const pinned = ({ version, dependencies, devDependencies, optionalDependencies }: Entry) => ({
    version,
    dependencies,
    devDependencies,
    optionalDependencies,
  });
  expect(pinned(packages[path]!)).toEqual(pinned(readJson(manifest)));
});
