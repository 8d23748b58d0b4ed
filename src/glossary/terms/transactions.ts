// Glossary terms for transactions and isolation.

import type { Term } from '../term.ts';

const MVCC = 'transactions/mvcc';
const ISOLATION = 'transactions/isolation';
const VALIDATION = 'transactions/serializable';
const RETRIES = 'transactions/retries';

const anomaly = (story: string, isolation: string, order: string) => ({
  figure: 'anomalies',
  actions: [{ do: 'run', story, isolation, order }],
});

export const transactions: readonly Term[] = [
  {
    word: 'transaction',
    text: 'Several reads and writes that take effect together or not at all. Other clients see either none of its writes or all of them.',
    page: ISOLATION,
    see: { figure: 'isolation', event: 'transaction.commit' },
    markedIn: ['memory', 'durability', 'tree'],
  },
  {
    word: 'commit',
    text: 'Makes a transaction final. A B-tree commits a change of its pages, and a Raft leader commits an entry of its log when a majority has it.',
    page: ISOLATION,
    see: { figure: 'isolation', event: 'transaction.commit' },
    markedIn: [],
  },
  {
    word: 'MVCC',
    also: ['multiversion concurrency control'],
    text: 'A write adds a new version of a value and leaves the old ones where they are. So a reader can go on reading as of one moment, and no writer has to wait for it.',
    page: MVCC,
    see: { figure: 'as-of', event: 'client.version', nth: 4 },
  },
  {
    word: 'snapshot',
    sense: 'of a database',
    text: 'A view of all data as of one moment. Here it is only a number, and nothing is copied. In Raft the word means a file with the whole state.',
    page: MVCC,
    see: { figure: 'as-of', event: 'client.version', nth: 6 },
    markedIn: ['memory', 'durability', 'tree', 'transactions'],
  },
  {
    word: 'bloat',
    text: 'Space taken up by old versions that can’t be dropped yet, often because one forgotten reader might still ask for them. The word comes from PostgreSQL.',
    page: MVCC,
    see: { figure: 'bloat', event: 'reader.open' },
  },
  {
    word: 'isolation level',
    also: ['isolation'],
    text: 'How much a transaction notices of others that run at the same time. Databases use the same names for different levels, so look up what yours does.',
    page: ISOLATION,
  },
  {
    word: 'serializable',
    text: 'The result is one that the transactions could also have had one after the other, in some order. It is the level at which you can think about one transaction at a time.',
    page: ISOLATION,
    see: { figure: 'isolation', event: 'check.verdict' },
  },
  {
    word: 'snapshot isolation',
    text: 'Each transaction reads as of the moment at which it began, and may not overwrite a key that another one has written since. It allows write skew. PostgreSQL calls it REPEATABLE READ.',
    page: ISOLATION,
    see: anomaly('Write skew', 'snapshot', 'ababab'),
  },
  {
    word: 'read committed',
    text: 'Each read sees the newest committed value, so two reads of one transaction may see different moments. It is the default of PostgreSQL, and updates can get lost.',
    page: ISOLATION,
    see: anomaly('Read skew', 'read committed', 'abbaa'),
  },
  {
    word: 'write skew',
    text: 'Two transactions read the same data, each writes something else, and together they break a rule that each of them has checked. Snapshot isolation doesn’t prevent it.',
    page: ISOLATION,
    see: anomaly('Write skew', 'snapshot', 'ababab'),
  },
  {
    word: 'lost update',
    text: 'Two clients read the same value, and both write back a changed one. The second write replaces the first, as if it had never happened.',
    page: ISOLATION,
    see: anomaly('Lost update', 'read committed', 'ababab'),
  },
  {
    word: 'dirty read',
    text: 'Reads what another transaction has written and may still take back. No level of this engine allows it.',
    page: ISOLATION,
    see: anomaly('Dirty read', 'read committed', 'abab'),
  },
  {
    word: 'read skew',
    also: ['non-repeatable read'],
    text: 'One transaction reads two values from different moments, so they don’t fit together. A snapshot prevents it.',
    page: ISOLATION,
    see: anomaly('Read skew', 'read committed', 'abbaa'),
  },
  {
    word: 'phantom',
    text: 'A key that didn’t exist when a transaction looked, and appears before it commits. To catch it, a database has to remember the range that was read.',
    page: VALIDATION,
    see: anomaly('Phantom', 'snapshot', 'ababab'),
  },
  {
    word: 'optimistic concurrency control',
    also: ['validation'],
    text: 'Transactions run without locks, and each is checked when it commits. If something that it has read was changed meanwhile, it has to run again.',
    page: VALIDATION,
    see: { figure: 'validation', event: 'transaction.check' },
  },
  {
    word: 'read set',
    text: 'All keys and ranges that a transaction has read. When it commits, they are compared with what others have written since it began.',
    page: VALIDATION,
    see: { figure: 'validation', event: 'client.read' },
  },
  {
    word: 'dependency cycle',
    also: ['cycle', 'rw', 'wr', 'ww'],
    text: 'Transactions that would each have to come before the next, in a circle. It proves that no serial order explains what they have read and written.',
    page: ISOLATION,
    see: { figure: 'isolation', event: 'check.verdict' },
    markedIn: [],
  },
  {
    word: 'exponential backoff',
    text: 'Before each retry, a client waits up to twice as long as before the last one. So many clients that fail at the same time don’t keep the server overloaded.',
    page: RETRIES,
    see: { figure: 'crowd', event: 'client.try', nth: 20 },
  },
  {
    word: 'jitter',
    text: 'Chance in the length of a pause. Clients that have collided once then don’t come back at the same moment. In networks, it is how much delays vary.',
    page: RETRIES,
  },
  {
    word: 'retry storm',
    also: ['metastable failure'],
    text: 'Retries are most of the load, and the reason why requests fail. It can go on after its first cause is gone.',
    page: RETRIES,
  },
  {
    word: 'idempotency key',
    text: 'A name that a client gives to a request, stored together with its effect. If the request comes again, the database sees that it is done already.',
    page: RETRIES,
  },
  {
    word: 'outbox',
    text: 'Messages to other systems, written to the database in the same transaction as the data. Another program sends them later, so none is lost and none is sent for a transaction that failed.',
    page: RETRIES,
  },
];
