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
    text: 'An operation that asks the operating system to write a file’s data to disk and waits for the disk to confirm it. The call is fsync in C and os.fsync in Python; Python’s flush only empties the program’s own buffer.',
    page: FILES,
    see: { figure: 'disk', event: 'file.sync' },
  },
  {
    word: 'durable',
    also: ['durability'],
    text: 'Stored on disk so that it survives a power cut. Data that has been written but not synced is not yet durable.',
    page: FILES,
    see: { figure: 'disk', event: 'file.durable' },
    markedIn: ['memory', 'tree', 'transactions', 'distribution'],
  },
  {
    word: 'page cache',
    text: 'The memory in which the operating system caches file contents and buffers writes. It survives a process crash, but not a power cut.',
    page: FILES,
    see: { figure: 'disk', event: 'file.append' },
  },
  {
    word: 'sector',
    text: 'The smallest unit that a disk writes, usually 512 or 4,096 bytes. After a power cut, a sector that wasn’t synced may contain the new data, the old data or a mixture.',
    page: FILES,
    markedIn: [],
  },
  {
    word: 'directory',
    text: 'A special file that stores the names of other files. It must be synced separately, because a file whose directory entry is lost can’t be found, even if its contents are durable.',
    page: FILES,
    see: { figure: 'disk', event: 'directory.sync' },
    markedIn: [],
  },
  {
    word: 'client',
    text: 'A program that sends requests to a database. It knows only the outcome that it observes: success, failure or no response.',
    page: WRITES,
    markedIn: [],
  },
  {
    word: 'acknowledged',
    also: ['acknowledgment'],
    text: 'A write is acknowledged when the database has told the client that it succeeded. Whether an acknowledged write is also durable depends on the sync mode.',
    page: WRITES,
    see: { figure: 'promise', event: 'store.write.acknowledge' },
  },
  {
    word: 'sync mode',
    text: 'The setting that determines when a write is acknowledged: after it is durable (full), or immediately, with periodic syncs (normal) or without them (none). Other databases call it synchronous or synchronous_commit.',
    page: WRITES,
    see: { figure: 'promise', event: 'file.sync' },
  },
  {
    word: 'watermark',
    also: ['high-water mark'],
    text: 'A number that only increases and records progress, such as how many bytes of a file are durable. Everything below the watermark is complete.',
    page: WRITES,
    see: { figure: 'promise', event: 'file.durable' },
  },
  {
    word: 'write-ahead log',
    also: ['WAL', 'log'],
    text: 'A file to which every write is appended before it is applied. After a crash, the database replays the log to restore those writes.',
    page: LOG,
    see: { figure: 'log-bytes', event: 'wal.append' },
  },
  {
    word: 'record',
    text: 'One entry in a log, preceded by its length and checksum. Recovery accepts or discards a record as a whole.',
    page: LOG,
    see: { figure: 'log-bytes', event: 'wal.append' },
    markedIn: [],
  },
  {
    word: 'checksum',
    also: ['CRC32', 'CRC'],
    text: 'A number computed from a block of data and stored with it. If the checksum doesn’t match when the data is read back, the data is corrupt.',
    page: LOG,
    see: { figure: 'log-bytes', event: 'wal.replay.record' },
  },
  {
    word: 'torn write',
    also: ['torn tail'],
    text: 'A write that only partly reached the disk before a power cut. A torn write at the end of a log is expected, and recovery stops just before it.',
    page: LOG,
    see: { figure: 'recovery-steps', event: 'wal.replay.bad' },
  },
  {
    word: 'varint',
    text: 'A variable-length integer encoding that stores seven bits per byte. Most lengths are small, so they take a single byte.',
    page: LOG,
  },
  {
    word: 'write batch',
    also: ['batch'],
    text: 'A group of writes that is applied atomically. The log stores a batch as a single record.',
    page: LOG,
    markedIn: [],
  },
  {
    word: 'recovery mode',
    text: 'The policy for handling a corrupt log record: fail to open, stop at the record, or skip it. Stopping and skipping both lose writes.',
    page: LOG,
    see: { figure: 'log-bytes', event: 'log.outcome' },
  },
  {
    word: 'group commit',
    text: 'A technique that makes the writes of many clients durable with a single sync. The slower the disk, the more writes share each sync.',
    page: GROUP,
    see: {
      figure: 'group-commit',
      actions: [
        { do: 'rules', groupMax: 64, waitTicks: 0, logBytes: 1_048_576 },
        { do: 'serve', clients: 24, everyTicks: 6 },
      ],
    },
  },
  {
    word: 'percentile',
    also: ['p99', 'p50', 'tail latency'],
    text: 'The value below which a given percentage of measurements falls. A p99 latency of 10 ms means that 99% of requests complete within 10 ms; an average would hide the slow ones.',
    page: GROUP,
    markedIn: [],
  },
  {
    word: 'log rotation',
    also: ['rotation'],
    text: 'Closing the current log file and starting a new one. An old log is deleted once all of its writes have been flushed to tables.',
    page: GROUP,
    see: {
      figure: 'group-commit',
      actions: [
        { do: 'rules', groupMax: 64, waitTicks: 0, logBytes: 512 },
        { do: 'serve', clients: 24, everyTicks: 6 },
      ],
    },
    markedIn: [],
  },
  {
    word: 'log recycling',
    also: ['recycle'],
    text: 'Overwriting an old log file instead of creating a new one, which saves the file system some work. Recovery must then be able to distinguish old records from new ones.',
    page: FILES,
  },
  {
    word: 'recovery',
    also: ['crash recovery'],
    text: 'The procedure that a database runs after a crash: it determines which files are current and replays the log. FerrisDB runs recovery every time it opens.',
    page: RECOVERY,
    see: { figure: 'recovery-steps', event: 'wal.replay.begin' },
    markedIn: ['distribution'],
  },
  {
    word: 'prefix',
    sense: 'of a history',
    text: 'The first n writes of a history, with no gaps. Recovering a prefix yields a state that the database once had, whereas recovering a history with a gap does not. The prefix of a key is its leading bytes.',
    page: RECOVERY,
    see: { figure: 'crash-anywhere', event: 'store.write.acknowledge', nth: 3 },
    markedIn: [],
  },
  {
    word: 'idempotent',
    text: 'Having the same effect whether performed once or several times. “Set x to 5” is idempotent, but “add 5 to x” is not.',
    page: RECOVERY,
  },
  {
    word: 'throughput',
    text: 'The amount of work that a system completes per unit of time, such as writes per second. Batching usually raises throughput, sometimes at the cost of latency.',
    page: GROUP,
    markedIn: [],
  },
  {
    word: 'latency',
    also: ['response time'],
    text: 'The time from sending a request to receiving its response. It varies from one request to the next, so it is usually reported as percentiles.',
    page: GROUP,
    markedIn: [],
  },
];
