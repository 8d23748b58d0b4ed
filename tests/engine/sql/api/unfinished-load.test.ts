// Tests what other clients see of a load that is running or was killed.

import { expect, onTestFinished, test, vi } from 'vitest';
import { FerrisError } from '../../../../engine/base/errors.ts';
import { memoryFiles, open } from '../../../../engine/index.ts';
import { TransactDriver } from '../../../../engine/sql/drivers/transact.ts';
import { type SqlDatabase, sqlDatabase } from '../../../../engine/sql/index.ts';
import { loadSqlite } from '../../../../engine/sql/transfer/load/index.ts';
import { dumpText, emptySql } from './transfer-sample.ts';

const SCHEMA = `CREATE TABLE a (id INTEGER PRIMARY KEY); CREATE TABLE b (a INT REFERENCES a);
  CREATE INDEX by_a ON b (a); CREATE VIEW v AS SELECT * FROM a JOIN b ON a = id;`;
const SCRIPT = `${SCHEMA} INSERT INTO a VALUES (1); INSERT INTO b VALUES (1);`;
const INCOMPLETE = /is incomplete, .* interrupted or is still running.*: DROP (TABLE|VIEW) "/;

async function twoClients() {
  const db = await open({ files: memoryFiles(), keyEncoding: 'bytes', valueEncoding: 'bytes' });
  onTestFinished(() => db.close());
  return { db, loader: sqlDatabase(db), other: sqlDatabase(db) };
}

/** Starts a load, and pauses it after the rows of `a`. The result resumes it. */
async function pausedLoad(sql: SqlDatabase) {
  let resume: (() => void) | undefined;
  const onProgress = () =>
    resume ? undefined : new Promise<void>((resolve) => (resume = resolve));
  const loading = loadSqlite(sql, SCRIPT, { onProgress, skipUnsupported: true });
  await expect.poll(() => resume, { interval: 5, timeout: 20_000 }).toBeDefined();
  return () => {
    resume!();
    return loading;
  };
}

test('after a load dies at any statement, queries fail and the next load gives the remedy', {
  tags: 'extended',
}, async () => {
  const { run, runTogether } = TransactDriver.prototype;
  // The third statement creates the first table.
  for (let statements = 3; ; statements++) {
    const { loader, other } = await twoClients();
    let count = 0;
    const die = () => Promise.reject(new Error('killed'));
    const spies = [
      vi.spyOn(TransactDriver.prototype, 'run').mockImplementation(function (
        this: TransactDriver,
        ...args
      ) {
        return count++ < statements ? run.apply(this, args) : die();
      }),
      vi.spyOn(TransactDriver.prototype, 'runTogether').mockImplementation(function (
        this: TransactDriver,
        ...args
      ) {
        return count++ < statements ? runTogether.apply(this, args) : die();
      }),
    ];
    const hasFinished = await loadSqlite(loader, SCRIPT).catch(() => false);
    for (const spy of spies) spy.mockRestore();
    if (hasFinished) return expect(statements).toBeGreaterThan(8);
    for (const sql of [loader, other])
      await expect(sql`SELECT * FROM a`).rejects.toThrow(INCOMPLETE);
    const message = String(await loadSqlite(other, SCRIPT).catch(String));
    await other.exec(message.slice(message.indexOf('DROP')));
    expect(await loadSqlite(other, SCRIPT)).toMatchObject({ warnings: [] });
    expect(await loader`SELECT * FROM v`).toEqual([{ id: 1, a: 1 }]);
  }
});

test('until a load finishes, other clients can only describe its tables', async () => {
  const { loader, other } = await twoClients();
  await other.exec('CREATE TABLE own (a INT REFERENCES a); CREATE VIEW w AS SELECT * FROM b');
  const resume = await pausedLoad(loader);
  const statements = [
    'SELECT * FROM w',
    'INSERT INTO a VALUES (2)',
    'INSERT INTO own VALUES (1)',
    'UPDATE own SET a = (SELECT a FROM b)',
    'CREATE TABLE copy AS SELECT * FROM a',
    'CREATE INDEX i ON b (a)',
    'DELETE FROM b',
    'ALTER TABLE b RENAME TO c',
  ];
  for (const text of [...statements, 'CREATE TABLE a (x)'])
    await expect(other.query(text), text).rejects.toThrow(INCOMPLETE);
  await expect(other`PRAGMA finish_load(a)`).rejects.toThrow('does not support');
  await expect(dumpText(other)).rejects.toThrow(INCOMPLETE);
  expect((await other.query('PRAGMA integrity_check')).rows.join()).toMatch(INCOMPLETE);
  expect((await loadSqlite(other, 'CREATE TABLE z (a)')).warnings.join()).toMatch(INCOMPLETE);
  expect(await dumpText(other, { tables: ['z'] })).toContain('End of dump');
  for (const pragma of ['table_info', 'index_list', 'foreign_key_list'])
    expect((await other.query(`PRAGMA ${pragma}(b)`)).rows).toHaveLength(1);
  expect(await other`PRAGMA unfinished_loads`).toMatchObject([
    { name: 'a', sql: 'DROP TABLE "a"' },
    { name: 'b', sql: 'DROP TABLE "b"' },
  ]);
  expect(await loader`SELECT * FROM a`).toEqual([{ id: 1 }]);
  await resume();
  for (const text of statements) await other.query(text);
});

test.each(['a', 'b'])('a load fails if another client replaces table %s', async (name) => {
  const { loader, other } = await twoClients();
  const resume = await pausedLoad(loader);
  await other.exec(`DROP TABLE ${name}; CREATE TABLE ${name} (a INT)`);
  await expect(resume()).rejects.toThrow(`another client dropped "${name}"`);
  expect((await other.query(`SELECT * FROM ${name}`)).rows).toEqual([]);
});

test('a slow load leaves alone the tables of the load that replaced it', async () => {
  const { loader, other } = await twoClients();
  const resumeFirst = await pausedLoad(loader);
  await other.exec('DROP TABLE a; DROP TABLE b');
  const resumeSecond = await pausedLoad(other);
  await expect(resumeFirst()).rejects.toThrow('another client dropped');
  await resumeSecond();
  expect(await loader`SELECT * FROM v`).toEqual([{ id: 1, a: 1 }]);
});

test('a finished load stores the same bytes as its statements', async () => {
  const [loaded, created] = [await twoClients(), await twoClients()];
  await loadSqlite(loaded.loader, SCHEMA);
  await created.loader.exec(SCHEMA);
  expect(await loaded.db.scan().all()).toEqual(await created.db.scan().all());
});

test.each([
  ['FERRIS_UNKNOWN_OUTCOME', true],
  ['FERRIS_UNKNOWN_OUTCOME', false],
  ['FERRIS_TOO_LARGE', false],
] as const)('the marks are removed after %s (committed: %s)', async (code, commits) => {
  const { runTogether } = TransactDriver.prototype;
  using spy = vi.spyOn(TransactDriver.prototype, 'runTogether');
  spy.mockImplementationOnce(async function (this: TransactDriver, statements, sink) {
    if (commits) await runTogether.call(this, statements, sink);
    throw new FerrisError(code, 'the commit failed');
  });
  const sql = await emptySql();
  await loadSqlite(sql, SCRIPT);
  expect(await sql`PRAGMA unfinished_loads`).toEqual([]);
});
