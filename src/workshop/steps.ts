// The workshop's steps, in order. Checks, solutions and readers' saved code are keyed by step
// number, so the numbers must never change.

export interface WorkshopStep {
  readonly number: number;
  /** The last segment of the page's URL. */
  readonly slug: string;
  readonly title: string;
  /** The capability that this step adds to the store, as shown on its page. */
  readonly gains: string;
}

export const workshopSteps: readonly WorkshopStep[] = [
  { number: 1, slug: 'append-and-find', title: 'An append-only log', gains: 'persists data' },
  {
    number: 2,
    slug: 'records',
    title: 'Record encoding',
    gains: 'accepts any string',
  },
  { number: 3, slug: 'checksums', title: 'Checksums and torn writes', gains: 'detects corruption' },
  {
    number: 4,
    slug: 'recovery',
    title: 'Durability and recovery',
    gains: 'survives a power cut',
  },
  {
    number: 5,
    slug: 'sorted-in-memory',
    title: 'The memtable and range scans',
    gains: 'scans key ranges',
  },
  {
    number: 6,
    slug: 'a-sorted-file',
    title: 'Flushing to an SSTable',
    gains: 'opens quickly',
  },
  { number: 7, slug: 'an-index', title: 'A block index', gains: 'uses an index' },
  {
    number: 8,
    slug: 'many-files-as-one',
    title: 'Deletes and merged reads',
    gains: 'deletes keys',
  },
  {
    number: 9,
    slug: 'compaction',
    title: 'Compaction',
    gains: 'reclaims space',
  },
  {
    number: 10,
    slug: 'never-in-between',
    title: 'Atomic file replacement',
    gains: 'replaces files atomically',
  },
  { number: 11, slug: 'snapshots', title: 'Snapshots', gains: 'supports snapshots' },
  {
    number: 12,
    slug: 'transactions',
    title: 'Optimistic transactions',
    gains: 'supports transactions',
  },
];
