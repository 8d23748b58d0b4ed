// The book's table of contents. Part letters and chapter numbers are derived from the order here.

import { titleOf } from './title-of.ts';

export interface Chapter {
  readonly number: number;
  /** The path relative to the base. */
  readonly slug: string;
  readonly title: string;
  /** Only other optional chapters depend on an optional chapter. */
  readonly optional: boolean;
  /** The pages that the chapter builds on directly. Their own prerequisites are not repeated. */
  readonly prerequisites: readonly string[];
}

export interface Part {
  readonly letter: string;
  /** The directory of the part's chapters, whose index page is the part's introduction. */
  readonly slug: string;
  readonly title: string;
  readonly chapters: readonly Chapter[];
}

const PARTS = {
  memory: 'In-memory stores',
  durability: 'Durability',
  tree: 'The LSM tree',
  transactions: 'Transactions',
  distribution: 'Distribution',
  operation: 'The whole system',
  sql: 'SQL',
};

/** The chapters in order, each with its prerequisites. */
const CHAPTERS: Record<string, readonly string[]> = {
  'memory/key-value-store': [],
  'memory/order': ['memory/key-value-store'],
  'durability/files-sync-crash': [],
  'durability/acknowledged-writes': ['durability/files-sync-crash'],
  'durability/log-bytes': ['durability/files-sync-crash'],
  'durability/group-commit': ['durability/acknowledged-writes'],
  'durability/recovery': ['durability/acknowledged-writes', 'durability/log-bytes'],
  'tree/skip-list': ['memory/order'],
  'tree/memtable': ['durability/log-bytes'],
  'tree/table': ['tree/memtable'],
  'tree/bloom-and-compression': ['tree/table'],
  'tree/read-path': ['tree/bloom-and-compression'],
  'tree/block-cache': ['tree/table'],
  'tree/compaction': ['tree/table'],
  'tree/manifest': ['durability/recovery', 'tree/compaction'],
  'tree/b-tree': ['tree/read-path', 'tree/compaction'],
  'transactions/mvcc': [],
  'transactions/isolation': ['transactions/mvcc'],
  'transactions/races': ['transactions/isolation'],
  'transactions/serializable': ['transactions/isolation'],
  'transactions/retries': ['transactions/serializable'],
  'distribution/replica-lag': [],
  'distribution/messages': ['distribution/replica-lag'],
  'distribution/election': ['distribution/messages'],
  'distribution/replication': ['distribution/election'],
  'distribution/real-log': ['durability/log-bytes', 'distribution/replication'],
  'distribution/snapshots': ['distribution/replication'],
  'distribution/membership': ['distribution/replication'],
  'distribution/linearizability': ['distribution/replication'],
  'distribution/ranges': ['distribution/index', 'distribution/replication'],
  'distribution/commit': ['transactions/serializable', 'distribution/ranges'],
  'distribution/moving': ['distribution/ranges'],
  'distribution/scaling-writes': ['distribution/commit', 'distribution/moving'],
  'operation/load': ['durability/group-commit', 'distribution/commit'],
  'operation/simulation': ['distribution/replication'],
  'operation/one-put': ['tree/compaction', 'distribution/commit'],
  'sql/rows': [],
  'sql/indexes': ['sql/rows'],
  'sql/pagination': ['sql/indexes'],
  'sql/joins': ['sql/indexes'],
  'sql/conflicts': ['transactions/serializable', 'sql/indexes'],
  'sql/locks': ['transactions/races', 'sql/conflicts'],
  'sql/migrations': ['sql/conflicts', 'sql/locks'],
  'operation/where-next': ['tree/b-tree', 'distribution/commit'],
};

const OPTIONAL = ['distribution/real-log', 'distribution/snapshots', 'distribution/membership'];

export const chapters: readonly Chapter[] = Object.entries(CHAPTERS).map(
  ([slug, prerequisites], index) => ({
    number: index + 1,
    slug,
    title: titleOf(slug),
    optional: OPTIONAL.includes(slug),
    prerequisites,
  }),
);

/** The last chapter, which belongs to no part. */
export const conclusion: Chapter = chapters.at(-1)!;

export const parts: readonly Part[] = Object.entries(PARTS).map(([slug, title], index) => ({
  letter: String.fromCharCode('A'.charCodeAt(0) + index),
  slug,
  title,
  chapters: chapters.filter((one) => one !== conclusion && one.slug.startsWith(`${slug}/`)),
}));
