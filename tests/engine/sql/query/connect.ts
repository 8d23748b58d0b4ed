// Opens an in-memory database for the query tests.

import { MemoryFiles } from '../../../../engine/index.ts';
import { Store } from '../../../../engine/lsm/store.ts';
import { type ConnectionOptions, SqlConnection } from '../../../../engine/sql/drivers/store.ts';
import { Committer } from '../../../../engine/txn/committer.ts';

/** Returns a connection to a new database in which `script` has run. */
export function connect(script: string, options: ConnectionOptions = {}): SqlConnection {
  const store = Store.open({ files: new MemoryFiles() });
  const connection = new SqlConnection(store, new Committer(store), options);
  connection.exec(script);
  return connection;
}

/** Returns a statement that inserts `count` rows, whose `columns` are computed from i = 1, 2, ... */
export function fill(table: string, count: number, columns: string): string {
  return `WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ${count})
    INSERT INTO ${table} SELECT ${columns} FROM n;`;
}
