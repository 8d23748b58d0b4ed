// Runs the command in a child process, as a shell does. See also in-process.ts.

import { type SpawnSyncOptions, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { compiled } from '../support/compiled.ts';

export interface Ended {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export function ferrisdb(words: readonly string[], options: SpawnSyncOptions = {}): Ended {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [compiled('cli/main.ts'), ...words],
    options,
  );
  return { status, stdout: String(stdout), stderr: String(stderr) };
}

/** Creates a directory that is removed when the test finishes. */
export function scratch(parent: string = tmpdir()): string {
  const folder = mkdtempSync(join(parent, 'ferrisdb-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}
