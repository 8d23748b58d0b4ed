// Routes through the site. A path lists each chapter after its prerequisites (see contents.ts).

export interface Evening {
  readonly title: string;
  readonly pages: readonly string[];
}

export interface Path {
  /** Appears in the addresses that readers bookmark; see `addressOn`. */
  readonly id: string;
  readonly title: string;
  readonly text: string;
  readonly pages: readonly string[];
  /** The same pages in groups, for a path that is too long to read at once. */
  readonly evenings?: readonly Evening[];
}

const EVENINGS: readonly Evening[] = [
  {
    title: 'Surviving a crash',
    pages: [
      'memory/index',
      'durability/files-sync-crash',
      'durability/acknowledged-writes',
      'durability/log-bytes',
    ],
  },
  { title: 'LSM trees', pages: ['tree/index', 'tree/memtable', 'tree/table', 'tree/compaction'] },
  {
    title: 'Transactions',
    pages: ['transactions/mvcc', 'transactions/isolation', 'transactions/serializable'],
  },
  {
    title: 'Choosing a leader',
    pages: [
      'distribution/index',
      'distribution/replica-lag',
      'distribution/messages',
      'distribution/election',
    ],
  },
  {
    title: 'One database on many servers',
    pages: ['distribution/replication', 'distribution/ranges', 'distribution/commit'],
  },
];

/** The first path is the recommended one. */
export const PATHS: readonly Path[] = [
  {
    id: 'core',
    title: 'Storage, transactions and replication',
    text: 'The core of the book in five evenings, from one file that survives a crash to a commit across servers.',
    pages: EVENINGS.flatMap(({ pages }) => pages),
    evenings: EVENINGS,
  },
  {
    id: 'hour',
    title: 'Your database in an hour',
    text: 'How a SQL table is stored, why a query is slow, and what goes wrong when requests overlap.',
    pages: [
      'sql/rows',
      'sql/indexes',
      'transactions/mvcc',
      'transactions/isolation',
      'transactions/races',
    ],
  },
  {
    id: 'build',
    title: 'Build a database',
    text: 'Both workshops, each followed by the chapters that explain the same mechanisms.',
    pages: [
      'workshop/index',
      'durability/files-sync-crash',
      'durability/log-bytes',
      'tree/memtable',
      'tree/table',
      'tree/compaction',
      'workshop/raft/index',
      'distribution/replica-lag',
      'distribution/messages',
      'distribution/election',
      'distribution/replication',
      'operation/simulation',
      'start/architecture',
    ],
  },
  {
    id: 'use',
    title: 'Use FerrisDB',
    text: 'Store data in a web page or a Node program, and run the same code on a cluster.',
    pages: [
      'start/getting-started',
      'start/transactions',
      'start/storage',
      'start/command-line',
      'start/run-a-cluster',
    ],
  },
];

/** Returns a page's ID in Starlight, which is also its URL relative to the base. */
export const slugOf = (page: string): string => page.replace(/\/index$/, '');

/** Returns a page's URL, relative to the base, for a reader who follows a path; see NextOnPath.astro. */
export const addressOn = ({ id }: Path, page: string): string => `${slugOf(page)}/?path=${id}`;
