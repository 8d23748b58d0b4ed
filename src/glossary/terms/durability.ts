// Glossary terms for files, logs, crashes and recovery.

import type { Term } from '../term.ts';

const FILES = 'durability/files-sync-crash';
const WRITES = 'durability/acknowledged-writes';
const LOG = 'durability/log-bytes';
const GROUP = 'durability/group-commit';
const RECOVERY = 'durability/recovery';

export const durability: readonly Term[] = [
  {
    word: 'sync',
    also: ['fsync'],
    text: 'Asks the operating system to put the bytes of a file on the disk, and waits until the disk has confirmed it. The call is fsync in C and os.fsync in Python; Python’s flush alone only empties the program’s own buffer.',
    page: FILES,
    see: { figure: 'disk', event: 'file.sync' },
  },
  {
    word: 'durable',
    text: 'Confirmed by the disk, so that a power cut can’t take it. What is only written is not durable yet.',
    page: FILES,
    see: { figure: 'disk', event: 'file.durable' },
    markedIn: ['memory', 'tree', 'transactions', 'distribution'],
  },
  {
    word: 'page cache',
    text: 'Memory in which the operating system keeps the contents of files, and where every write arrives first. It survives a crash of the program, and not a loss of power.',
    page: FILES,
    see: { figure: 'disk', event: 'file.append' },
  },
  {
    word: 'sector',
    text: 'The smallest piece that a disk writes, often 512 or 4,096 bytes. After a power cut, each sector that wasn’t durable may be new, old, or a mixture.',
    page: FILES,
    markedIn: [],
  },
  {
    word: 'directory',
    text: 'The file in which the names of other files are stored. It needs a sync of its own: a file whose name was lost can’t be found, however durable its bytes are.',
    page: FILES,
    see: { figure: 'disk', event: 'directory.sync' },
    markedIn: [],
  },
  {
    word: 'client',
    text: 'The program that asks a database, seen from the database. It knows only what it was told: yes, no, or nothing.',
    page: WRITES,
    markedIn: [],
  },
  {
    word: 'acknowledged',
    text: 'A write is acknowledged when its client has been told that it is done. What that promises depends on the sync mode.',
    page: WRITES,
    see: { figure: 'promise', event: 'store.write.acknowledge' },
  },
  {
    word: 'sync mode',
    text: 'When a write is acknowledged: once it is durable (full), or at once, with a sync now and then (normal) or none (none). In other databases the setting is called synchronous or synchronous_commit.',
    page: WRITES,
    see: { figure: 'promise', event: 'file.sync' },
  },
  {
    word: 'watermark',
    also: ['high-water mark'],
    text: 'A number that only grows and says how far something has come, such as how many bytes of a file are durable. Everything below it is done.',
    page: WRITES,
    see: { figure: 'promise', event: 'file.durable' },
  },
  {
    word: 'write-ahead log',
    also: ['WAL', 'log'],
    text: 'A file to which each write is appended before anything else is done with it. After a crash, the database reads it and does the writes again.',
    page: LOG,
    see: { figure: 'log-bytes', event: 'wal.append' },
  },
  {
    word: 'record',
    text: 'One piece of a log, with its length and its checksum in front. It counts as a whole or not at all.',
    page: LOG,
    see: { figure: 'log-bytes', event: 'wal.append' },
    markedIn: [],
  },
  {
    word: 'checksum',
    also: ['CRC32'],
    text: 'A number that is computed from bytes and stored beside them. If it doesn’t fit when they are read, they aren’t what was written.',
    page: LOG,
    see: { figure: 'log-bytes', event: 'wal.replay.record' },
  },
  {
    word: 'torn write',
    also: ['torn tail'],
    text: 'A write of which only a part reached the disk before the power went. At the end of a log it is expected, and recovery stops in front of it.',
    page: LOG,
    see: { figure: 'recovery-steps', event: 'wal.replay.bad' },
  },
  {
    word: 'varint',
    text: 'A whole number stored in as few bytes as it needs, seven bits in each. Lengths are mostly small, so most of them take one byte.',
    page: LOG,
  },
  {
    word: 'write batch',
    also: ['batch'],
    text: 'Several writes that take effect together or not at all. In a log, a batch is one record.',
    page: LOG,
    markedIn: [],
  },
  {
    word: 'recovery mode',
    text: 'What a database does about damaged bytes in its log: refuse to open, stop in front of them, or skip them. Stopping and skipping lose writes.',
    page: LOG,
    see: { figure: 'log-bytes', event: 'log.outcome' },
  },
  {
    word: 'group commit',
    text: 'One sync that makes the writes of many clients durable. The slower the disk, the more clients share a sync.',
    page: GROUP,
    see: { figure: 'group-commit', event: 'file.sync', nth: 2 },
  },
  {
    word: 'percentile',
    also: ['p99', 'p50'],
    text: 'The p99 is the time within which 99 of 100 requests are answered, the p50 the time for half of them. An average hides the slow ones.',
    page: GROUP,
    markedIn: [],
  },
  {
    word: 'log rotation',
    also: ['rotation'],
    text: 'The end of one log file and the beginning of the next. Old ones are deleted when all they hold is in tables.',
    page: GROUP,
    see: { figure: 'rotation', event: 'wal.create', nth: 2 },
    markedIn: [],
  },
  {
    word: 'log recycling',
    also: ['recycle'],
    text: 'Writing a new log over an old file instead of making a new one, because the file system then has less to do. A reader must be able to tell old records from new ones.',
    page: GROUP,
  },
  {
    word: 'recovery',
    text: 'What a database does when it is opened after a crash: find out which files count, and do the writes of the log again. This one does the same each time that it is opened.',
    page: RECOVERY,
    see: { figure: 'recovery-steps', event: 'wal.replay.begin' },
    markedIn: ['distribution'],
  },
  {
    word: 'prefix',
    sense: 'of a history',
    text: 'The first so many writes, without a gap. After a crash a prefix is a state that the database once had; a history with a gap is not. The prefix of a key is the bytes that it begins with.',
    page: RECOVERY,
    see: { figure: 'crash-anywhere', event: 'store.write.acknowledge', nth: 3 },
    markedIn: [],
  },
  {
    word: 'superblock',
    also: ['generation'],
    text: 'A small file or block at a known place that says where everything else begins. Here there are two, and the valid one with the higher generation counts.',
    page: RECOVERY,
    see: { figure: 'recovery-steps', event: 'superblock.read' },
  },
  {
    word: 'idempotent',
    text: 'Something that has the same effect whether it is done once or several times. “Set it to 5” is idempotent, and “add 5” is not.',
    page: RECOVERY,
  },
];
