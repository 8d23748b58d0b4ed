// Routes through the site. A path lists each chapter after its prerequisites (see contents.ts).

export interface Path {
  readonly title: string;
  readonly text: string;
  readonly pages: readonly string[];
}

export const PATHS: readonly Path[] = [
  {
    title: 'Start from SQL',
    text: 'Follow the statements that you write every day down to keys, races and locks.',
    pages: [
      'sql/rows',
      'sql/indexes',
      'sql/joins',
      'sql/planner',
      'transactions/mvcc',
      'transactions/isolation',
      'transactions/races',
      'transactions/serializable',
      'sql/conflicts',
      'sql/locks',
      'sql/migrations',
      'lab/sql',
    ],
  },
  {
    title: 'Understand your database',
    text: 'The behavior that affects applications: lost writes, races, retries, stale reads, hotspots and backups.',
    pages: [
      'durability/files-sync-crash',
      'durability/acknowledged-writes',
      'transactions/mvcc',
      'transactions/isolation',
      'transactions/races',
      'transactions/serializable',
      'transactions/retries',
      'distribution/index',
      'distribution/replica-lag',
      'distribution/messages',
      'distribution/election',
      'distribution/replication',
      'distribution/ranges',
      'distribution/moving',
      'operation/backups',
      'operation/change-streams',
    ],
  },
  {
    title: 'Build a database',
    text: 'Write a storage engine and Raft in your browser, and test them against simulated power cuts and network faults. Then see how a complete database works.',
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
    title: 'Use FerrisDB',
    text: 'Store data in a web page or a Node program, add transactions, and run the same code on a cluster.',
    pages: [
      'start/getting-started',
      'start/transactions',
      'start/storage',
      'start/command-line',
      'start/run-a-cluster',
    ],
  },
];
