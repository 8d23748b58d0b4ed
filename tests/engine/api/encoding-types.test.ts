// The types of keys and values under each encoding. The type checker verifies this file; the
// functions that contain the assertions are never called.

import { assertType, expect, expectTypeOf, test } from 'vitest';
import { connect } from '../../../engine/api/cluster/connect.ts';
import {
  type BatchOperation,
  type Codec,
  type Database,
  type Encoded,
  type Encoding,
  type EntryScan,
  type JsonValue,
  json,
  type KeyRange,
  memoryFiles,
  open,
  type PutOptions,
  type Reader,
  type ReadOptions,
  type ScanOptions,
  type Transaction,
  type WatchOptions,
} from '../../../engine/index.ts';
import type { TupleItem } from '../../../engine/txn/tuple.ts';

interface Todo {
  readonly title: string;
  readonly done: boolean;
}

const files = memoryFiles();
const todo: Todo = { title: 'Buy milk', done: false };

async function defaults(dates: Codec<Date>): Promise<void> {
  expectTypeOf(await open({ files })).toEqualTypeOf<Database>();
  expectTypeOf(await open({ files, encoding: 'utf8' })).toEqualTypeOf<Database<'utf8'>>();
  const mixed = await open({ files, encoding: 'utf8', valueEncoding: 'json' });
  expectTypeOf(await mixed.scan().all()).toEqualTypeOf<[string, JsonValue][]>();
  await mixed.put('todo', todo);
  // @ts-expect-error JSON has no undefined
  await mixed.put('todo', undefined);
  // @ts-expect-error JSON has no BigInt
  await mixed.put('todo', 1n);
  const custom = await connect('localhost:4501', { keyEncoding: dates });
  expectTypeOf(await custom.scan({ gte: new Date() }).all()).toEqualTypeOf<[Date, Uint8Array][]>();
  // @ts-expect-error keys are dates
  await custom.get('today');
  // @ts-expect-error JSON is not a key encoding
  await open({ files, keyEncoding: 'json' });
  // @ts-expect-error the declared type does not choose the encoding
  assertType<Database<'tuple', 'json'>>(await open({ files }));
}

async function typedValues(): Promise<void> {
  const db = await open({ files, keyEncoding: 'tuple', valueEncoding: json<Todo>() });
  expectTypeOf(db).toEqualTypeOf<Database<'tuple', Codec<Todo>>>();
  expectTypeOf(await db.get(['todo', 1])).toEqualTypeOf<Todo | undefined>();
  expectTypeOf(db.getSync(['todo', 1])).toEqualTypeOf<Todo | undefined>();
  expectTypeOf(await db.getMany([['todo', 1]])).toEqualTypeOf<(Todo | undefined)[]>();
  expectTypeOf((await db.snapshot()).getSync([1])).toEqualTypeOf<Todo | undefined>();
  expectTypeOf(await db.scan({ prefix: ['todo'] }).all()).toEqualTypeOf<[TupleItem[], Todo][]>();
  db.subscribe({ prefix: ['todo'], limit: 5 }, (entries) => {
    expectTypeOf(entries).toEqualTypeOf<[TupleItem[], Todo][]>();
  });
  await db.batch([{ type: 'put', key: ['todo', 1], value: todo }]);
  await db.watch(['todo', 1], { seen: await db.get(['todo', 1]) });
  await db.transact(async (tx) => {
    expectTypeOf(await tx.snapshot.get([1])).toEqualTypeOf<Todo | undefined>();
    for await (const page of tx.scan().pages())
      for (const [key, value] of page) tx.put(key, { ...value, done: true });
    // @ts-expect-error a field is missing
    tx.put(['todo', 1], { title: 'Buy milk' });
  });
  // @ts-expect-error a string is not a tuple
  await db.put('todo', todo);
  // @ts-expect-error a string is not a tuple
  db.scan({ prefix: 'todo' });
  // @ts-expect-error a string is not a Todo
  await db.batch([{ type: 'put', key: [1], value: 'text' }]);
}

async function overrides(db: Database<'tuple', Codec<Todo>>, plain: Database): Promise<void> {
  expectTypeOf(await db.get([1], { encoding: 'utf8' })).toEqualTypeOf<string | undefined>();
  const count = await db.get([1], { valueEncoding: json<number>() });
  expectTypeOf(count).toEqualTypeOf<number | undefined>();
  await db.put([1], new Uint8Array(1), { valueEncoding: 'bytes' });
  const raw = db.scan({ prefix: [1], encoding: 'bytes' });
  expectTypeOf(await raw.all()).toEqualTypeOf<[Uint8Array, Uint8Array][]>();
  const text = db.scan({ prefix: [1], valueEncoding: 'utf8' });
  expectTypeOf(await text.all()).toEqualTypeOf<[TupleItem[], string][]>();
  const tuples = plain.scan({ prefix: [1], keyEncoding: 'tuple' });
  expectTypeOf(await tuples.all()).toEqualTypeOf<[TupleItem[], Uint8Array][]>();
  // @ts-expect-error only `valueEncoding` accepts 'json'
  await db.get([1], { encoding: 'json' });
}

/** Code that is generic in one encoding, as programs wrote it for the first release. */
async function oneEncoding<D extends Encoding, E extends Encoding>(
  db: Database<D>,
  text: Database<'utf8'>,
  given: [ScanOptions<E>, ReadOptions<E>, PutOptions, WatchOptions, KeyRange, BatchOperation],
): Promise<void> {
  const [scan, read, put, watch, range, operation] = given;
  await db.put('a', '1', put);
  await db.watch('a', watch);
  await db.deleteRange(range);
  await db.batch([operation]);
  await db.transact((tx: Transaction<D>) => tx.put('a', new Uint8Array(1)));
  assertType<Encoded<D> | undefined>(await db.get('a'));
  assertType<Encoded<E> | undefined>(await db.get('a', read));
  assertType<EntryScan<D>>(db.scan({ prefix: 'a' }));
  assertType<EntryScan<E>>(db.scan(scan));
  assertType<EntryScan<'bytes'>>(text.scan<'bytes'>({ encoding: 'bytes' }));
  assertType<Database<Encoding>>(text);
  assertType<Reader<Encoding>>(text);
  // @ts-expect-error the encodings differ
  assertType<Database<'bytes'>>(text);
}

test('the type assertions compile', () => {
  expect([defaults, typedValues, overrides, oneEncoding]).toHaveLength(4);
});
