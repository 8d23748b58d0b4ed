// Mutation tests for the swarm, which must catch deliberate bugs in copies of the engine.
// Each test has its own copy, and runs the seeds from 1 until one fails.
//
// `npm run sim:mutants` does the same and reports how each was caught and after how many seeds.

import { expect, test } from 'vitest';
import { MUTANTS } from '../../../../mutants/engine/mutants.ts';
import { hunt } from '../../../../mutants/engine/run.ts';
import { inShard } from '../../../support/shard.ts';

const SEEDS_MAX = 10_000;
/** Most mutants are caught sooner than another thread could load the engine. */
const THREADS = 1;
const TIMEOUT_MS = 600_000;

/** These fail in one run of thousands, which takes minutes, so only the nightly job runs them. */
const RARE = [
  'a copy is offered before it is durable',
  'a session begins by itself',
  'an old claim counts',
  'who joins isn’t counted',
];

for (const mutant of inShard(MUTANTS.filter(({ name }) => !RARE.includes(name))))
  test(`caught: ${mutant.name}`, { timeout: TIMEOUT_MS }, async ({ signal }) => {
    const { how, seeds } = await hunt(mutant, SEEDS_MAX, THREADS, signal);
    const command = `npm run sim:mutants -- "${mutant.name}"`;
    expect(how, `the mutant survived ${seeds} seeds: ${mutant.why}\n${command}\n`).toBeDefined();
  });
