// Common mistakes in calls to a local database are rejected with an explanation, and change nothing.

import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { type Database, isFerrisError, memoryFiles, open } from '../../../engine/index.ts';
import {
  connect,
  idbFiles,
  nodeFiles,
  opfsFiles,
  repair,
  Subspace,
} from '../../../package/node.ts';
import { captureWarnings } from '../../support/warnings.ts';

/** A database that takes anything, as one does that is called from JavaScript. */
type Loose = Record<string, (...given: unknown[]) => unknown>;

let db: Database<'utf8'>;
let loose: Loose;

beforeEach(async () => {
  db = await open({ files: memoryFiles(), encoding: 'utf8' });
  loose = db as unknown as Loose;
  await db.put('a', '1');
});
afterEach(() => db.close());

const entries = () => db.scan().all();
const RANGE = 'a range such as { prefix: key } or { gte: first, lt: end }';
const ONLY_PUT = 'only put sets an expiry time, with ttlMs';

/** Calls that a database and a transaction share. */
const MISUSED: [method: string, given: unknown[], sentence: string][] = [
  ['put', ['a', '2', { ttl: 5 }], 'has no option "ttl"; use ttlMs'],
  ['put', ['a', '2', { expiresMs: 5 }], 'has no option "expiresMs"; use ttlMs'],
  ['put', ['a', '2', 5000], 'expects options such as { ttlMs: ... }, not number'],
  ['put', ['a', '2', new Date()], 'not Date'],
  ['put', ['a', '2', { keyEncoding: 'tuple' }], 'has no option "keyEncoding"'],
  ['add', ['n', 1, { ttlMs: 5 }], `has no option "ttlMs"; ${ONLY_PUT}`],
  ['delete', ['a', 'b'], 'delete'],
  ['deleteRange', [{ gte: 'a', end: 'a' }], 'has no option "end"; use lt'],
  ['deleteRange', [{ prefix: 'a', limit: 0 }], 'its options are gte, gt, lte, lt, prefix'],
  ['deleteRange', ['a', 'b'], `expects ${RANGE}, not string`],
  ['deleteRange', [{ gte: 'a' }, { lt: 'a' }], 'has no option "lt"'],
  ['deleteRange', [{ prefix: '' }], 'needs a bound or a prefix'],
  ['scan', [{ reverse: 'false' }], 'reverse must be true or false'],
  ['get', ['a', { enc: 'utf8' }], 'has no option "enc"; use encoding'],
  ['get', ['missing', () => {}], 'not function'],
  ['getSync', ['a', { keyEncoding: 'tuple' }], 'has no option "keyEncoding"'],
  ['getMany', [[], { snapshot: 1 }], 'has no option "snapshot"'],
  ['has', ['a', { keyEncoding: 'tuple' }], 'has no option "keyEncoding"'],
  ['scan', [{ start: 'b' }], 'has no option "start"; use gte'],
  ['scan', [{ prefx: 'b' }], 'has no option "prefx"; use prefix'],
  ['scan', [Object.create({ startsWith: 'b' })], 'has no option "startsWith"; use prefix'],
  ['scan', ['b'], `expects ${RANGE}, not string`],
  ['scan', [/b/], 'not RegExp'],
  ['scan', [['b']], 'not Array'],
  ['scan', [new Uint8Array()], 'not Uint8Array'],
  ['scan', [Promise.resolve({})], 'await it first'],
  ['scan', [{ gte: 'a' }, 10], 'scan was given too many arguments'],
  ['scanSync', [{}, { limit: 1 }], 'has no option "limit"'],
];

async function expectRefusal(call: () => unknown, sentence: string): Promise<void> {
  const error = await (async () => call())().catch((error: unknown) => error);
  expect(error).toMatchObject({ code: 'FERRIS_INVALID_ARGUMENT' });
  expect((error as Error).message).toContain(sentence);
}

describe.each(MISUSED)('%s(%j)', (method, given, sentence) => {
  test('is refused by a database', async () => {
    await expectRefusal(() => loose[method]!(...given), sentence);
    expect(await entries()).toEqual([['a', '1']]);
  });

  test('is refused by a transaction, which can still commit', async () => {
    await db.transact((tx) =>
      expectRefusal(() => (tx as never as Loose)[method]!(...given), sentence),
    );
    expect(await entries()).toEqual([['a', '1']]);
  });
});

const puts = Array.from({ length: 2000 }, () => ({ type: 'put', key: 'a', value: '2' }));
const unbounded = { type: 'deleteRange', gte: 'a', end: 'a' };

