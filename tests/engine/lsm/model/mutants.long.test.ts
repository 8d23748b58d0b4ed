// Mutation tests for the store's model, crash and damage tests. Each mutant's test file runs on a
// copy of the engine with the mutant applied, and must fail.

import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { inCopy } from '../../../../mutants/engine/run.ts';
import { STORAGE_MUTANTS } from '../../../../mutants/engine/storage.ts';
import { inShard } from '../../../support/shard.ts';

const HELPERS = ['tiers', 'counted-files', 'lent-bytes'].map((name) => `tests/support/${name}.ts`);
const TESTS = [
  'tests/engine/lsm/model',
  'tests/engine/lsm/crash',
  'tests/engine/lsm/fuzz',
  'tests/engine/lsm/changes',
  'tests/engine/lsm/reclaimer.test.ts',
];
const PARTS = ['engine', 'package.json', ...TESTS, ...HELPERS];
const VITEST = resolve(import.meta.dirname, '../../../../node_modules/vitest/vitest.mjs');
const TIMEOUT_MS = 300_000;

/** Returns the messages of the failed tests. A file that does not load has none. */
async function failuresOf(copy: string, file: string, signal: AbortSignal): Promise<string[]> {
  const options = ['--bail=1', '--no-strictTags', `--testTimeout=${TIMEOUT_MS}`, '--reporter=json'];
  const env = {
    ...process.env,
    TEST_TIER: 'long',
    MODEL_SEED: '1',
    MODEL_SHRINK: 'no',
    CRASH_POINTS: '500',
  };
  const command = [VITEST, 'run', file, ...options, '--outputFile=report.json'];
  await new Promise((done) =>
    execFile(process.execPath, command, { cwd: copy, env, signal }, done),
  );
  const [result] = JSON.parse(readFileSync(join(copy, 'report.json'), 'utf8')).testResults;
  expect(result.assertionResults, result.message).not.toEqual([]);
  return result.assertionResults.flatMap(
    (one: { failureMessages: string[] }) => one.failureMessages,
  );
}

for (const mutant of inShard(STORAGE_MUTANTS))
  test(`caught: ${mutant.name}`, { timeout: TIMEOUT_MS }, async ({ signal }) => {
    const failures = await inCopy(mutant, PARTS, (copy) => failuresOf(copy, mutant.test, signal));
    expect(failures, `${mutant.test} passes, although ${mutant.why}`).not.toEqual([]);
    expect(failures.join('\n')).not.toMatch(/ReferenceError|SyntaxError/);
  });
