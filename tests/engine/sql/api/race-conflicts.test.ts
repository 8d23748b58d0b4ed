// A transaction that reads the newest open order commits while the oldest open orders change.

import { describe, expect, test } from 'vitest';
import { retryConflicts, type SqlDatabase, sqlDatabase } from '../../../../engine/sql/index.ts';
import { BACKENDS, openEmpty } from '../../api/backends.ts';
import { fill } from '../query/connect.ts';

const ORDERS = `
  CREATE TABLE orders (id INTEGER PRIMARY KEY, state TEXT, created INT, views INT);
  CREATE INDEX by_state ON orders (state);
  CREATE INDEX by_created ON orders (created);
  CREATE TABLE picks (id INTEGER PRIMARY KEY);
  ${fill('orders', 70, "i, iif(i > 60, 'new', iif(i % 2, 'done', 'open')), i, 0")} ANALYZE`;
const NEWEST = "SELECT id FROM orders WHERE state = 'open' ORDER BY created DESC LIMIT 1";
const OLDEST = "id = (SELECT min(id) FROM orders WHERE state = 'open')";
const LIMITS = { triesMax: 2 };

type Db = Parameters<typeof sqlDatabase>[0];
type Work = (sql: Pick<SqlDatabase, 'query'>) => Promise<void>;

const TRANSACTIONS: Record<string, (db: Db, work: Work) => Promise<void>> = {
  transact: (db, work) => db.transact((tx) => work(sqlDatabase(db).in(tx)), LIMITS),
  'BEGIN and COMMIT': (db, work) =>
    retryConflicts(async () => {
      const connection = sqlDatabase(db).connect();
      await connection.query('BEGIN');
      await work(connection);
      await connection.query('COMMIT');
    }, LIMITS),
};

describe.for(BACKENDS)('%s', (backend) => {
  describe.for(Object.entries(TRANSACTIONS))('%s', ([, transact]) => {
    test.for([
      `UPDATE orders SET views = views + 1 WHERE ${OLDEST}`,
      `DELETE FROM orders WHERE ${OLDEST}`,
    ])('%s', async (change) => {
      const db = await openEmpty(backend);
      const other = sqlDatabase(db);
      await other.exec(ORDERS);
      await transact(db, async (sql) => {
        await sql.query(`INSERT INTO picks ${NEWEST}`);
        // Without this pause, the other client's statement would count as a nested transaction.
        await new Promise(setImmediate);
        await other.exec(change);
      });
      expect(await other`SELECT id FROM picks`).toEqual([{ id: 60 }]);
    });
  });
});
