// `retain`, `backup --follow`, `archive`, `restore --until` and `copy-rows` on directories.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { Database } from '../../../engine/api/database.ts';
import { sqlDatabase } from '../../../engine/sql/index.ts';
import {
  memoryFiles,
  nodeFiles,
  open,
  restoreArchive,
  writeArchive,
} from '../../../package/node.ts';
import { cli } from '../../cli/in-process.ts';
import { Workspace } from './workspace.ts';

const SHOP = `
  CREATE TABLE customers (id INTEGER PRIMARY KEY, name TEXT);
  CREATE TABLE orders (id INTEGER PRIMARY KEY, customer INTEGER REFERENCES customers, code TEXT);
  CREATE UNIQUE INDEX orders_code ON orders (code);
  INSERT INTO customers VALUES (1, 'Ada'), (2, 'Alan');
  INSERT INTO orders (customer, code) VALUES (1, 'a'), (1, 'b'), (2, 'c'), (1, 'd');`;

/** Runs the setup, the mistake and the later writes, and restores the moment before the mistake. */
async function afterMistake(setup: string, mistake: string, later?: string): Promise<Workspace> {
  const space = new Workspace();
  await space.sql('data', setup);
  await space.ok('data backup --follow archive');
  await space.sql('data', mistake);
  await space.ok('data backup --follow archive');
  const { largestDeletes } = await space.json('archive archive');
  await space.ok(`before restore archive --until ${largestDeletes[0].before}`);
  if (later !== undefined) await space.sql('data', later);
  return space;
}

test('retain turns retention on, changes one limit, and turns it off', async () => {
  const space = new Workspace();
  expect((await space.run('data retain')).stderr).toContain('there is no database');
  await space.ok('data put a 1');
  expect(await space.json('data retain')).toEqual({ retention: null });
  expect(await space.ok('data retain --on')).toContain('1,073,741,824 bytes');
  expect(await space.ok('data retain --max-size 2GiB')).toContain('2,147,483,648 bytes');
  const { retention } = await space.json('data retain --max-age 90m');
  expect(retention).toEqual({ bytesMax: 2 ** 31, ageMsMax: 5_400_000 });
  for (const flags of ['--max-age 5', '--max-size 1K', '--off --max-age 1h'])
    expect(await space.run(`data retain ${flags}`)).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('--max-'),
    });
  expect(await space.json('data retain --off')).toEqual({ retention: null });
});

test('a database directory can still be named after a new command', async () => {
  const space = new Workspace();
  await space.ok('data put a 1');
  await space.ok('data backup --follow backup');
  expect(await space.ok('archive backup')).toContain('restorable from');
  for (const name of ['archive', 'retain', 'copy-rows']) {
    await space.ok(`${name} put a 1`);
    expect(await space.ok(`${name} get a`)).toBe('1\n');
  }
});

test('a large delete and a dropped table stand out among small commits', {
  tags: 'extended',
}, async () => {
  const space = new Workspace();
  const db = await open({ files: nodeFiles(space.path('data')), sync: 'none' });
  const sql = sqlDatabase(db);
  await sql.exec(`${SHOP} CREATE TABLE empty (a); ALTER TABLE orders RENAME TO sales`);
  await writeArchive(db, space.path('archive'), { follow: false });
  for (let i = 0; i < 60; i++) {
    await db.batch([
      { type: 'put', key: `session/${i}`, value: '' },
      { type: 'delete', key: 'lock' },
    ]);
    if (i === 20) await sql.exec('DELETE FROM sales; DROP TABLE empty');
    if (i === 30) await db.deleteRange({ gte: 'session/' });
  }
  await writeArchive(db, space.path('archive'), { follow: false });
  await db.close();

  const [, deletes = ''] = (await space.ok('archive archive')).split('Largest deletes:');
  const lines = [...deletes.matchAll(/(--until \S+) +(.+)/g)];
  expect(lines.slice(0, 3).map(([, , changes]) => changes)).toEqual([
    'empty: DROP TABLE',
    '31 keys deleted, starting with "session/"',
    'sales: 4 rows deleted',
  ]);
  await space.ok(`before restore archive ${lines[2]?.[1]}`);
  expect(await space.rows('before', 'SELECT count(*) FROM sales')).toEqual([[4]]);
  expect(await space.ok('before count --prefix session/')).toBe('21\n');
  const early = await space.json('archive archive --around 2001-01-01T00:00Z');
  expect([early.nearby.length, early.largestDeletes.length]).toEqual([10, 0]);
});

