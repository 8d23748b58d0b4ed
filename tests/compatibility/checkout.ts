// Extracts the source of a release from git history.

import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { TestContext } from 'vitest';

export const ROOT = join(import.meta.dirname, '../..');
const SOURCES = ['LICENSE', 'package.json', 'package', 'cli', 'engine'];

/** Returns a directory that is removed after the test. Skips the test in a shallow clone. */
export function checkOut(commit: string, context: TestContext): string {
  const checkout = mkdtempSync(join(tmpdir(), 'ferrisdb-'));
  context.onTestFinished(() => rmSync(checkout, { recursive: true }));
  const archive = ['archive', '--output', join(checkout, 'release.tar'), commit, ...SOURCES];
  const { status } = spawnSync('git', archive, { cwd: ROOT });
  context.skip(status !== 0, `the git history does not contain ${commit}`);
  execFileSync('tar', ['-xf', 'release.tar'], { cwd: checkout });
  symlinkSync(join(ROOT, 'node_modules'), join(checkout, 'node_modules'), 'junction');
  return checkout;
}

/** Imports a module of a checkout. Node rejects an absolute Windows path, so this uses a URL. */
export function importFrom(checkout: string, ...path: string[]) {
  return import(pathToFileURL(join(checkout, ...path)).href);
}