test.each<[method: string, given: unknown[], sentence: string]>([
  ['batch', [[{ ...puts[0], ttl: 5 }]], 'put in a batch has no option "ttl"; use ttlMs'],
  ['batch', [[...puts, unbounded]], 'deleteRange in a batch has no option "end"'],
  ['batch', [new Set([unbounded])], 'deleteRange in a batch has no option "end"'],
  ['batch', [[{ ...puts[0], expiresMs: 1_800_000_000 }]], 'milliseconds since 1970'],
  ['batch', [puts, { ttlMs: 5 }], ONLY_PUT],
  ['batch', [puts, { valueEncoding: 'json' }], 'has no option "valueEncoding"'],
  ['transact', [() => {}, { sync: true }], 'sync must be one of'],
  ['transact', [() => {}, { readOnly: true }], 'has no option "readOnly"'],
  ['transact', [() => {}, { valueEncoding: 'json' }], 'has no option "valueEncoding"'],
  ['transact', [(tx: Loose) => tx['addReadConflict']!('a')], RANGE],
  ['transact', [(tx: Loose) => tx['addWriteConflict']!({ end: 'a' })], 'use lt'],
  ['transactSync', [() => {}, { synk: 'full' }], 'has no option "synk"'],
  ['watch', ['a', { timeoutMs: 5 }], 'has no option "timeoutMs"'],
  ['subscribe', ['b', () => {}], RANGE],
  ['changes', [{ reverse: true }], 'has no option "reverse"'],
  ['compact', ['a', 'b'], RANGE],
  ['export', ['b'], RANGE],
  ['export', [{ limit: 1 }], 'has no option "limit"'],
  ['backup', [{ encryptionKey: 'k' }], 'wrapFiles'],
  ['setOptions', [{ memtableSize: 5 }], 'has no option "memtableSize"; use memtableBytes'],
])('%s, case %#, is refused', async (method, given, sentence) => {
  await expectRefusal(() => loose[method]!(...given), sentence);
  expect(await entries()).toEqual([['a', '1']]);
});

test('a method that returns a promise rejects instead of throwing', async () => {
  for (const method of [
    'put',
    'add',
    'delete',
    'deleteRange',
    'batch',
    'get',
    'transact',
    'watch',
  ]) {
    const given = /put|add/.test(method) ? ['a', '2', { ttl: 1 }] : ['a', { ttl: 1 }];
    await expect(loose[method]!(...given), method).rejects.toThrow('FERRIS_INVALID_ARGUMENT');
  }
});

const anyOpen = (options: object) => open({ files: memoryFiles(), ...options });

test.each<[sentence: string, call: () => unknown]>([
  ['pass { readOnly: true } to nodeFiles', () => anyOpen({ readOnly: true })],
  ['wrapFiles', () => anyOpen({ encryptionKey: 'k' })],
  ['has no option "secret"', () => anyOpen({ secret: 'k' })],
  [ONLY_PUT, () => anyOpen({ ttlMs: 5 })],
  ['has no option "timeout"; use timeoutMs', () => connect('', { timeout: 1 } as never)],
  ['a name, and then options', () => memoryFiles({ capacityBytes: 1 } as never)],
  ['surplus', () => Reflect.apply(open, null, [{ files: memoryFiles() }, { encoding: 'utf8' }])],
  ['nodeFiles has no option "readonly"', () => nodeFiles('a', { readonly: true } as never)],
  ['nodeFiles needs a directory', () => nodeFiles('')],
  ['repair has no option "forced"', () => repair(memoryFiles(), { forced: true } as never)],
  ['use capacityBytes', () => memoryFiles('a', { capacity: 1 } as never)],
  ['opfsFiles has no option', () => Reflect.apply(opfsFiles, null, ['a', { readOnly: true }])],
  ['idbFiles has no option', () => Reflect.apply(idbFiles, null, ['a', { readOnly: true }])],
])('opening a database: %s', (sentence, call) => expectRefusal(call, sentence));

test('one object of harmless options can be passed to every call', async () => {
  const warnings = captureWarnings();
  const { signal } = new AbortController();
  const shared = { sync: 'full', encoding: 'utf8', keyEncoding: 'bytes', signal, ttl: undefined };
  const range = { prefix: 'x', reverse: true, encoding: 'bytes' };
  const calls = async (target: Loose) => {
    await target['put']!('x', '1', shared);
    expect(await target['get']!('x', shared)).toBe('1');
    expect(await target['has']!('x', shared)).toBe(true);
    await target['add']!('xn', 1, shared);
    await target['delete']!('x', shared);
    target['scan']!({ ...shared, ...range });
    await target['deleteRange']!(range, shared);
  };
  await calls(loose);
  await db.transact((tx) => calls(tx as never), shared as never);
  loose['transactSync']!(() => {}, { ...shared, isolation: 'snapshot', ageMsMax: 1 });
  await loose['batch']!([{ type: 'delete', key: 'x', value: '1' }], shared);
  await (await anyOpen(shared)).close();
  expect(await entries()).toEqual([['a', '1']]);
  expect(warnings).toEqual([]);
});

