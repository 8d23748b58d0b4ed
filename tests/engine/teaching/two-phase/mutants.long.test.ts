// Mutation tests for two-phase commit. Each mutant is a plausible bug that random runs must expose.

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { inCopy } from '../../../../mutants/engine/run.ts';
import { TWO_PHASE_MUTANTS } from '../../../../mutants/engine/two-phase.ts';

const SEEDS_MAX = 2_000;
const TIMEOUT_MS = 120_000;

for (const mutant of TWO_PHASE_MUTANTS)
  test(`caught: ${mutant.name}`, { timeout: TIMEOUT_MS }, async () => {
    const parts = ['engine', 'package.json', 'tests/engine/teaching/two-phase'];
    const { stdout } = await inCopy(mutant, parts, (copy) =>
      promisify(execFile)(process.execPath, [
        join(copy, 'tests/engine/teaching/two-phase/hunt.ts'),
        `${SEEDS_MAX}`,
      ]),
    );
    expect(stdout, `it lived through ${SEEDS_MAX} seeds`).toMatch(/^\d+ /);
  });
