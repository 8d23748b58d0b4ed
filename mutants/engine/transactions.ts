// Mutants of transactions, which random histories must expose (tests/engine/txn/mutants.extended.test.ts).

import type { Mutant } from './mutant.ts';

const one = (file: string, find: string, replace: string) => [
  { file: `engine/${file}`, find, replace },
];

export const TRANSACTION_MUTANTS: readonly Pick<Mutant, 'name' | 'edits'>[] = [
  {
    name: 'a scan has read its keys, and not the gap behind them',
    edits: one(
      'txn/transaction-state.ts',
      '    this.scanned.end = this.#span.end;\n  }\n\n  /** Counts',
      '  }\n\n  /** Counts',
    ),
  },
  {
    name: 'own writes are missing from a scan',
    edits: one(
      'txn/transaction-state.ts',
      'this.own = writes.count === 0 ? undefined',
      'this.own = writes.count >= 0 ? undefined',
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
      'if (run instanceof TableRun && run.record.largestSequence <= since) return false;',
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
      'this.state.get(keys, isTracked)',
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
      'this.#writes.apply(key, this.#writes.find(key, this.#runs), stored)',
      'stored',
    ),
  },
  {
    name: 'reads are not checked',
    edits: one(
      'txn/committer.ts',
      `      if (span !== undefined) changed = snapshot.changeIn(span);
      else if (snapshot.hasChanged(key)) changed = key.slice();
`,
      '',
    ),
  },
  {
    name: 'only the first key of a range is checked',
    edits: one(
      'txn/committer.ts',
      'if (span !== undefined) changed = snapshot.changeIn(span);\n      else if',
      'if',
    ),
  },
  {
    name: 'a scan ignores its snapshot',
    edits: one(
      'lsm/scan.ts',
      `      if (entries.sequence > this.#view.sequence) {
        this.#skipNewer();
        continue;
      }
`,
      '',
    ),
  },
  {
    name: 'a scan misses the last write of its snapshot',
    edits: one(
      'lsm/scan.ts',
      'entries.sequence > this.#view.sequence',
      'entries.sequence >= this.#view.sequence',
    ),
  },
];
