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
  { number: 1, slug: 'append-and-find', title: 'Append and find', gains: 'remembers' },
  {
    number: 2,
    slug: 'records',
    title: 'Records that show where they end',
    gains: 'takes any text',
  },
  { number: 3, slug: 'checksums', title: 'Checksums, and a torn tail', gains: 'knows damage' },
  {
    number: 4,
    slug: 'recovery',
    title: 'Recovery, and what put promises',
    gains: 'survives a power cut',
  },
  { number: 5, slug: 'sorted-in-memory', title: 'Sorted in memory', gains: 'has scan' },
  {
    number: 6,
    slug: 'a-sorted-file',
    title: 'A sorted file, written once',
    gains: 'starts quickly',
  },
  { number: 7, slug: 'an-index', title: 'Find without reading it all', gains: 'reads little' },
  {
    number: 8,
    slug: 'many-files-as-one',
    title: 'Many files as one, and deletes',
    gains: 'has delete',
  },
  {
    number: 9,
    slug: 'compaction',
    title: 'Compaction, and what may be dropped',
    gains: 'gives back space',
  },
  {
    number: 10,
    slug: 'never-in-between',
    title: 'Never in between',
    gains: 'changes files safely',
  },
  { number: 11, slug: 'snapshots', title: 'Snapshots', gains: 'reads as of a moment' },
  {
    number: 12,
    slug: 'transactions',
    title: 'A transaction that notices',
    gains: 'has transactions',
  },
];
