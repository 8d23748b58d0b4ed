// The script of the pages that site.ts serves.

import type { Database } from '../../../../engine/api/database.ts';
import { type OpenOptions, open } from '../../../../engine/api/open.ts';
import { repair } from '../../../../engine/api/repair.ts';
import { idbFiles } from '../../../../engine/env/idb/files-idb.ts';
import { opfsFiles } from '../../../../engine/env/opfs/files-opfs.ts';
import { sqlDatabase } from '../../../../engine/sql/index.ts';
import { loadSqlite } from '../../../../engine/sql/transfer/load/index.ts';

export interface AppOptions extends Pick<OpenOptions, 'shared' | 'memtableBytes'> {
  readonly kind?: 'opfs' | 'idb';
}

class App {
  files = opfsFiles('app');
  db!: Database<'utf8'>;
  sql!: ReturnType<typeof sqlDatabase>;

  /** Returns the storage backend in use. */
  async open({ kind, ...options }: AppOptions = {}): Promise<string> {
    if (kind === 'idb') this.files = idbFiles('app');
    this.db = await open({ files: this.files, encoding: 'utf8', ...options });
    this.sql = sqlDatabase(this.db);
    return this.db.kind;
  }

  /** Returns the counters whose keys start with `n/`. */
  async counters(): Promise<Record<string, number>> {
    const entries = await this.db.scan({ prefix: 'n/' }).all();
    return Object.fromEntries(entries.map(([key, value]) => [key.slice(2), value.charCodeAt(0)]));
  }

  readonly load = (dump: string) => loadSqlite(this.sql, dump);
  readonly repair = () => repair(this.files);
}

declare global {
  var web: App;
}
globalThis.web = new App();
