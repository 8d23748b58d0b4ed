// Applies a mutant to a copy of the engine, and runs the swarm on it in a child process.

import { execFile } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { SCALED, SWARM_NAMES } from '../../engine/sim/swarms.ts';
import type { Edit, Mutant } from './mutant.ts';

const ROOT = resolve(import.meta.dirname, '../..');
const run = promisify(execFile);

/** The result of running a mutant. */
export interface Caught {
  readonly name: string;
  /** The failure, or undefined if the mutant survived. */
  readonly how: string | undefined;
  /** The first failing seed, counting from 1, or the number of seeds that ran. */
  readonly seeds: number;
}

/** Returns the reason that an edit does not apply, or undefined if it does. */
export function problemOf({ file, find }: Edit): string | undefined {
  if (!existsSync(join(ROOT, file))) return `${file} does not exist`;
  const times = readFileSync(join(ROOT, file), 'utf8').split(find).length - 1;
  return times === 1 ? undefined : `${file} has ${times} matches for: ${find}`;
}

/** Returns the mutants of the database, each in its scenario with commit proxies and log servers. */
export function scaledMutants(mutants: readonly Mutant[]): Mutant[] {
  return mutants
    .map((mutant) => ({ ...mutant, scenario: mutant.scenario + SCALED }))
    .filter(({ scenario }) => SWARM_NAMES.includes(scenario));
}

/** Sweeps seeds until one fails, or `signal` is aborted. */
export function hunt(
  mutant: Mutant,
  seeds: number,
  threads: number,
  signal?: AbortSignal,
): Promise<Caught> {
  const parts = ['engine', 'scripts', 'package.json'];
  return inCopy(mutant, parts, (copy) => sweep(copy, mutant, seeds, threads, signal));
}

/** Copies parts of the project, applies the edits, and calls `use` with the copy's directory. */
export async function inCopy<T>(
  mutant: Pick<Mutant, 'name' | 'edits'>,
  parts: readonly string[],
  use: (copy: string) => Promise<T>,
): Promise<T> {
  const copy = mkdtempSync(join(tmpdir(), 'mutant-'));
  try {
    for (const part of parts) cpSync(join(ROOT, part), join(copy, part), { recursive: true });
    symlinkSync(join(ROOT, 'node_modules'), join(copy, 'node_modules'), 'junction');
    for (const edit of mutant.edits) {
      const problem = problemOf(edit);
      if (problem !== undefined) throw new Error(`the mutant "${mutant.name}": ${problem}`);
      apply(copy, edit);
    }
    return await use(copy);
  } finally {
    rmSync(copy, { recursive: true, force: true });
  }
}

function apply(copy: string, { file, find, replace }: Edit): void {
  const path = join(copy, file);
  writeFileSync(
    path,
    readFileSync(path, 'utf8').replace(find, () => replace),
  );
}

async function sweep(
  copy: string,
  { name, scenario }: Mutant,
  seeds: number,
  threads: number,
  signal: AbortSignal | undefined,
) {
  const options = ['--seeds', `${seeds}`, '--threads', `${threads}`, '--first', '--json'];
  const script = ['scripts/sim.ts', '--scenario', scenario, ...options];
  // The expected result is a failing run, which exits with code 1.
  const { stdout } = await run(process.execPath, script, {
    cwd: copy,
    maxBuffer: 1 << 28,
    signal,
  }).catch((error: { stdout: string; stderr: string; code: number }) => {
    if (error.code === 1 && error.stdout !== '') return error;
    throw new Error(`the mutant "${name}" doesn't run: ${error.stderr}`);
  });
  const lines = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  const total = lines.pop();
  const [first] = lines.sort((a, b) => a.seed - b.seed);
  if (first === undefined) return { name, how: undefined, seeds: total.seeds };
  return { name, how: first.invariant || first.kind, seeds: first.seed };
}
