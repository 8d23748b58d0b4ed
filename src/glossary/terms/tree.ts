// Glossary terms for the LSM tree.

import type { Term } from '../term.ts';

const SKIP_LIST = 'tree/skip-list';
const MEMTABLE = 'tree/memtable';
const TABLE = 'tree/table';
const FILTER = 'tree/bloom-and-compression';
const READING = 'tree/read-path';
const CACHE = 'tree/block-cache';
const BLOCKS = 'tree/compressed-blocks';
const COMPACTION = 'tree/compaction';
const MANIFEST = 'tree/manifest';
const B_TREE = 'tree/b-tree';

export const tree: readonly Term[] = [
  {
    word: 'LSM tree',
    also: ['log-structured merge-tree', 'LSM-tree'],
    text: 'A way to store sorted data without changing files: writes are collected in memory, written out as sorted files, and merged later. RocksDB, Cassandra and the store of this book work like that.',
    page: B_TREE,
    see: { figure: 'memtable', event: 'store.flush.end' },
  },
  {
    word: 'skip list',
    text: 'A sorted linked list with further lists above it that skip more and more of its nodes. A search runs along the upper ones and goes down, so it costs about the logarithm of the length.',
    page: SKIP_LIST,
    see: { figure: 'skip-list', event: 'search.compare' },
  },
  {
    word: 'node',
    text: 'One element of a list or a tree, with links to others. In a cluster, a node is a machine or a server.',
    page: SKIP_LIST,
    markedIn: [],
  },
  {
    word: 'arena',
    text: 'One large piece of memory that is handed out from front to back and freed all at once. It spares the garbage collector a million small objects.',
    page: SKIP_LIST,
  },
  {
    word: 'compare-and-swap',
    also: ['CAS'],
    text: 'An instruction of the processor that changes a value in memory only if it is still the expected one. A thread that comes too late notices, and tries again.',
    page: SKIP_LIST,
    see: { figure: 'threads', event: 'thread.step', nth: 9 },
  },
  {
    word: 'lock-free',
    text: 'Several threads work on the same data without locks, and at least one of them always gets on. A thread that is paused holds up no other.',
    page: SKIP_LIST,
  },
  {
    word: 'offset-value code',
    also: ['code'],
    text: 'A number that says where a key differs from the one before, and by which bytes. Two codes can often be compared in place of their keys.',
    page: SKIP_LIST,
    markedIn: [],
  },
  {
    word: 'memtable',
    text: 'The newest writes, sorted, in memory. When it is full, it is frozen, and written to a file as an SSTable.',
    page: MEMTABLE,
    see: { figure: 'memtable', event: 'memtable.freeze' },
  },
  {
    word: 'immutable memtable',
    also: ['frozen memtable', 'frozen'],
    text: 'A memtable that takes no more writes, because it is being written to the disk. Reads still find its entries.',
    page: MEMTABLE,
    see: { figure: 'memtable', event: 'memtable.freeze' },
  },
  {
    word: 'flush',
    sense: 'of a memtable',
    text: 'Writes a full memtable to the disk as an SSTable, after which its log isn’t needed any more. To flush a file is something else: it hands on what a program has buffered.',
    page: MEMTABLE,
    see: { figure: 'memtable', event: 'store.flush.begin' },
    markedIn: ['transactions', 'distribution'],
  },
  {
    word: 'level 0',
    also: ['L0'],
    text: 'The tables that came from flushes and haven’t been merged yet. Their keys overlap, so a read may have to check each of them.',
    page: MEMTABLE,
    see: { figure: 'memtable', event: 'manifest.edit' },
    markedIn: ['lab'], // a skip list has a level 0, too
  },
  {
    word: 'back-pressure',
    text: 'Slowing down those who send work when it can’t be done as fast as it comes. Without it, a queue grows until memory is full or every answer is late.',
    page: MEMTABLE,
  },
  {
    word: 'tombstone',
    text: 'An entry that says “this key is deleted”. It hides older values in files that can’t be changed, until a compaction removes them all.',
    page: MEMTABLE,
    see: { figure: 'memtable', event: 'client.write', nth: 7 },
  },
  {
    word: 'sequence number',
    text: 'A number that counts the writes of a database, so that each write has its own. Of two entries for the same key, the one with the higher number is newer.',
    page: MEMTABLE,
    see: { figure: 'memtable', event: 'memtable.insert' },
  },
  {
    word: 'SSTable',
    also: ['sorted string table', 'table'],
    text: 'A file of sorted keys and values that never changes once it is written. In this book and in its code it is mostly called a table, which has nothing to do with the tables of SQL.',
    page: TABLE,
    see: { figure: 'table-lookup', event: 'table.open' },
  },
  {
    word: 'block',
    text: 'A piece of an SSTable that is read, checked and compressed as a whole, often 4 KiB. A B-tree has pages instead.',
    page: TABLE,
    see: { figure: 'table-lookup', event: 'table.block.read' },
    markedIn: [],
  },
  {
    word: 'restart point',
    text: 'An entry of a block whose key is stored in full. Other keys leave out what they share with the one before, so a search has to begin at a restart point.',
    page: TABLE,
    see: { figure: 'table-lookup', event: 'lookup.restart' },
  },
  {
    word: 'bloom filter',
    also: ['filter'],
    text: 'A few bits for each key of a file, which answer “is this key here?” with “no” or “maybe”. A “no” is always right, and saves reading the file.',
    page: FILTER,
    see: { figure: 'bloom', event: 'filter.ask' },
  },
  {
    word: 'false positive',
    text: 'An alarm without a cause: a filter says “maybe” for a key that isn’t there. It costs a read in vain, and never gives a wrong answer.',
    page: FILTER,
  },
  {
    word: 'codec',
    text: 'The method by which a block is compressed, such as DEFLATE, LZ4 or Zstandard. Faster ones save less space.',
    page: BLOCKS,
    see: { figure: 'compressed-blocks', event: 'table.block.write' },
  },
  {
    word: 'cursor',
    also: ['iterator'],
    text: 'A place in sorted data, from which one can step to the next entry. A scan has one in every file and in the memtable, and merges them.',
    page: READING,
    see: { figure: 'race', event: 'race.cursor' },
    markedIn: [],
  },
  {
    word: 'scan',
    also: ['range query'],
    text: 'Reads all keys of a range, in order. No filter can help it, so it looks into every file that overlaps the range.',
    page: READING,
    see: { figure: 'race', event: 'race.begin' },
    markedIn: [],
  },
  {
    word: 'merge operator',
    also: ['merge operand', 'change'],
    text: 'A write that changes a value without reading it first, such as “add 1”. Reads and compactions apply it later; FoundationDB calls it an atomic operation.',
    page: READING,
  },
  {
    word: 'range delete',
    also: ['range tombstone'],
    text: 'One entry that deletes all keys from one key up to another. It takes the same room however many keys there were.',
    page: MEMTABLE,
  },
  {
    word: 'pin',
    also: ['pins'],
    text: 'Keeps a file from being deleted, or a block from leaving the cache, while something still reads it. A scan that is never closed keeps old files on the disk.',
    page: READING,
    markedIn: [],
  },
  {
    word: 'block cache',
    text: 'Blocks that were read lately, kept in memory. It has a limit, so for each new block an old one may have to leave.',
    page: CACHE,
    see: { figure: 'read-path', event: 'cache.hit' },
  },
  {
    word: 'LRU',
    also: ['least recently used'],
    text: 'A rule for caches: what hasn’t been used for the longest time leaves first. One long scan is enough to fill such a cache with blocks that are never needed again.',
    page: CACHE,
    see: { figure: 'block-cache', event: 'cache.evict' },
  },
  {
    word: 'S3-FIFO',
    also: ['ghost'],
    text: 'A rule for caches with three queues: blocks that were read only once leave soon, and the others stay. The name has nothing to do with Amazon S3.',
    page: CACHE,
    see: { figure: 'block-cache', event: 'cache.move' },
  },
  {
    word: 'compaction',
    text: 'Merges several SSTables into new ones, and leaves out what no reader can see any more. Without it reads get slower and files larger. In Raft, to compact the log means to drop its beginning.',
    page: COMPACTION,
    see: { figure: 'manifest', event: 'compaction.begin' },
  },
  {
    word: 'sorted run',
    also: ['run'],
    text: 'Entries in order, in one file or in several that don’t overlap. A read checks each run once, so few runs make reads fast.',
    page: COMPACTION,
  },
  {
    word: 'leveled compaction',
    also: ['levels'],
    text: 'Each level is one sorted run, several times as large as the level above. Reads are cheap, and data is rewritten often.',
    page: COMPACTION,
  },
  {
    word: 'tiered compaction',
    also: ['tiers', 'universal compaction', 'size-tiered compaction'],
    text: 'Runs of similar size are left alone until there are several, and then merged into one. Data is rewritten less often, and reads have more runs to check.',
    page: COMPACTION,
  },
  {
    word: 'fanout',
    also: ['size ratio'],
    text: 'How many times larger a level may be than the one above it. In a B-tree, it is the number of children of a page.',
    page: COMPACTION,
  },
  {
    word: 'write amplification',
    text: 'Bytes written to the disk for each byte that a client has written. Logs, flushes and compactions add to it, and in a B-tree whole pages do.',
    page: B_TREE,
  },
  {
    word: 'RUM conjecture',
    also: ['amplification triangle'],
    text: 'What makes reads cheaper costs writes or space, and so on around the triangle. No storage engine is best at all three.',
    page: COMPACTION,
  },
  {
    word: 'write stall',
    also: ['slowdown', 'stop'],
    text: 'The database holds writers back because compaction can’t keep up. Here each write first does a share of the compaction; RocksDB lets it sleep.',
    page: COMPACTION,
  },
  {
    word: 'manifest',
    text: 'A log of edits that say which files are the database. A file that it doesn’t name doesn’t count, even if it is complete.',
    page: MANIFEST,
    see: { figure: 'manifest', event: 'manifest.edit' },
  },
  {
    word: 'version edit',
    also: ['edit'],
    text: 'One record of the manifest: these tables are in, those are out. Because it is one record, a compaction takes effect in a single step.',
    page: MANIFEST,
    see: { figure: 'manifest', event: 'manifest.edit', nth: 5 },
    markedIn: [],
  },
  {
    word: 'version',
    sense: 'of a store',
    text: 'The set of tables that make up a store at one moment. A key has versions, too: the values that it has had.',
    page: MANIFEST,
    see: { figure: 'manifest', event: 'manifest.edit', nth: 2 },
    markedIn: [],
  },
  {
    word: 'checkpoint',
    text: 'A copy of a whole database as of one moment, made while writes go on. In PostgreSQL and SQLite it is the moment at which the contents of the log have been written to the data files.',
    page: MANIFEST,
    see: { figure: 'damage', event: 'client.checkpoint' },
  },
  {
    word: 'garbage',
    sense: 'on the disk',
    also: ['orphan file'],
    text: 'Files that no version names and no reader needs. They are deleted after the edit that makes them superfluous is durable.',
    page: MANIFEST,
    see: { figure: 'manifest', event: 'file.delete' },
    markedIn: [],
  },
  {
    word: 'B-tree',
    text: 'Sorted data in pages, with further pages above them that say where to look. A write changes the page in which its key belongs; most SQL databases store their data like that.',
    page: B_TREE,
    see: { figure: 'both-trees', event: 'btree.page.write' },
  },
  {
    word: 'page',
    sense: 'of a B-tree',
    also: ['leaves', 'branches'],
    text: 'A piece of a fixed size that is read and written as a whole. Leaves hold keys and values, and branches say in which page below a key must be.',
    page: B_TREE,
    see: { figure: 'both-trees', event: 'btree.split' },
    markedIn: [],
  },
  {
    word: 'split',
    text: 'Cuts a page of a B-tree in two because it is full. To split a range is similar: one half may then move to another server.',
    page: B_TREE,
    see: { figure: 'both-trees', event: 'btree.split' },
    markedIn: [],
  },
];
