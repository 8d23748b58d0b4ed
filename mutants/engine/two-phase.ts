// Mutants of two-phase commit, which random runs must expose (tests/engine/teaching/two-phase).

import type { Mutant } from './mutant.ts';

const one = (file: string, find: string, replace: string) => [
  { file: `engine/teaching/two-phase/${file}.ts`, find, replace },
];

export const TWO_PHASE_MUTANTS: readonly Pick<Mutant, 'name' | 'edits'>[] = [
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
