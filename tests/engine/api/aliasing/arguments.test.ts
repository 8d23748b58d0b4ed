// A caller may also reuse its arrays and option objects as soon as a call returns. Each row passes
// them behind proxies, which record every later read.

import { Kysely } from 'kysely';
import { describe, expect, test } from 'vitest';
import { ClusterDatabase } from '../../../../engine/api/cluster/cluster-database.ts';
import { drizzle, migrate } from '../../../../engine/sql/adapters/drizzle.ts';
import { FerrisDialect, subscribe } from '../../../../engine/sql/adapters/kysely.ts';
import {
  dumpSql,
  importCsv,
  retryConflicts,
  type SqlDatabase,
  sqlDatabase,
} from '../../../../engine/sql/index.ts';
import { loadSqlite } from '../../../../engine/sql/transfer/load/index.ts';
import { memoryFiles, nodeFiles, open, repair } from '../../../../package/node.ts';
import { scratch } from '../../../cli/ferrisdb.ts';
import { openEmpty } from '../backends.ts';
import { type Db, failureOf, firstResult, settle } from './subject.ts';

type Lend = <const T extends object>(argument: T) => T;
type Row = (lend: Lend, db: Db, sql: SqlDatabase) => unknown;

const close = (db: { close(): Promise<void> }) => db.close();

const KEY_VALUE: Record<string, Row> = {
  put: (lend, db) => db.put('a', lend(['b']), lend({ valueEncoding: 'tuple' })),
  batch: (lend, db) => db.batch(lend([{ type: 'delete', key: 'a' }]), lend({})),
  deleteRange: (lend, db) => db.deleteRange(lend({ prefix: 'a' }), lend({})),
  get: (lend, db) => db.get('a', lend({})),
  getMany: (lend, db) => db.getMany(lend(['a']), lend({})),
  scan: (lend, db) => db.scan(lend({ prefix: 'a' })),
  export: (lend, db) => db.export(lend({ prefix: 'a' })),
  watch: (lend, db) => db.watch('a', lend({ seen: 'old' })),
  subscribe: (lend, db) => firstResult((then) => db.subscribe(lend({}), then, lend({}))),
  setOptions: (lend, db) => failureOf(db.setOptions(lend({ bloomBitsPerKey: 8 }))),
  changes: (lend, db) => [db.retainChanges(lend({})), db.changes(lend({ follow: false }))],
  'reads in a transaction': (lend, db) =>
    db.transact((tx) => settle([tx.getMany(lend(['a']), lend({})), tx.scan(lend({}))])),
  'transact with a conflict': (lend, db) =>
    failureOf(
      db.transact(
        async (tx) => {
          tx.put('b', `${await tx.get('a')}`);
          await db.put('a', 'new');
        },
        lend({ triesMax: 1 }),
      ),
    ),
};

const OTHERS: Record<string, Row> = {
  open: (lend) => open(lend({ files: memoryFiles(), codec: ['none'] })).then(close),
  nodeFiles: (lend) => open({ files: nodeFiles(scratch(), lend({})) }).then(close),
  memoryFiles: (lend) => open({ files: memoryFiles('lent options', lend({})) }).then(close),
  repair: (lend) => failureOf(repair(memoryFiles(), lend({}))),
  coordinate: (lend) => {
    const client = { request: async () => 'refused' as never };
    return failureOf(new ClusterDatabase('utf8', client, async () => {}).coordinate(lend([1])));
  },
  sqlDatabase: (lend, db) => sqlDatabase(db, lend({ limits: {}, transaction: {} }))`DELETE FROM t`,
  'sql.connect': (lend, _, sql) =>
    sql.connect(lend({ limits: {}, transaction: {} }))`DELETE FROM t`,
  'sql.query': (lend, _, sql) => sql.connect().query('SELECT ?', lend([1])),
  'sql.stream': (lend, _, sql) => sql.stream('SELECT :a', lend({ a: 1 })),
  'sql.subscribe': (lend, _, sql) =>
    firstResult((then) => sql.subscribe('SELECT ?', lend([1]), then, lend({}))),
  'sql.changes': (lend, db, sql) => [db.retainChanges(), sql.changes(lend({ follow: false }))],
  retryConflicts: (lend) => retryConflicts(async () => {}, lend({})),
  importCsv: (lend, _, sql) => {
    const options = lend({ primaryKey: ['a'], types: { a: 'TEXT' }, missing: ['NA'] });
    return importCsv(sql, 'u', lend([['a'], ['1']]), options);
  },
  dumpSql: (lend, _, sql) => dumpSql(sql, lend({ tables: ['t'] })),
  loadSqlite: (lend, _, sql) => loadSqlite(sql, 'CREATE TABLE u (a);', lend({})),
  "Drizzle's migrate": (lend, _, sql) => {
    const entries = [0, 1].map((idx) => ({ idx, when: idx, tag: `step${idx}` }));
    const migrations = { m0000: 'SELECT 0', m0001: 'SELECT 1' };
    return migrate(drizzle(sql, lend({})), lend({ journal: { entries }, migrations }));
  },
  "Kysely's subscribe": (lend, _, sql) => {
    const orm = new Kysely<{ t: object }>({ dialect: new FerrisDialect(sql) });
    return firstResult((then) => subscribe(sql, orm.selectFrom('t').selectAll(), then, lend({})));
  },
};

/** Reports whether a value is an array or a record, and not an object with methods. */
function isData(value: unknown): value is object {
  if (typeof value !== 'object' || value === null) return false;
  return Object.values(value).every((member) => typeof member !== 'function');
}

async function lateReads(row: Row, db: Db): Promise<unknown[]> {
  const sql = sqlDatabase(db);
  await sql`CREATE TABLE t (a)`;
  const reads = new Set<unknown>();
  const lend: Lend = (argument) =>
    new Proxy(argument, {
      get(target, name) {
        reads.add(name);
        const value: unknown = Reflect.get(target, name);
        return isData(value) ? lend(value) : value;
      },
    });
  const result = row(lend, db, sql);
  reads.clear();
  await settle(result);
  return [...reads];
}

describe.each([
  ['local', { ...KEY_VALUE, ...OTHERS }, []],
  ['worker', KEY_VALUE, ['extended']],
  ['cluster', KEY_VALUE, ['extended']],
] as const)('%s', (backend, rows, tags) => {
  for (const [name, row] of Object.entries(rows))
    test(name, { tags: [...tags] }, async () => {
      expect(await lateReads(row, await openEmpty(backend))).toEqual([]);
    });
});
