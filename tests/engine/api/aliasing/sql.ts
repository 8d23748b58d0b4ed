// The rows for `ferrisdb/sql`, its loader and its adapters.

import { readFileSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';
import { sql as raw } from 'drizzle-orm';
import { Kysely } from 'kysely';
import * as drizzle from '../../../../engine/sql/adapters/drizzle.ts';
import * as kysely from '../../../../engine/sql/adapters/kysely.ts';
import * as api from '../../../../engine/sql/index.ts';
import * as load from '../../../../engine/sql/transfer/load/index.ts';
import { sqliteFile } from '../../sql/api/sqlite-sample.ts';
import { type Db, firstResult, type Row, type Subject } from './subject.ts';

const { sqlDatabase } = api;

const STATEMENTS: Record<string, Row<api.SqlStatements>> = {
  'as a tag': (sql, b) => sql`SELECT ${b('a')}`,
  query: (sql, b) => sql.query('SELECT ?', [b('a')]),
  'query with names': (sql, b) => sql.query('SELECT :a', { a: b('a') }),
};
const stream: Row<Pick<api.SqlDatabase, 'stream'>> = (sql, b) => sql.stream('SELECT ?', [b('a')]);

export const SQL: Subject<api.SqlDatabase> = {
  provide: (db, use) => use(sqlDatabase(db)),
  rows: {
    ...STATEMENTS,
    stream,
    subscribe: (sql, b) => firstResult((then) => sql.subscribe('SELECT ?', [b('a')], then)),
  },
  others: 'changes connect exec in',
};

export const SQL_CONNECTION: Subject<api.SqlConnection> = {
  provide: (db, use) => use(sqlDatabase(db).connect()),
  rows: { ...STATEMENTS, stream },
  others: 'close exec',
};

export const SQL_TRANSACTION: Subject<api.SqlStatements> = {
  provide: (db, use) => db.transact((tx) => use(sqlDatabase(db).in(tx))),
  rows: STATEMENTS,
  others: 'exec',
};

/** Returns the rows of the table that `fill` creates, and deletes all keys. */
async function rowsAfter(db: Db, fill: (sql: api.SqlDatabase) => unknown): Promise<unknown> {
  const sql = sqlDatabase(db);
  await fill(sql);
  return sql`SELECT * FROM t`.finally(() => db.deleteRange({ gte: '' }));
}

export const SQL_PACKAGE: Subject<typeof api> = {
  provide: (_db, use) => use(api),
  rows: {
    'importCsv of one reused row': (_, b, db) => {
      const rows = new Map<Uint8Array, string[]>();
      function* read(): Generator<string[]> {
        for (const bytes of b.each('a', 'b', 'c')) {
          const row = rows.get(bytes) ?? [];
          rows.set(bytes, row);
          row[0] = String.fromCharCode(...bytes);
          yield row;
        }
      }
      return rowsAfter(db, (sql) => api.importCsv(sql, 't', read));
    },
  },
  others: 'SqlError dumpSql retryConflicts sqlDatabase',
};

const SCRIPT = 'CREATE TABLE t (a); INSERT INTO t VALUES (1);';

export const LOAD: Subject<typeof load> = {
  provide: (_db, use) => use(load),
  rows: {
    'loadSqlite of a script': (_, b, db) => rowsAfter(db, (sql) => load.loadSqlite(sql, b(SCRIPT))),
    'loadSqlite of a file and its log': (_, b, db) => {
      const path = sqliteFile(`PRAGMA journal_mode = WAL; ${SCRIPT}`);
      using sqlite = new DatabaseSync(path);
      sqlite.exec('INSERT INTO t VALUES (2)');
      const wal = b(readFileSync(`${path}-wal`));
      return rowsAfter(db, (sql) => load.loadSqlite(sql, b(readFileSync(path)), { wal }));
    },
  },
};

// A query builder keeps its values until it runs, and then passes them to `query` or `stream`.

export const KYSELY: Subject<typeof kysely> = {
  provide: (_db, use) => use(kysely),
  rows: {
    subscribe: (_, b, db) => {
      const sql = sqlDatabase(db);
      const orm = new Kysely<object>({ dialect: new kysely.FerrisDialect(sql) });
      const query = orm.selectNoFrom((builder) => builder.val(b('a')).as('a'));
      return firstResult((then) => kysely.subscribe(sql, query, then));
    },
  },
  others: 'FerrisDialect',
};

export const DRIZZLE: Subject<typeof drizzle> = {
  provide: (_db, use) => use(drizzle),
  rows: {
    subscribe: (_, b, db) => {
      const sql = sqlDatabase(db);
      const query = drizzle
        .drizzle(sql)
        .select({ a: raw`${b('a')}` })
        .from(raw`(SELECT 1)`);
      return firstResult((then) => drizzle.subscribe(sql, query, then));
    },
  },
  others: 'drizzle migrate',
};
