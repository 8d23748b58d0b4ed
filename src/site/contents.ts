// The book's table of contents, which the sidebar and the home page share.

import { titleOf } from './title-of.ts';

export interface Chapter {
  /** A chapter that was split has a number such as `4b`, so that later chapters keep theirs. */
  readonly number: string;
  /** The path relative to the base. */
  readonly slug: string;
  readonly title: string;
}

export interface Part {
  readonly letter: string;
  readonly title: string;
  readonly chapters: readonly Chapter[];
}

function part(letter: string, title: string, chapters: [number: string, slug: string][]): Part {
  return {
    letter,
    title,
    chapters: chapters.map(([number, slug]) => ({ number, slug, title: titleOf(slug) })),
  };
}

export const parts: readonly Part[] = [
  part('A', 'In-memory stores', [
    ['1', 'memory/key-value-store'],
    ['2', 'memory/order'],
    ['3', 'memory/typescript'],
  ]),
  part('B', 'Durability', [
    ['4', 'durability/files-sync-crash'],
    ['4b', 'durability/acknowledged-writes'],
    ['5', 'durability/log-bytes'],
    ['6', 'durability/group-commit'],
    ['7', 'durability/recovery'],
  ]),
  part('C', 'The LSM tree', [
    ['8', 'tree/skip-list'],
    ['9', 'tree/memtable'],
    ['10', 'tree/table'],
    ['11', 'tree/bloom-and-compression'],
    ['11b', 'tree/compressed-blocks'],
    ['12', 'tree/read-path'],
    ['12b', 'tree/block-cache'],
    ['13', 'tree/compaction'],
    ['14', 'tree/manifest'],
    ['15', 'tree/b-tree'],
  ]),
  part('D', 'Transactions', [
    ['16', 'transactions/mvcc'],
    ['17', 'transactions/isolation'],
    ['18', 'transactions/serializable'],
    ['19', 'transactions/retries'],
  ]),
  part('E', 'Distribution', [
    ['20', 'distribution/messages'],
    ['21', 'distribution/election'],
    ['22', 'distribution/replication'],
    ['23', 'distribution/real-log'],
    ['24', 'distribution/snapshots'],
    ['25', 'distribution/membership'],
    ['26', 'distribution/linearizability'],
    ['27', 'distribution/ranges'],
    ['28', 'distribution/commit'],
    ['29', 'distribution/moving'],
  ]),
  part('F', 'The whole system', [
    ['30', 'operation/load'],
    ['31', 'operation/simulation'],
    ['32', 'operation/one-put'],
    ['33', 'operation/where-next'],
  ]),
  part('G', 'SQL', [
    ['34', 'sql/rows'],
    ['35', 'sql/indexes'],
    ['36', 'sql/pagination'],
    ['37', 'sql/joins'],
    ['38', 'sql/conflicts'],
    ['39', 'sql/locks'],
    ['40', 'sql/migrations'],
  ]),
];
