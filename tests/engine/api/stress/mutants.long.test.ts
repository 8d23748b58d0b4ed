// Runs the stress test on copies of the engine that each have one deliberate bug.

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { inCopy } from '../../../../mutants/engine/run.ts';
import { STRESS_MUTANTS } from '../../../../mutants/engine/stress.ts';
import { inShard } from '../../../support/shard.ts';

const PARTS = [
  'engine',
  'package.json',
  'scripts/arguments.mjs',
  'tests/engine/api',
  'tests/engine/env/opfs-disk.ts',
];
const SCRIPT = ['tests/engine/api/stress/main.ts', '--seeds=2000'];

for (const mutant of inShard(STRESS_MUTANTS))
  test(`caught: ${mutant.name}`, async ({ signal }) => {
    const run = inCopy(mutant, PARTS, (cwd) =>
      promisify(execFile)(process.execPath, SCRIPT, { cwd, signal }),
    );
    await expect(run, mutant.why).rejects.toThrow(mutant.failure);
  });