test('imports, custom merges and versionstamps survive a restore', {
  tags: 'extended',
}, async () => {
  const space = new Workspace();
  const merge = (_key: Uint8Array, base: Uint8Array | undefined, operand: Uint8Array) =>
    Uint8Array.of(...(base ?? []), ...operand);
  const source = await open({ files: memoryFiles() });
  for (let i = 0; i < 30; i++) await source.put(`imported/${i}`, 'x'.repeat(100_000));
  const db = await open({ files: memoryFiles(), merge, encoding: 'utf8' });
  await writeArchive(db, space.path('archive'), { follow: false });
  await db.merge('list', 'own', 'a');
  await db.import(source.export());
  await db.merge('list', 'own', 'b');
  const { position } = await writeArchive(db, space.path('archive'), { follow: false });

  const { largestWrites, commits } = await space.json('archive archive');
  expect([commits, largestWrites[0].changes[0].written]).toEqual([3, 30]);
  const files = memoryFiles();
  expect(await restoreArchive(space.path('archive'), files)).toMatchObject({ position, commits });
  const copy = await open({ files, merge, encoding: 'utf8' });
  expect(await copy.get('list')).toBe('ab');
  expect(await copy.scan().all()).toEqual(await db.scan().all());
  const version = Number.parseInt(position.split('-')[1] as string, 16);
  expect((await copy.stats()).lastSequence).toBeGreaterThanOrEqual(version);
  await Promise.all([source.close(), db.close(), copy.close()]);
});

test('closing the database ends its follower, and a canceled restore leaves nothing', {
  tags: 'extended',
}, async () => {
  const space = new Workspace();
  const db = await open({ files: nodeFiles(space.path('data')) });
  await db.put('a', '1');
  const caughtUp = vi.fn();
  const following = writeArchive(db, space.path('archive'), { onCaughtUp: caughtUp });
  await expect.poll(() => caughtUp, { timeout: 60_000 }).toHaveBeenCalled();
  expect((await space.run('data backup --follow other')).stderr).toContain('writeArchive');
  await db.close();
  expect(caughtUp).toHaveBeenLastCalledWith((await following).position);

  const signal = AbortSignal.abort(new Error('canceled'));
  const restoring = restoreArchive(space.path('archive'), nodeFiles(space.path('copy')), {
    signal,
  });
  await expect(restoring).rejects.toThrow('canceled');
  expect(space.list('copy')).toEqual([]);
});

