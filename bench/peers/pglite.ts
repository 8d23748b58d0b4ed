// PGlite: PostgreSQL compiled for the browser, on its pool of OPFS access handles.
//
// Single statements are prepared once by name and executed with literals. That is twice as fast
// here as `query` with parameters, which prepares on every call. A batch is one multi-row INSERT,
// which is ten times as fast as one INSERT per row.
//
// PGlite runs without fsync and flushes its files after each query. With `relaxedDurability` it
// does not wait for that flush. synchronous_commit stays on, because otherwise closing the page
// would lose writes, a weaker guarantee than FerrisDB's unsynced mode. shared_buffers is the shared
// cache size.

import { PGlite } from '@electric-sql/pglite';
import type { Mode } from '../../src/labs/benchmarks/results.ts';
import { CACHE_BYTES } from '../cache.ts';
import type { Data } from '../data.ts';
import { opfsFootprint } from '../footprint.ts';
import type { Footprint, Peer, Visit } from '../peer.ts';

const FOLDER = 'bench-pglite';
const PAGE_RECORDS = 1000;
const CONFLICT = 'ON CONFLICT (key) DO UPDATE SET value = excluded.value';
const BUFFERS = `shared_buffers=${CACHE_BYTES >> 20}MB`;

const PREPARED = [
  'CREATE TABLE IF NOT EXISTS kv (key bytea PRIMARY KEY, value bytea NOT NULL)',
  `PREPARE put(bytea, bytea) AS INSERT INTO kv VALUES ($1, $2) ${CONFLICT}`,
  'PREPARE get(bytea) AS SELECT value FROM kv WHERE key = $1',
  'PREPARE scan(bytea, int) AS SELECT key, value FROM kv WHERE key >= $1 ORDER BY key LIMIT $2',
  'PREPARE after(bytea, int) AS SELECT key, value FROM kv WHERE key > $1 ORDER BY key LIMIT $2',
].join(';');

type Row = { key: Uint8Array; value: Uint8Array };

export class Pglite implements Peer {
  readonly settings = {
    unsynced: `relaxedDurability, ${BUFFERS}`,
    synced: `a flush after each query, ${BUFFERS}`,
  };
  #db!: PGlite;
  #version = '';
  /** Whether there is a table to drop. */
  #exists = false;

  async open(mode: Mode): Promise<void> {
    const unsynced = mode === 'unsynced';
    this.#db = await PGlite.create({
      dataDir: `opfs-ahp://${FOLDER}`,
      relaxedDurability: unsynced,
      startParams: [...PGlite.defaultStartParams, '-c', BUFFERS],
    });
    await this.#db.exec(PREPARED);
    this.#exists = true;
    const { rows } = await this.#db.query<{ v: string }>(
      "SELECT current_setting('server_version') v",
    );
    this.#version = rows[0]?.v ?? '';
  }

  async put(key: Uint8Array, value: Uint8Array): Promise<void> {
    await this.#db.exec(`EXECUTE put(${literal(key)}, ${literal(value)})`);
  }

  async batch(data: Data, order: Uint32Array, from: number, to: number): Promise<void> {
    const rows = Array.from(order.subarray(from, to), (index) => {
      return `(${literal(data.keys[index] as Uint8Array)}, ${literal(data.value(index))})`;
    });
    await this.#db.exec(`INSERT INTO kv VALUES ${rows.join(',')} ${CONFLICT}`);
  }

  beginReads(): void {}

  async get(key: Uint8Array): Promise<Uint8Array | undefined> {
    const [result] = await this.#db.exec(`EXECUTE get(${literal(key)})`);
    return (result?.rows[0] as Row | undefined)?.value;
  }

  async scan(start: Uint8Array | undefined, limit: number, visit: Visit): Promise<void> {
    let key = start ?? new Uint8Array(0);
    for (let left = limit, statement = 'scan'; left > 0; statement = 'after') {
      const count = Math.min(left, PAGE_RECORDS);
      const [result] = await this.#db.exec(`EXECUTE ${statement}(${literal(key)}, ${count})`);
      const rows = (result?.rows ?? []) as Row[];
      for (const row of rows) visit(row.key, row.value);
      left -= rows.length;
      const last = rows.at(-1);
      if (!last || rows.length < count) return;
      key = last.key;
    }
  }

  endReads(): void {}

  async settle(): Promise<void> {
    await this.#db.exec('CHECKPOINT');
  }

  /**
   * With relaxedDurability, PGlite's `close` starts a file sync and waits for neither it nor
   * earlier ones, which then open files of a closed store. This awaits one sync and skips the
   * last.
   */
  async close(): Promise<void> {
    const { fs } = this.#db as unknown as { fs: { syncToFs(relaxed?: boolean): Promise<void> } };
    const sync = fs.syncToFs.bind(fs);
    const synced = new Promise<void>((resolve, reject) => {
      fs.syncToFs = () => {
        fs.syncToFs = async () => {};
        return sync().then(resolve, reject);
      };
    });
    await this.#db.syncToFs();
    await synced;
    await this.#db.close();
  }

  /** Drops the table but keeps the database cluster, which takes seconds to create. */
  async destroy(): Promise<void> {
    if (!this.#exists) return;
    await this.open('synced');
    await this.#db.exec('DROP TABLE kv; CHECKPOINT');
    await this.close();
    this.#exists = false;
  }

  footprint(): Promise<Footprint> {
    return opfsFootprint([FOLDER]);
  }

  facts(): string {
    return `PostgreSQL ${this.#version}, opfs-ahp`;
  }
}

/** Formats bytes as a PostgreSQL bytea literal. */
const literal = (bytes: Uint8Array) => `'\\x${bytes.toHex()}'`;
