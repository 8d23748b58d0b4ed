// Mutation tests for two-phase commit. Each mutant is a plausible bug that random runs must expose.
// Its `find` text must occur exactly once in its file.

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { inCopy, problemOf } from '../../../../mutants/engine/run.ts';

const SEEDS_MAX = 2_000;
const TIMEOUT_MS = 120_000;

const one = (file: string, find: string, replace: string) => [
  { file: `engine/teaching/two-phase/${file}.ts`, find, replace },
];

const MUTANTS = [
  {
    name: 'a participant in doubt decides alone after a while',
    edits: one(
      'participant',
      "this.#outbox.send(prepared.coordinator, { type: 'inquire', transaction });\n      this.#inquireAtTicks.set(transaction, this.#nowTicks + this.#options.inquireTicks);",
      'this.#decided(prepared.coordinator, transaction, 0);',
    ),
  },
  {
    name: 'the coordinator answers before its decision is durable',
    edits: one('coordinator', 'this.#log.whenDurable(() => {', '[0].forEach(() => {'),
  },
  {
    name: 'a participant votes before its prepare is durable',
    edits: one(
      'participant',
      'this.#log.whenDurable(() => {\n      // The transaction',
      '[0].forEach(() => {\n      // The transaction',
    ),
  },
  {
    name: 'a commit is acknowledged before it is durable',
    edits: one(
      'participant',
      "this.#log.whenDurable(() => {\n      this.#outbox.send(coordinator, { type: 'ack",
      "[0].forEach(() => {\n      this.#outbox.send(coordinator, { type: 'ack",
    ),
  },
  {
    name: 'the coordinator forgets a commit when one participant has acknowledged it',
    edits: one('coordinator', ' || committed.missing.size > 0', ''),
  },
  {
    name: 'a participant that asks before there is a decision is told to abort',
    edits: one('coordinator', 'if (this.#open.has(transaction)) return;', ''),
  },
  {
    name: 'a late copy of a prepare is done again',
    edits: one('participant', ' || ledger.hasCommitted(transaction)', ''),
  },
  {
    name: 'a coordinator that restarts numbers its transactions from 1 again',
    edits: one(
      'coordinator',
      'this.#environment.id * RUNS + this.#log.run',
      'this.#environment.id',
    ),
  },
  {
    name: 'a late copy of a request is paid, though the client was told that it is aborted',
    edits: one('coordinator', 'run === this.#log.run', 'run <= this.#log.run'),
  },
  {
    name: 'a locked account may take part in another transfer',
    edits: one('ledger', 'locked.includes(account)', 'locked.includes(-account)'),
  },
];

test('each mutant changes the engine at one place', () => {
  const problems = MUTANTS.flatMap(({ edits }) => edits.map(problemOf)).filter(Boolean);
  expect(problems, problems.join('\n')).toHaveLength(0);
});

for (const mutant of MUTANTS)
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