describe('copy-rows', { tags: 'extended' }, () => {
  const ORDERS = 'SELECT id, code FROM orders ORDER BY id';

  test('keeps later writes, and reports the rows that conflict with them', async () => {
    const space = await afterMistake(
      SHOP,
      'DELETE FROM orders',
      `INSERT INTO orders (customer, code) VALUES (1, 'b'); INSERT INTO orders VALUES (1, 1, 'new');
       DELETE FROM customers WHERE id = 2`,
    );
    const { status, stdout, stderr } = await space.run('data copy-rows before --table orders');
    expect([status, stderr]).toEqual([1, 'orders: 1 row copied, 0 already present, 3 skipped\n']);
    expect(stdout.trim().split('\n')).toEqual([
      "skipped orders (1, 1, 'a'): a different row has the same key",
      "skipped orders (2, 1, 'b'): a different row has the same key",
      expect.stringMatching(/^skipped orders \(3, 2, 'c'\): .*foreign key/i),
    ]);
    expect((await space.rows('data', ORDERS)).join(' ')).toBe('1,new 4,d 5,b');
  });

  test('does not attach lost children to a new parent that has taken the ID', async () => {
    const mistake = 'DELETE FROM orders; DELETE FROM customers';
    const space = await afterMistake(
      SHOP,
      mistake,
      "INSERT INTO customers (name) VALUES ('Grace')",
    );
    const { status, stdout, stderr } = await space.run(
      'data copy-rows before --table customers --table orders',
    );
    expect([status, stdout]).toEqual([1, expect.stringContaining("(1, 'Ada')")]);
    expect(stderr).toContain('orders: 1 row copied, 0 already present, 3 skipped');
    expect(stdout).toContain("orders (1, 1, 'a'): it depends on a skipped row of customers");
    expect(await space.rows('data', ORDERS)).toEqual([[3, 'c']]);
  });

  test('with --where, does not bring back a row that was deleted on purpose', async () => {
    const space = await afterMistake(
      SHOP,
      'DELETE FROM orders WHERE id<3',
      "DELETE FROM orders WHERE id = 3; UPDATE orders SET code = 'e' WHERE id = 4",
    );
    await space.ok('data copy-rows before --table orders --where id<3');
    expect((await space.rows('data', ORDERS)).join(' ')).toBe('1,a 2,b 4,e');
  });

  test('explains a source that is an archive, or has other tables or columns', async () => {
    const space = await afterMistake(SHOP, 'DELETE FROM orders', 'ALTER TABLE customers DROP name');
    const errorOf = async (words: string) => (await space.run(`data copy-rows ${words}`)).stderr;
    expect(await errorOf('archive --table orders')).toContain('first restore it');
    expect(await errorOf('before --table order')).toContain('in before');
    expect(await errorOf('before --table customers')).toContain('has no column "name"');
  });

  test('recreates a dropped table with its index, and continues its IDs', async () => {
    const space = await afterMistake(SHOP, 'DROP TABLE orders');
    const counts = await space.json('data copy-rows before --table ORDERS');
    expect(counts).toEqual({ table: 'orders', copied: 4, present: 0, skipped: 0 });
    await space.sql('data', "INSERT OR IGNORE INTO orders (code) VALUES ('a'), ('e')");
    expect((await space.rows('data', ORDERS)).join(' ')).toBe('1,a 2,b 3,c 4,d 5,e');
  });

  test('copies exact values and duplicate rows once, however often it runs', async () => {
    const space = await afterMistake(
      `CREATE TABLE t (a, b AS (typeof(a)));
       INSERT INTO t VALUES (2.0), (2), (2), (NULL), (x'00'), (char(0, 13) || ''''), (9e999), (9007199254740993)`,
      'DROP TABLE t',
    );
    await space.ok('data copy-rows before --table t');
    expect(await space.json('data copy-rows before --table t')).toMatchObject({ present: 8 });
    const all = 'SELECT hex(a), b FROM t';
    expect(await space.rows('data', all)).toEqual(await space.rows('before', all));
  });

  test('recreates a table whose last row needs a parent in the same table', async () => {
    const space = await afterMistake(
      `CREATE TABLE t (id INTEGER PRIMARY KEY, up INTEGER REFERENCES t DEFERRABLE INITIALLY DEFERRED);
       INSERT INTO t VALUES (1, NULL), (2, 1), (3, 2)`,
      'DROP TABLE t',
    );
    await space.ok('data copy-rows before --table t');
    expect(await space.rows('data', 'SELECT count(*) FROM t')).toEqual([[3]]);
  });
});

test.each(['retain', 'archive', 'copy-rows'])(
  'the manual mentions every flag of %s',
  async (name) => {
    const pages = ['point-in-time-recovery', 'command-line'].map((page) =>
      readFileSync(join(import.meta.dirname, `../../../content/docs/start/${page}.mdx`), 'utf8'),
    );
    const { stdout } = await cli(['help', name]);
    for (const [flag] of stdout.matchAll(/--[a-z-]+/g)) expect(pages.join()).toContain(flag);
  },
);

describe('an archive that is behind', () => {
  async function setUp() {
    const directory = new Workspace().path('archive');
    const db = await open({ files: memoryFiles(), sync: 'none' });
    await writeArchive(db, directory, { follow: false });
    for (let n = 0; n < 4; n++) await db.put(`${n}`, new Uint8Array(1_100_000));
    await db.flush();
    return { db, directory };
  }

  test('is not reported as caught up if the database is closed', async () => {
    const { db, directory } = await setUp();
    const closing = db.close();
    await expect(writeArchive(db, directory, { follow: false })).rejects.toThrow('FERRIS_CLOSED');
    await closing;
    await expect(writeArchive(db, directory)).resolves.toHaveProperty('position');
  });

  test('catches up if the signal is aborted while the follower starts', async () => {
    const { db, directory } = await setUp();
    const { position } = await writeArchive(db, directory, { signal: AbortSignal.abort() });
    expect(position).toBe((await db.changeLog())!.newest);
    await db.close();
  });

  test('catches up before its signal ends the follower', async () => {
    const { db, directory } = await setUp();
    const stop = new AbortController();
    const { admin } = Database.backendOf(db);
    const readChanges = admin.readChanges.bind(admin);
    const { newest } = (await db.changeLog())!;
    let reads = 0;
    admin.readChanges = async (...given) => {
      stop.abort();
      // Later writes must not postpone the end.
      if (++reads < 20) await db.put('later', new Uint8Array(1_100_000), { sync: 'full' });
      return readChanges(...given);
    };
    const { position } = await writeArchive(db, directory, { signal: stop.signal });
    expect([position >= newest, reads < 20]).toEqual([true, true]);
    await db.close();
  });
});
