// The list of known limitations and deliberate omissions shown on the Status page. This is the only
// copy, so remove an entry when you lift its limit.

export interface Limit {
  readonly topic: string;
  /** The table of the Status page that lists the limit. */
  readonly area: 'general' | 'cluster';
  readonly says: string;
}

export const limits: readonly Limit[] = [
  {
    topic: 'Transactions',
    area: 'general',
    says: 'By default, a transaction is limited to 5 seconds and 10 MB, with keys of 10 kB and values of 100 kB. You can raise these limits, except that a cluster keeps a read version for only 5 seconds. A value that expires during a transaction does not cause a conflict.',
  },
  {
    topic: 'SQL',
    area: 'general',
    says: 'The SQL layer is a subset of SQLite, without views, triggers, CTEs, window functions or set operations. Its planner uses rules, not statistics, and its sorts and joins must fit in memory. A statement that writes is one transaction, so large tables must be changed in batches.',
  },
  {
    topic: 'Live queries',
    area: 'general',
    says: 'A subscription reads its whole range again after each change, so it suits lists on a screen rather than whole tables.',
  },
  {
    topic: 'Mistakes in transactions',
    area: 'general',
    says: 'A nested `transact` is rejected only before the first `await` or directly after awaiting one `get`, `getMany`, `getNumber` or `has`. After any other `await`, including `Promise.all` and scans, it runs as an independent transaction. A missing `await` aborts the transaction only if it is detected before the commit.',
  },
  {
    topic: 'Binary data read as text',
    area: 'general',
    says: 'With `utf8`, invalid bytes are returned as U+FFFD and a warning is printed once. A watch that is given such a string can miss an earlier change to a value that decodes to the same string; pass the bytes instead.',
  },
  {
    topic: 'Scaling',
    area: 'cluster',
    says: 'All writes pass through one group of coordinators, so adding servers scales reads and storage, but not write throughput. A cluster rejects custom merge functions and commits larger than 16 MiB. While a backup, export or long scan reads a version, overwritten data stays on disk, and the operation must start over if every replica of a range restarts in the meantime.',
  },
  {
    topic: 'Security',
    area: 'cluster',
    says: 'Anyone who knows a cluster’s secret can read and change everything; there are no users or privileges. The HTTP monitoring port has no authentication.',
  },
  {
    topic: 'Server directories',
    area: 'cluster',
    says: 'A wiped or foreign directory is rejected. So is a damaged or shortened Raft log. An outdated copy of a whole directory is rejected only if the roster records a later start, or the leader has not changed since the server last ran. Never roll a server back to a disk snapshot.',
  },
  {
    topic: 'Clocks in a cluster',
    area: 'cluster',
    says: 'If the leader’s clock jumps ahead, existing values with a TTL expire early by that amount. Transactions do not depend on clocks.',
  },
  {
    topic: 'Servers in tabs',
    area: 'cluster',
    says: 'Tabs can reach each other only within one browser profile. Three tabs act as servers, however many are open. A tab that the browser has frozen is unavailable until you return to it, and phones freeze all but one tab.',
  },
  {
    topic: 'Disk failures',
    area: 'cluster',
    says: 'A server stops if a sync fails, and the others continue without it. A server with a full disk is suspended until space is available, and a leader whose disk hangs steps down. If a disk falsely reports log entries as durable, the leader that received the acknowledgment stops that server, but a later leader may not detect the loss. A Raft snapshot is restored in a single step rather than incrementally.',
  },
  {
    topic: 'The end of a Raft log',
    area: 'cluster',
    says: 'Recovery distinguishes a corrupt final record from a torn tail by an empty record that follows it. The empty record is not synced, so if a power failure loses it and the preceding record is also corrupted, the server may forget a vote or an entry.',
  },
  {
    topic: 'Simulated latencies',
    area: 'cluster',
    says: 'In the figures, a message takes 6 to 14 ms and the election timeout is 150 to 300 ms, so that you can follow them. The simulator runs five idle servers more than a thousand times faster than real time, and tens of times faster under heavy load.',
  },
  {
    topic: 'Single-threaded writes',
    area: 'general',
    says: 'A store runs on one thread and uses a skip list optimized for a single writer. The shared-memory skip list supports concurrent inserts and is tested with several threads, but the store doesn’t use it.',
  },
  {
    topic: 'Log recycling',
    area: 'general',
    says: 'Old logs are never overwritten; every log is a new file. On OPFS, the file comes from a pool of open files (see `docs/decisions/0009`).',
  },
  {
    topic: 'Importing',
    area: 'general',
    says: 'A local import becomes visible atomically when it finishes; an import into a cluster commits in batches. A local import needs free space for its tables, and the command line needs about as much again to sort its input. If more than 131,072 writes arrive during the import, its tables are written a second time, and writes wait until that is done.',
  },
  {
    topic: 'Exporting',
    area: 'general',
    says: 'If a value with a TTL was later modified by a merge, it is exported without its expiration time.',
  },
  {
    topic: 'Checkpoints',
    area: 'general',
    says: '`checkpoint` requires the store to run on the calling thread. If the store runs in a worker, copy it with `backup` and `restore`.',
  },
  {
    topic: 'Repair',
    area: 'general',
    says: 'Repair runs as a single operation and holds the data that it salvages from damaged files in memory. If the manifest is lost, deleted keys may reappear. The report lists what was lost.',
  },
  {
    topic: 'Scans over deleted keys',
    area: 'general',
    says: 'A scan skips a deleted range in one step, but it steps over individually deleted keys until a compaction removes them. Use `deleteRange` to delete many keys.',
  },
  {
    topic: 'Exclusive access',
    area: 'general',
    says: 'Only one tab, worker or process can open a database at a time; the others get `FERRIS_LOCKED`. With `shared: true`, browser tabs can share a database, but processes cannot. The lock doesn’t work across machines, so never open a directory on a network file system from two of them. On systems other than Linux, a lock can occasionally outlive a crashed process whose ID has been reused; the error then names the lock file to delete. There, a worker thread that exits without closing the database also keeps other processes out until its own process reopens the database or exits.',
  },
  {
    topic: 'Checksums',
    area: 'general',
    says: 'CRC32 detects accidental corruption, but not tampering by someone who can write to the files.',
  },
  {
    topic: 'Disks that ignore fsync',
    area: 'general',
    says: 'If a disk reports data as durable when it isn’t, acknowledged writes can be lost. Recovery reports the loss if a later record shows that the data had been synced.',
  },
  {
    topic: 'IndexedDB',
    area: 'general',
    says: 'The IndexedDB backend mirrors the entire database in memory, so the database must fit in memory. With sync mode `normal` or `none`, the latest writes can be lost if the tab crashes, or if the page closes while its worker has the database open.',
  },
  {
    topic: 'Open files',
    area: 'general',
    says: 'On OPFS, all of a database’s files stay open, and browsers limit the number of open files. The PGlite project reports a limit of 252 in Safari, which is about 1 GB with 4 MiB tables. At the limit, writes fail with `FERRIS_NO_SPACE`; reopen the database with a larger `tableBytes` and compact it into fewer files.',
  },
  {
    topic: 'Safari and OPFS',
    area: 'general',
    says: 'The tests run in Chromium, Firefox and WebKitGTK. WebKitGTK shares Safari’s engine but lacks OPFS, so the configuration that most Safari users get, a worker on OPFS, is tested only in the other two browsers.',
  },
  {
    topic: 'Browser eviction',
    area: 'general',
    says: 'A browser that is low on space may delete all of a site’s data, including durable writes, unless it has granted persistent storage. Safari also deletes the data after seven days of use without a visit to the site, regardless of free space.',
  },
  {
    topic: 'Reading offline',
    area: 'general',
    says: 'The site caches the pages that you open, or all pages on request; other pages need a connection. Caching requires HTTPS or localhost, and a server that delivers the built pages unmodified.',
  },
  {
    topic: 'Durability in a browser',
    area: 'general',
    says: 'The engine relies on the browser’s sync operation. Whether that also flushes the disk’s cache depends on the browser and the operating system. Chromium doesn’t sync the directory entry of a new file, but because files come from a pool, this matters only while the pool is new.',
  },
  {
    topic: 'The hash table',
    area: 'general',
    says: 'The hash table in the first chapters resizes all at once, never shrinks, and uses an unkeyed hash function, so an attacker who chooses the keys can slow it down. The store doesn’t use it.',
  },
  {
    topic: 'Sizes',
    area: 'general',
    says: 'The maximum size is 1 MiB for a key, 10 MiB for a value and 64 MiB for a batch. A custom merge function can produce a larger value. `get` can still read a value over 64 MiB, but scans and exports fail on it with `FERRIS_TOO_LARGE`.',
  },
];
