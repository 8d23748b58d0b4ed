// Glossary terms for in-memory key-value stores.

import type { Term } from '../term.ts';

const VALUES = 'memory/key-value-store';
const ORDER = 'memory/order';
const TYPESCRIPT = 'memory/typescript';

export const memory: readonly Term[] = [
  {
    word: 'key-value store',
    text: 'A database that finds a value by its key and doesn’t look into the value. Its calls are put, get and delete, and many databases with tables and SQL are built on one.',
    page: VALUES,
    see: { figure: 'hash-table', event: 'hash.put' },
  },
  {
    word: 'hash function',
    also: ['hash'],
    text: 'Turns any bytes into a number: always the same number for the same bytes, and most likely another one for others. It chooses a bucket, the bits of a filter, or a server.',
    page: VALUES,
    see: { figure: 'hash-table', event: 'hash.pick' },
    markedIn: [],
  },
  {
    word: 'hash table',
    text: 'A list of buckets in memory, in which the hash of a key says where to look. It finds one key at once, and has no order, so it can’t find a range.',
    page: VALUES,
    see: { figure: 'hash-table', event: 'hash.grow' },
  },
  {
    word: 'bucket',
    text: 'One row of a hash table, with all entries whose hashes end in the same bits. Object stores such as S3 use the word for a folder of files.',
    page: VALUES,
    see: { figure: 'hash-table', event: 'hash.pick' },
    markedIn: [],
  },
  {
    word: 'collision',
    also: ['chain'],
    text: 'Two keys whose hashes lead to the same bucket. Here they form a chain, which a lookup walks until it finds its key.',
    page: VALUES,
    see: { figure: 'hash-table', event: 'hash.probe' },
    markedIn: [],
  },
  {
    word: 'cache',
    text: 'A copy that is kept where it can be read faster. It may be thrown away at any time, because the original is somewhere else.',
    page: VALUES,
    markedIn: [],
  },
  {
    word: 'range',
    sense: 'of keys',
    text: 'All keys from one key, which is included, up to another one, which is not. A prefix is a range, and so are “all orders of March”.',
    page: ORDER,
    see: { figure: 'order', event: 'hash.visit' },
    markedIn: [],
  },
  {
    word: 'secondary index',
    also: ['index'],
    text: 'The same data under another key, so that it can be found by something other than its first one. An SSTable has an index, too: the list of its blocks. And in a replicated log, the index of an entry is its position.',
    page: ORDER,
    markedIn: [],
  },
  {
    word: 'view',
    sense: 'of bytes',
    text: 'A window on memory that belongs to something else: a place and a length, and no copy. If the memory changes, so does what the view shows. In SQL, a view is a stored query.',
    page: TYPESCRIPT,
    markedIn: [],
  },
  {
    word: 'event',
    text: 'A short note in which the engine says what it has just done, such as “a record was appended”. All figures of this book are drawn from events.',
    page: TYPESCRIPT,
    markedIn: [],
  },
  {
    word: 'web worker',
    also: ['worker'],
    text: 'A second thread of a web page, with memory of its own. The two can only send each other messages, so a busy database doesn’t hold up the page.',
    page: TYPESCRIPT,
    markedIn: [],
  },
];
