// Mutation tests for transactions. Each mutant is a plausible bug that random histories must
// expose. Its `find` text must occur exactly once in its file.

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { inCopy } from '../../../mutants/engine/run.ts';
import { TRANSACTION_MUTANTS } from '../../../mutants/engine/transactions.ts';

const SEEDS_MAX = 2_000;
const TIMEOUT_MS = 300_000;

for (const mutant of TRANSACTION_MUTANTS)
  test(`caught: ${mutant.name}`, { timeout: TIMEOUT_MS }, async () => {
    const parts = ['engine', 'package.json', 'tests/engine/txn'];
    const { stdout } = await inCopy(mutant, parts, (copy) =>
      promisify(execFile)(process.execPath, [
        join(copy, 'tests/engine/txn/hunt.ts'),
        `${SEEDS_MAX}`,
      ]),
    );
    expect(stdout, `it lived through ${SEEDS_MAX} seeds`).toMatch(/^\d+ /);
  });
