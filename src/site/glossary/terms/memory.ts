// Glossary terms for in-memory key-value stores.

import type { Term } from '../term.ts';

const VALUES = 'memory/key-value-store';
const ORDER = 'memory/order';
const TYPESCRIPT = 'memory/typescript';

export const memory: readonly Term[] = [
  {
    word: 'key-value store',
    text: 'A database that looks up values by key and treats each value as opaque bytes. Its basic operations are put, get and delete, and many SQL databases are built on top of one.',
    page: VALUES,
    see: { figure: 'hash-table', event: 'hash.put' },
  },
  {
    word: 'hash function',
    also: ['hash'],
    text: 'A function that maps any sequence of bytes to a number, so that equal inputs give the same number and different inputs rarely do. Databases use it to choose a bucket, the bits of a filter or a server.',
    page: VALUES,
    see: { figure: 'hash-table', event: 'hash.pick' },
    markedIn: [],
  },
  {
    word: 'hash table',
    text: 'An in-memory array of buckets, indexed by the hash of the key. It looks up a single key in constant time on average, but it is unordered, so it can’t scan a range efficiently.',
    page: VALUES,
    see: { figure: 'hash-table', event: 'hash.grow' },
  },
  {
    word: 'bucket',
    text: 'One slot of a hash table, which holds all entries whose hashes end in the same bits. In object stores such as S3, a bucket is a container for files.',
    page: VALUES,
    see: { figure: 'hash-table', event: 'hash.pick' },
    markedIn: [],
  },
  {
    word: 'collision',
    also: ['chain'],
    text: 'Two keys that hash to the same bucket. In this book’s hash table, colliding entries form a chain, which a lookup follows until it finds the key.',
    page: VALUES,
    see: { figure: 'hash-table', event: 'hash.probe' },
    markedIn: [],
  },
  {
    word: 'cache',
    text: 'A copy of data kept where it can be read faster. A cache can be discarded at any time, because the original is stored elsewhere.',
    page: VALUES,
    markedIn: [],
  },
  {
    word: 'range',
    sense: 'of keys',
    text: 'All keys from a start key (inclusive) to an end key (exclusive). The keys with a given prefix form a range, such as all orders placed in March.',
    page: ORDER,
    see: { figure: 'order', event: 'hash.visit' },
    markedIn: [],
  },
  {
    word: 'secondary index',
    also: ['index'],
    text: 'A structure that lets you look up records by something other than their primary key. The index of an SSTable is its list of blocks, and the index of an entry in a replicated log is its position.',
    page: ORDER,
    markedIn: [],
  },
  {
    word: 'view',
    sense: 'of bytes',
    text: 'A reference to part of an existing buffer, consisting of an offset and a length. Nothing is copied, so changes to the buffer are visible through the view. In SQL, a view is a stored query.',
    page: TYPESCRIPT,
    markedIn: [],
  },
  {
    word: 'event',
    text: 'A small object that the engine emits to report an action, such as appending a log record. The figures in this book are drawn from events.',
    page: TYPESCRIPT,
    markedIn: [],
  },
  {
    word: 'web worker',
    also: ['worker'],
    text: 'A background thread of a web page, with its own memory. It communicates with the page through messages, so a busy database doesn’t block the user interface.',
    page: TYPESCRIPT,
    markedIn: [],
  },
];
