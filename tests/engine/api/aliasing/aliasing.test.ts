// A caller may reuse its bytes as soon as a call returns. Each row of the table makes one call, and
// must have the same outcome whether or not its bytes are then overwritten. It must have another
// outcome if they are overwritten before the call, which shows that the row can fail.

import { readFileSync } from 'node:fs';
import { describe, expect, onTestFinished, test } from 'vitest';
import { TabBackend } from '../../../../engine/api/shared/tab-backend.ts';
import { Database, memoryFiles, open, text } from '../../../../engine/index.ts';
import { openStore } from '../../../support/open-store.ts';
import { oneIn } from '../../../support/tiers.ts';
import { openEmpty } from '../backends.ts';
import * as engine from './engine.ts';
import * as keyValue from './key-value.ts';
import { levelSubject } from './level.ts';
import * as sql from './sql.ts';
import { type Db, KEYS, type Memory, map, runRow, type Subject, settle } from './subject.ts';

const { DATABASE, SNAPSHOT, TRANSACTION } = keyValue;
const { LOAD, KYSELY, DRIZZLE, ...statements } = sql;

const TABLE = {
  '.': keyValue,
  './engine': engine,
  './level': {
    LEVEL: levelSubject('database', 'open', 'buffer'),
    OPENING_LEVEL: levelSubject('database', 'opening', 'buffer'),
    SUBLEVEL: levelSubject('sublevel', 'open', 'view'),
    OPENING_SUBLEVEL: levelSubject('sublevel', 'opening', 'view'),
  },
  './sql': statements,
  './sql/load': { LOAD },
  './kysely': { KYSELY },
  './drizzle': { DRIZZLE },
};

function subjectsOf(...groups: object[]): [string, Subject<object>][] {
  return groups.flatMap(Object.entries);
}

const openLocal = (): Promise<Db> => open({ files: memoryFiles(), encoding: 'utf8' });

/** Opens a database that reaches its store through the messages between tabs. */
async function openSecondTab(): Promise<Db> {
  const options = { files: memoryFiles('borrowed tabs') };
  const owner = await TabBackend.open(options, openStore);
  onTestFinished(() => owner.backend.close());
  const db = new Database<'utf8'>((await TabBackend.open(options, openStore)).backend, 'utf8');
  expect(db.runsIn).toBe('another tab');
  return db;
}

/** Returns the result of a row, and the contents of the database after it. */
async function outcomeOf(
  db: Db,
  subject: Subject<object>,
  name: string,
  memory: Memory,
): Promise<unknown> {
  const puts = KEYS.map((key) => ({ type: 'put', key, value: key }) as const);
  await db.batch([{ type: 'deleteRange', gte: '' }, ...puts]);
  const result = await subject.provide(db, (on) => runRow(subject.rows[name]!, on, db, memory));
  return settle([result, db.scan({ encoding: 'bytes' })]);
}

async function expectSafe(db: Db, subject: Subject<object>, name: string): Promise<unknown> {
  const expected = await outcomeOf(db, subject, name, 'kept');
  for (const memory of ['Buffer', 'array'] as const)
    expect.soft(await outcomeOf(db, subject, name, memory), name).toEqual(expected);
  return expected;
}

function methodsOf(target: object | null): string[] {
  if (target === null || target === Object.prototype || target === Function.prototype) return [];
  const isModule = String((target as never)[Symbol.toStringTag]) === 'Module';
  const own = Object.entries(Object.getOwnPropertyDescriptors(target))
    .filter(([name, { value }]) => typeof (isModule ? target[name as never] : value) === 'function')
    .map(([name]) => name)
    .filter((name) => !/^(_|constructor$|self$)/.test(name));
  return [...own, ...methodsOf(Object.getPrototypeOf(target))];
}

test('the table has every entry point', () => {
  const { exports } = JSON.parse(readFileSync('package.json', 'utf8'));
  const missing = Object.keys(exports).filter((name) => !(name in TABLE));
  expect(missing.sort()).toEqual(['./conformance', './package.json', './worker']);
});

describe.each(subjectsOf(...Object.values(TABLE)))('%s', (_, subject) => {
  const names = Object.keys(subject.rows);

  test('every method has a row, or is listed in `others`', async () => {
    await using db = await openLocal();
    const known = names.map((name) => name.split(' ')[0]).concat(subject.others?.split(/\s+/));
    await subject.provide(db, async (target) =>
      expect(methodsOf(target).filter((name) => !known.includes(name))).toEqual([]),
    );
  });

  test.each(oneIn(4, names))('%s', async (name) => {
    await using db = await openLocal();
    const expected = await expectSafe(db, subject, name);
    expect(await outcomeOf(db, subject, name, 'garbage').catch(String)).not.toEqual(expected);
  });
});

describe.each([
  ['shared', () => open({ files: memoryFiles('borrowed'), shared: true, encoding: 'utf8' }), /^$/],
  ['in a worker', () => openEmpty('worker'), /Sync/],
  ['in another tab', openSecondTab, /Sync/],
  ['on a cluster', () => openEmpty('cluster'), /Sync|compact/],
] as const)('%s', (_, openDb, unsupported) => {
  for (const [title, subject] of subjectsOf({ DATABASE, SNAPSHOT, TRANSACTION, SQL: sql.SQL }))
    test(title, { tags: 'extended' }, async () => {
      await using db = await openDb();
      for (const name of Object.keys(subject.rows))
        if (!unsupported.test(name)) await expectSafe(db, subject, name);
    });
});

test('the bytes that a database lends can be passed back to it', async () => {
  await using db = await openLocal();
  const BORROW = { encoding: 'bytes', borrow: true } as const;
  for (const [key, next] of ['ab', 'bc', 'ca']) await db.put(key!, next!);
  expect(await db.getMany(map(db.scanSync(BORROW), ([, next]) => next))).toEqual(['c', 'a', 'b']);
  expect(text(db.getSync(db.getSync('a', BORROW)!, BORROW)!)).toBe('c');
  await db.batch(map(db.scanSync(BORROW), ([value, key]) => ({ type: 'put', key, value })));
  expect(await db.getMany(['a', 'b', 'c'])).toEqual(['c', 'a', 'b']);
  db.transactSync((tx) => {
    for (const [key] of tx.scanSync(BORROW)) tx.put(key, key);
  });
  expect(await db.getMany(['a', 'b', 'c'])).toEqual(['a', 'b', 'c']);
});

test("a merge function may return its operand's memory or a reused buffer", async () => {
  const scratch = Buffer.alloc(8);
  const merge = (key: Uint8Array, base: Uint8Array | undefined, operand: Uint8Array) => {
    if (text(key) === 'operand')
      return Buffer.from(operand.buffer, operand.byteOffset, operand.length);
    const length = (base?.length ?? 0) + operand.length;
    const before = base?.slice() ?? [];
    scratch.set(operand); // in front of what was there
    scratch.set(before, operand.length);
    return scratch.subarray(0, length);
  };
  await using db = await open({ files: memoryFiles(), merge });
  await db.merge('operand', 'own', 'x');
  (await db.get('operand'))?.fill(0);
  for (const [, value] of await db.scan().all()) value.fill(0);
  expect(await db.get('operand', { encoding: 'utf8' })).toBe('x');
  for (const key of ['p', 'q'])
    for (const part of ['1', '2', key]) await db.merge(key, 'own', part);
  expect(await db.getMany(['p', 'q'], { encoding: 'utf8' })).toEqual(['p21', 'q21']);
  await db.compact();
  expect(await db.getMany(['p', 'q'], { encoding: 'utf8' })).toEqual(['p21', 'q21']);
});
