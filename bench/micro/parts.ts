// The list of microbenchmarks, and the names of their rows.

export const MEMTABLE = 'memtable (copies key and value)';
export const AFTER_DELETED = 'the first ten entries after a deleted range';
export const TUPLES = 'tuple keys of four items';
export const SCANS = 'a scan of 10,000 entries';

export const PARTS = [
  { name: TUPLES, unit: 'thousand/s', rows: ['tuple.pack', 'tuple.unpack'] },
  {
    name: SCANS,
    unit: 'thousand entries/s',
    rows: ['db.scan', 'tx.scan', 'db.scan, utf8', 'db.scanSync', 'db.scanSync, borrowed'],
  },
  {
    name: AFTER_DELETED,
    unit: 'µs',
    rows: ['ferrisdb', 'classic-level'].flatMap((store) =>
      [0, 300_000].map((count) => `${store}, ${count} deleted`),
    ),
  },
  {
    name: 'crc32 of 4 KiB blocks',
    unit: 'MB/s',
    rows: ['slicing by 16', 'a byte at a time', "Node's own, in C++"],
  },
  { name: 'varints of 1 to 5 bytes', unit: 'million/s', rows: ['write', 'read'] },
  {
    name: 'sorted inserts in random order, 100000 keys',
    unit: 'thousand/s',
    rows: [
      MEMTABLE,
      'sorted-btree (copies key and value)',
      'js-sdsl OrderedMap (copies key and value)',
    ],
  },
];