test('absent options, a subspace, and ranges with inherited fields are accepted', async () => {
  for (const absent of [null, false]) await loose['put']!('b', '2', absent);
  await db.put(new Subspace(['s']).pack([1]), '3');
  expect(await db.scan(new Subspace(['s'])).all()).toHaveLength(1);
  expect(await db.scan(Object.create({ prefix: 'b' })).all()).toEqual([['b', '2']]);
  await db.deleteRange(Object.create({ lt: 'a' }));
  await db.transact((tx) => ['b'].forEach(tx.delete, tx));
  expect(await entries()).toEqual([['a', '1']]);
});

test('either argument of subscribe can have any of its options', async () => {
  await db.put('b', '2');
  const stop = new AbortController();
  const results: unknown[] = [];
  const range = { encoding: 'bytes', signal: stop.signal };
  loose['subscribe']!(range, (result: unknown) => results.push(result), { limit: 1 });
  await expect.poll(() => results).toEqual([[[Uint8Array.of(97), Uint8Array.of(49)]]]);
  stop.abort();
  await db.put('a', '2');
  await db.flush();
  expect(results).toHaveLength(1);
});

test.each(['transact', 'transactSync'])(
  "a write with sync 'full' makes the commit of %s durable",
  async (method) => {
    await db.setOptions({ sync: 'none' });
    await loose[method]!((tx: Loose) => tx['put']!('a', '2', { sync: 'full' }));
    const { durableSequence, lastSequence } = await db.stats();
    expect(durableSequence).toBe(lastSequence);
  },
);

const REFUSED: [name: string, call: (db: Loose) => unknown, sentence: string][] = [
  ['no value', (db) => db['put']!('a'), 'a value must be a Uint8Array or a string, not undefined'],
  ['a number', (db) => db['put']!('a', 1), 'a value must be a Uint8Array or a string, not number'],
  [
    'a value not awaited',
    (db) => db['put']!('b', db['get']!('a')),
    'a value must be a Uint8Array or a string, not a promise: await it first',
  ],
  [
    'a Map',
    (db) => db['put']!('a', new Map()),
    'a value must be a Uint8Array or a string, not Map',
  ],
  [
    'no batch',
    (db) => db['batch']!(),
    "a batch must be an array like [{ type: 'delete', key }], not undefined",
  ],
  [
    'one operation instead of an array',
    (db) => db['batch']!({ type: 'delete', key: 'a' }),
    "a batch must be an array like [{ type: 'delete', key }], not object",
  ],
  [
    'entry pairs instead of operations',
    (db) => db['batch']!(new Map([['a', '1']])),
    "a batch operation must be an object like { type: 'delete', key }, not Array",
  ],
  [
    'nothing in a list',
    (db) => db['batch']!([null]),
    "a batch operation must be an object like { type: 'delete', key }, not null",
  ],
  [
    'an operation without a type',
    (db) => db['batch']!([{ a: 1 }]),
    "a batch operation's type must be 'put', 'delete', 'merge' or 'deleteRange', not undefined",
  ],
  [
    'no range to delete',
    (db) => db['deleteRange']!(),
    "deleteRange needs a bound or a prefix; to delete everything, pass { gte: '' }",
  ],
];

test.each(REFUSED)('%s: rejected with an explanation', async (_name, call, sentence) => {
  const error = await Promise.resolve(call(loose)).catch((error: unknown) => error);
  expect(isFerrisError(error, 'FERRIS_INVALID_ARGUMENT')).toBe(true);
  expect((error as Error).message).toBe(`FERRIS_INVALID_ARGUMENT: ${sentence}`);
  expect(await db.get('a')).toBe('1');
});

test.each([undefined, null, 'shop', {}])('open(%j) asks for a storage backend', async (given) => {
  const error = await open(given as never).catch((error: unknown) => error);
  expect(isFerrisError(error, 'FERRIS_INVALID_ARGUMENT')).toBe(true);
  expect((error as Error).message).toContain('open requires a storage backend');
});
