// Mutation tests for transactions. Each mutant is a plausible bug that random histories must
// expose. Its `find` text must occur exactly once in its file.

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { inCopy, problemOf } from '../../scripts/mutants/run.ts';

const SEEDS_MAX = 2_000;
const TIMEOUT_MS = 300_000;

const one = (file: string, find: string, replace: string) => [
  { file: `engine/${file}`, find, replace },
];

const MUTANTS = [
  {
    name: 'a scan has read its keys, and not the gap behind them',
    edits: one(
      'txn/transaction-state.ts',
      '    this.scanned.end = this.#span.end;\n  }\n\n  #extendTo',
      '  }\n\n  #extendTo',
    ),
  },
  {
    name: 'own writes are missing from a scan',
    edits: one(
      'txn/transaction-state.ts',
      'this.#own === undefined ? page',
      'this.#own !== null ? page',
    ),
  },
  {
    name: 'a scan from the end has read nothing before it ended',
    edits: one('txn/transaction-state.ts', 'this.scanned.start = copyOf(key);', ''),
  },
  {
    name: 'the conflict window is cut one too short',
    edits: one(
      'lsm/snapshots.ts',
      '(found && this.#found.sequence > since)',
      '(found && this.#found.sequence > since + 1)',
    ),
  },
  {
    name: 'what lies in tables is taken for old',
    edits: one(
      'lsm/snapshots.ts',
      'if (run instanceof TableRun && run.record.largestSequence <= since) return true;',
      'if (run instanceof TableRun) return true;',
    ),
  },
  {
    name: 'ranges are checked in memory alone',
    edits: one(
      'lsm/snapshots.ts',
      '(table) => table.record.largestSequence > since',
      '(table) => table.record.largestSequence < 0',
    ),
  },
  {
    name: 'reads see what is newest',
    edits: one(
      'txn/store-transaction.ts',
      'this.#store.get(key, this.#snapshot)',
      'this.#store.get(key)',
    ),
  },
  {
    name: 'a key that was not there counts as not read',
    edits: one(
      'txn/store-transaction.ts',
      'this.state.get(keys)',
      'this.state.get(keys, keys.some((key) => this.#store.get(key, this.#snapshot)))',
    ),
  },
  {
    name: 'the snapshot is let go before the check',
    edits: one(
      'txn/store-transaction.ts',
      '    const { commit, writes } = this.state;\n',
      '    const { commit, writes } = this.state;\n    this.abandon();\n    this.#store.compactRange();\n    while (this.#store.workDue) this.#store.work();\n',
    ),
  },
  {
    name: 'a commit is acknowledged before it is durable',
    edits: one(
      'txn/store-transaction.ts',
      'this.#store.writeGroup([commit.writes], sync)',
      "this.#store.writeGroup([commit.writes], sync && 'none')",
    ),
  },
  {
    name: 'only the first thing that was read is checked',
    edits: one('txn/committer.ts', 'return changed !== undefined;', 'return true;'),
  },
  {
    name: 'under snapshot isolation deletes overwrite nothing',
    edits: one(
      'txn/transaction-state.ts',
      'else if (kind !== KIND_MERGE) overwritten',
      'else if (kind === 1) overwritten',
    ),
  },
  {
    name: 'an own delete lets the value below show',
    edits: one(
      'txn/own-writes.ts',
      'return { hidesStored: true, base: visibleValue(found), merges };',
      'return { hidesStored: found.kind !== KIND_DELETE, base: visibleValue(found), merges };',
    ),
  },
  {
    name: 'a scan takes in writes that came after it had begun with an older value',
    edits: one(
      'txn/own-scan.ts',
      'this.#writes.apply(key, this.#writes.find(key, this.#upTo), stored)',
      'stored',
    ),
  },
];

test('each mutant changes the engine at one place', () => {
  const problems = MUTANTS.flatMap(({ edits }) => edits.map(problemOf)).filter(Boolean);
  expect(problems, problems.join('\n')).toHaveLength(0);
});

for (const mutant of MUTANTS)
  test(`caught: ${mutant.name}`, { timeout: TIMEOUT_MS }, async () => {
    const parts = ['engine', 'package.json', 'tests/txn'];
    const { stdout } = await inCopy(mutant, parts, (copy) =>
      promisify(execFile)(process.execPath, [join(copy, 'tests/txn/hunt.ts'), `${SEEDS_MAX}`]),
    );
    expect(stdout, `it lived through ${SEEDS_MAX} seeds`).toMatch(/^\d+ /);
  });
