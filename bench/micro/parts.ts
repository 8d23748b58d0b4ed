// The list of microbenchmarks, and the names of their rows.

export const OURS = 'memtable (copies key and value)';

/** The structures that the memtable is compared with. Like the memtable, they copy their input. */
export const RIVALS: readonly string[] = [
  'sorted-btree (copies key and value)',
  'js-sdsl OrderedMap (copies key and value)',
];

export const MEMORY_WAIT = 'a wait for memory, at a random place';
export const AFTER_DELETED = 'the first ten entries behind a deleted range';

/** Measured in the browser, by ../opening.ts. */
export const OPENING = {
  name: 'opening a database from a page',
  emptyWorker: 'a worker that does nothing answers',
  engineWorker: "a worker with the engine's code answers",
  files: 'all files are open, in a worker that runs',
  store: 'a record is read, in a worker that runs',
  whole: 'a record is read, from the page',
};

export const PARTS = [
  { name: MEMORY_WAIT, unit: 'ns', rows: ['in 1 MiB', 'in 8 MiB', 'in 32 MiB', 'in 256 MiB'] },
  {
    name: AFTER_DELETED,
    unit: 'µs',
    rows: ['ferrisdb', 'classic-level'].flatMap((store) =>
      [0, 3000, 300_000].map((count) => `${store}, ${count} deleted`),
    ),
  },
  {
    name: 'crc32 of 4 KiB blocks',
    unit: 'MB/s',
    rows: ['slicing by 16', 'a byte at a time', "Node's own, in C++"],
  },
  { name: 'varints of 1 to 5 bytes', unit: 'million/s', rows: ['write', 'read'] },
  ...['100000', '1000000'].map((count) => ({
    name: `sorted inserts in random order, ${count} keys`,
    unit: 'thousand/s',
    rows: [
      OURS,
      ...RIVALS,
      'the copies alone, unsorted',
      'sorted-btree, strings made before',
      'sorted-btree, byte keys by reference',
      'js-sdsl OrderedMap, strings made before',
      'js-sdsl OrderedMap, byte keys by reference',
    ],
  })),
];
