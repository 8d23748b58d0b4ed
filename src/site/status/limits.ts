// The list of known limitations and deliberate omissions shown on the Status page. This is the only
// copy, so remove an entry when you lift its limit.

/** `now` describes the current behavior, and `next` describes planned work. */
export interface Limit {
  readonly topic: string;
  readonly when: 'now' | 'next';
  readonly says: string;
}

export const limits: readonly Limit[] = [
  {
    topic: 'Transactions',
    when: 'now',
    says: 'By default, a transaction is limited to 5 seconds and 10 MB, with keys of 10 kB and values of 100 kB. You can raise these limits, except that a cluster keeps a read version for only 5 seconds. A value that expires during a transaction does not cause a conflict.',
  },
  {
    topic: 'Mistakes in transactions',
    when: 'now',
    says: 'A nested `transact` is rejected only before the first `await` or directly after awaiting one `get`, `getMany`, `getNumber` or `has`. After any other `await`, including `Promise.all` and scans, it runs as an independent transaction. A missing `await` aborts the transaction only if it is detected before the commit.',
  },
  {
    topic: 'Binary data read as text',
    when: 'now',
    says: 'One `encoding` applies to both keys and values. With `utf8`, invalid bytes are returned as U+FFFD and a warning is printed once. A watch that is given such a string can miss an earlier change to a value that decodes to the same string; pass the bytes instead.',
  },
  {
    topic: 'The distributed database',
    when: 'now',
    says: 'Every written byte goes through one group of coordinators: reads and storage grow with the servers, writes don’t. A merge function of your own is refused, and so is a commit of more than 16 MiB. While a backup, an export or a long scan reads a version, what is overwritten stays on the disks, and if all servers that have a range start anew meanwhile, it has to begin again.',
  },
  {
    topic: 'Between machines',
    when: 'now',
    says: 'Anyone who knows a cluster’s secret can read and change everything; there are no users or privileges. The HTTP monitoring port has no authentication.',
  },
  {
    topic: 'Server directories',
    when: 'now',
    says: 'A wiped or foreign directory is refused. An outdated copy is refused only if the server has restarted since the copy was made and a running coordinator knows of that restart. Never roll a server back to a disk snapshot.',
  },
  {
    topic: 'Clocks in a cluster',
    when: 'now',
    says: 'If the leader’s clock jumps ahead, existing values with a TTL expire early by that amount. Transactions do not depend on clocks.',
  },
  {
    topic: 'Servers in tabs',
    when: 'now',
    says: 'Tabs find each other within one browser and one profile. Three are servers, whatever the number of tabs. A tab that the browser freezes is as good as closed until it is looked at, and phones freeze all but one.',
  },
  {
    topic: 'Replicas and their disks',
    when: 'now',
    says: 'A replica whose disk fails a sync stops, and the others carry on; one whose disk is full stops until there is room; one whose disk hangs leads no more. One that has forgotten what it acknowledged is stopped by the leader that it had acknowledged it to; the next leader can’t tell. A snapshot is restored in one step, and sessions of clients never expire.',
  },
  {
    topic: 'The end of a Raft log',
    when: 'now',
    says: 'Damage to the last durable record of a Raft log is told from a torn tail by an empty record behind it. That one is not synced: when a power cut takes it, and the record before it rots too, a vote or an entry may be forgotten.',
  },
  {
    topic: 'Simulated latencies',
    when: 'now',
    says: 'In figures a message takes 6 to 14 ms and an election timeout is 150 to 300 ms, so that they can be watched. Five idle servers run over a thousand times faster than real time; under a heavy load it is tens of times.',
  },
  {
    topic: 'One thread writes',
    when: 'now',
    says: 'The skip list over shared memory takes inserts from several threads and is tested so; a store itself runs in one thread, with a list that is faster for one.',
  },
  {
    topic: 'Logs',
    when: 'now',
    says: 'A log is a new file. On OPFS the file comes from a pool of open ones; nothing is written over an old log (docs/decisions/0009).',
  },
  {
    topic: 'Importing',
    when: 'now',
    says: 'A local import becomes visible atomically when it finishes; an import into a cluster commits in batches. A local import needs free space for its tables, and the command line needs about as much again to sort its input. If more than 131,072 writes arrive during the import, its tables are written a second time, and writes wait until that is done.',
  },
  {
    topic: 'Exporting',
    when: 'now',
    says: 'A value that expires and was changed by merges since is exported without its time of expiry.',
  },
  {
    topic: 'Checkpoints',
    when: 'now',
    says: 'Where the store runs in a worker, a copy is made by backup and restore; checkpoint needs the files in the same thread.',
  },
  {
    topic: 'Repair',
    when: 'now',
    says: 'It works in one go and keeps what it reads of damaged files in memory. Without a manifest, keys that were deleted may come back; the report says what was lost.',
  },
  {
    topic: 'Scans over deleted keys',
    when: 'now',
    says: 'A deleted range is passed over in one go. Keys that were deleted one by one are walked through until a compaction has removed them: prefer deleteRange for many.',
  },
  {
    topic: 'One opener',
    when: 'now',
    says: 'A database is open in one tab, worker or process at a time; the others get FERRIS_LOCKED. Two machines on one network disk don’t see each other: never open a directory in both. On systems other than Linux, a lock can occasionally outlive a crashed process whose ID has been reused; the error then names the lock file to delete.',
  },
  {
    topic: 'Checksums are CRC32',
    when: 'now',
    says: 'They find accidents, not an attacker who can write to the files.',
  },
  {
    topic: 'A disk that lies',
    when: 'now',
    says: 'When a disk says that bytes are durable and they are not, acknowledged writes can be lost. Recovery reports the damage where a later record saw them durable.',
  },
  {
    topic: 'IndexedDB',
    when: 'now',
    says: 'There the whole database is mirrored in memory, so it must fit into it. A tab that crashes can take the last writes with sync normal or none, and so can the end of a page whose worker has the database open.',
  },
  {
    topic: 'Open files',
    when: 'now',
    says: 'On OPFS every file of a database is open, and browsers limit that: Safari is said to stop at 252, which is about 1 GB with tables of 4 MiB. Then writes get FERRIS_NO_SPACE; opened again with larger tableBytes, the database can be compacted into fewer files.',
  },
  {
    topic: 'Safari and OPFS',
    when: 'now',
    says: 'The tests run in Chromium, Firefox and WebKitGTK. The last has Safari’s engine but not its private file system, so what most readers with Safari get, a worker on OPFS, has been tried in the other two alone.',
  },
  {
    topic: 'Browsers may evict',
    when: 'now',
    says: 'A browser short of space may delete all data of a site, whatever was durable, unless it has granted persistent storage. Safari deletes them without being short of it, after seven days of use without a visit to the site.',
  },
  {
    topic: 'Reading offline',
    when: 'now',
    says: 'Pages that were opened are kept, and all of them on request, where the site comes over https (or from localhost) as it was built: a server that rewrites its pages makes copies that are not taken. A page that was never opened needs a connection.',
  },
  {
    topic: 'Durable in a browser',
    when: 'now',
    says: 'The engine asks the browser for a sync and believes its answer. Whether the disk’s own cache was emptied, too, depends on the browser and the system. Chromium also writes the name of a new file without a sync; files come from a pool, so this matters only while the pool is new.',
  },
  {
    topic: 'The hash table',
    when: 'now',
    says: 'The one of the first pages grows all at once, never shrinks, and hashes without a secret, so someone who chooses the keys can make it slow. The store doesn’t use it.',
  },
  {
    topic: 'Sizes',
    when: 'now',
    says: 'A key has at most 1 MiB, a value at most 10 MiB, a batch at most 64 MiB. Merges by a function of your own may make a value longer; over 64 MiB get still reads it, while scans and exports end there with FERRIS_TOO_LARGE.',
  },
];
