// Builds that the site and the tests reuse, in node_modules/.cache/builds.
//
// 1. A build is named after a hash of its inputs, and runs in a copy of the bytes that were hashed.
//    It therefore cannot be stale, and it fails if it needs a source that is not among its inputs.
// 2. The output is written to `NAME-HASH.PID` and then renamed, so no process sees a partial build.
// 3. A process waits while another one makes the same build. This only saves work: if both build,
//    the first result is kept.

import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';

export const ROOT = join(import.meta.dirname, '../..');

const CACHE = join(ROOT, 'node_modules/.cache/builds');
const UNUSED_MS_MAX = 86_400_000;
/** The ID of a process that was killed during a build may have been reused. */
const WAIT_MS_MAX = 60_000;
const REMOVE = { recursive: true, force: true, maxRetries: 5 };

/** The contents of files, by relative path. */
type Inputs = readonly (readonly [path: string, contents: Uint8Array])[];
type Build = (sources: string, output: string) => void;

/** Reads files, and directories recursively. A path that does not exist is skipped. */
export function readInputs(root: string, paths: readonly string[]): Inputs {
  return paths.toSorted().flatMap((path): Inputs => {
    const stats = fs.statSync(join(root, path), { throwIfNoEntry: false });
    if (stats === undefined) return [];
    if (!stats.isDirectory()) return [[path, fs.readFileSync(join(root, path))]];
    const children = fs.readdirSync(join(root, path)).map((name) => `${path}/${name}`);
    return readInputs(root, children);
  });
}

/** Returns a hash of the inputs, and of the versions of Node and of the installed packages. */
function digestOf(inputs: Inputs): string {
  const hash = createHash('sha256').update(process.version);
  const installedPackages = readInputs(ROOT, ['node_modules/.package-lock.json']);
  for (const [path, contents] of [...inputs, ...installedPackages])
    hash.update(`${path}\0${contents.length}\0`).update(contents);
  return hash.digest('hex').slice(0, 16);
}

/**
 * Returns the directory that holds the output of `build`, which the caller must not modify.
 * `inputs` must include the file that defines `build`.
 */
export function cachedBuild(name: string, inputs: Inputs, build: Build): string {
  const target = join(CACHE, `${name}-${digestOf(inputs)}`);

  fs.mkdirSync(CACHE, { recursive: true });
  const endMs = performance.now() + WAIT_MS_MAX;
  while (!fs.existsSync(target) && isBeingBuilt(target) && performance.now() < endMs) pause();
  if (!fs.existsSync(target)) create(target, inputs, build);
  fs.utimesSync(target, new Date(), new Date());
  return target;
}

function create(target: string, inputs: Inputs, build: Build): void {
  const output = `${target}.${process.pid}`;
  fs.rmSync(output, REMOVE);
  fs.mkdirSync(output);
  const sources = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), 'ferrisdb-')));
  try {
    removeUnused();
    for (const [path, contents] of inputs) {
      fs.mkdirSync(dirname(join(sources, path)), { recursive: true });
      fs.writeFileSync(join(sources, path), contents);
    }
    fs.symlinkSync(join(ROOT, 'node_modules'), join(sources, 'node_modules'), 'junction');
    build(sources, output);
    publish(output, target);
  } finally {
    for (const directory of [sources, output]) fs.rmSync(directory, REMOVE);
  }
}

/** On Windows, a directory cannot be renamed while a virus scanner has one of its files open. */
function publish(output: string, target: string): void {
  for (let attempt = 1; !fs.existsSync(target); attempt++) {
    try {
      fs.renameSync(output, target);
    } catch (error) {
      if (attempt === 100) throw error;
      pause();
    }
  }
}

function isBeingBuilt(target: string): boolean {
  return fs.readdirSync(CACHE).some((entry) => {
    const [name, pid] = entry.split('.');
    try {
      return name === basename(target) && pid !== undefined && process.kill(Number(pid), 0);
    } catch {
      return false; // signal 0 only tests whether the process exists
    }
  });
}

function removeUnused(): void {
  for (const name of fs.readdirSync(CACHE)) {
    const path = join(CACHE, name);
    try {
      if (Date.now() - fs.statSync(path).mtimeMs < UNUSED_MS_MAX) continue;
      // An interrupted removal must not leave part of a build under its name.
      fs.renameSync(path, `${path}-unused`);
      fs.rmSync(`${path}-unused`, REMOVE);
    } catch {
      // Another process is removing it.
    }
  }
}

function pause(): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100);
}
