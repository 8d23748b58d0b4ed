// Mutants that appear only where features meet or calls overlap. The stress test must catch them
// (tests/engine/api/stress/mutants.long.test.ts).

import type { Mutant } from './mutant.ts';

interface StressMutant extends Omit<Mutant, 'scenario'> {
  /** Matches the failure that the test reports. */
  readonly failure: RegExp;
}

const one = (file: string, find: string, replace: string): Mutant['edits'] => [
  { file: `engine/${file}`, find, replace },
];

const WRONG_RESULT = /explains these calls|must catch up/;

export const STRESS_MUTANTS: readonly StressMutant[] = [
  {
    name: 'a conflict check stops at the first old table',
    why: 'a deeper table can hold a newer version of the key',
    failure: /commit of \d+/,
    edits: one('lsm/snapshots.ts', '<= since) return false;', '<= since) return true;'),
  },
  {
    name: 'maintenance runs instead of a slice of work',
    why: 'on a slow event loop its timer takes every turn, and writes hang',
    failure: /must settle/,
    edits: one(
      'api/local/store-driver.ts',
      'if (this.#store.workDue) this.#runSlice();',
      'else this.#runSlice();',
    ),
  },
  {
    name: 'file numbers order the tables of an import',
    why: 'a table that was merged with older ones hides the rest of the import',
    failure: WRONG_RESULT,
    edits: one('lsm/manifest/version.ts', 'b.smallestSequence - a.smallestSequence ||', ''),
  },
  {
    name: 'an import does not wait for earlier writes',
    why: 'they overwrite the imported values',
    failure: WRONG_RESULT,
    edits: one(
      'api/local/store-driver.ts',
      'await this.applied();\n      this.#assertMayStep();',
      'this.#assertMayStep();',
    ),
  },
  {
    name: 'a lone rewrite ignores older tables',
    why: 'it drops a tombstone, and the deleted value returns',
    failure: WRONG_RESULT,
    edits: one('lsm/compaction/survey.ts', '(key) => this.#isBelow(table, key)', '() => false'),
  },
  {
    name: 'a survey ignores snapshots',
    why: 'it frees versions that are still being read',
    failure: WRONG_RESULT,
    edits: one('lsm/compaction/survey.ts', '= store.horizon;', '= store.lastSequence;'),
  },
  {
    name: 'each write postpones the deferred sync',
    why: "steady writes with sync 'normal' never become durable",
    failure: /recovery/,
    edits: one('api/local/deferred-sync.ts', 'DELAY_MS_MAX = 1000', 'DELAY_MS_MAX = Infinity'),
  },
  {
    name: 'transactSync does not schedule the deferred sync',
    why: "its writes with sync 'normal' stay volatile until another write arrives",
    failure: /recovery/,
    edits: one(
      'api/local/store-driver.ts',
      "if (sync === 'normal') this.#deferredSync.wrote(beganMs);",
      '',
    ),
  },
  {
    name: 'a group of several parts does not schedule the deferred sync',
    why: "concurrent transactions with sync 'normal' stay volatile until another write arrives",
    failure: /recovery/,
    edits: one(
      'api/local/store-driver.ts',
      "if (sync === 'normal') this.#deferredSync.wrote(performance.now());",
      "if (sync === 'normal' && parts.length === 1) this.#deferredSync.wrote(performance.now());",
    ),
  },
  {
    name: "a scan's limit ignores the transaction's range deletes",
    why: 'the scan fetches only deleted entries, and misses the keys after them',
    failure: /reads of a .* transaction|read committed/,
    edits: one('txn/own-writes.ts', 'hidesMany ? Number.POSITIVE_INFINITY : this', 'this'),
  },
  {
    name: "a range's conflict check skips the frozen memtable",
    why: 'a transaction commits although a key has appeared in a range that it read',
    failure: /commit of \d+/,
    edits: one('lsm/snapshots.ts', '[memtable, frozen, ...newer]', '[memtable, ...newer]'),
  },
  {
    name: "a key's conflict check ignores range deletes in tables",
    why: 'a transaction commits although a key that it read has been deleted',
    failure: /commit of \d+/,
    edits: one(
      'lsm/snapshots.ts',
      'run.rangeDeletes.covering(this.#key, SEQUENCE_MAX) > since;',
      '(!(run instanceof TableRun) && run.rangeDeletes.covering(this.#key, SEQUENCE_MAX) > since);',
    ),
  },
];
