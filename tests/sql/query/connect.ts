// Opens an in-memory database for the query tests.

import { Committer, MemoryFiles, Store } from '../../../engine/index.ts';
import { type ConnectionOptions, SqlConnection } from '../../../engine/sql/drivers/store.ts';

/** Returns a connection to a new database in which `script` has run. */
export function connect(script: string, options: ConnectionOptions = {}): SqlConnection {
  const store = Store.open({ files: new MemoryFiles() });
  const connection = new SqlConnection(store, new Committer(store), options);
  connection.exec(script);
  return connection;
}
