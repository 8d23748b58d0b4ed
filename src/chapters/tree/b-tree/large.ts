// Measures two B-trees on the large workload of the compaction chapter: the engine's copy-on-write
// tree, and SQLite, which updates in place.

import { BTree, text } from '../../../kit/engine.ts';
import { type Change, DATABASE, RecordingDisk } from '../../../systems/sql/sqlite/disk.ts';
import { Machine } from '../../../systems/sql/sqlite/machine.ts';
import { CountedFiles } from '../../../systems/store/counted-files.ts';
import { type KeyOrder, LARGE, measureIo, ratio } from '../../../systems/store/large.ts';
import { vacuumIfDue } from './sides.ts';

const PAGE_BYTES = LARGE.store.blockBytes;
const CACHE_PAGES = LARGE.memoryBytes / PAGE_BYTES;
const FILE_BYTES_MAX = 2 * LARGE.keys * LARGE.rowBytes;

export function measureBTree(order: KeyOrder) {
  const files = new CountedFiles();
  const tree = BTree.open({ files, pageBytes: PAGE_BYTES, cachePages: CACHE_PAGES });
  const write = (keys: readonly Uint8Array[], value: Uint8Array): void => {
    tree.write(keys.map((key) => [key, value]));
    vacuumIfDue(tree);
  };
  return measureIo({ files, write, get: (key) => tree.get(key) }, order);
}

/**
 * SQLite runs in WAL mode, and checkpoints at its default of 1,000 pages. `logWrite` is the part of
 * `write` that goes to the log.
 */
export async function measureSqlite(order: KeyOrder, rowBytes: number = LARGE.rowBytes) {
  const machine = await Machine.start();
  const files = new CountedDisk(new Map());
  const database = machine.boot(files).exec(`PRAGMA page_size = ${PAGE_BYTES};
    PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = WAL; PRAGMA temp_store = MEMORY;
    PRAGMA cache_size = ${CACHE_PAGES};
    CREATE TABLE orders (id INTEGER PRIMARY KEY, details BLOB)`);
  // The value is random, because SQLite does not write a page that an update leaves unchanged.
  const put = database.prepare(`INSERT INTO orders VALUES (?, randomblob(${rowBytes}))
    ON CONFLICT DO UPDATE SET details = excluded.details`);
  const select = database.prepare('SELECT details FROM orders WHERE id = ?');
  let [logBytes, rows] = [0, 0];
  const write = (keys: readonly Uint8Array[], _: Uint8Array, isMeasured: boolean): void => {
    const before = files.counted.logBytes;
    database.transaction(() => {
      for (const key of keys) put.bind(Number(text(key))).stepReset();
    });
    machine.reads = [];
    if (!isMeasured) return;
    logBytes += files.counted.logBytes - before;
    rows += keys.length;
  };
  const get = (key: Uint8Array): void => {
    select.bind(Number(text(key))).stepReset();
    files.reads += machine.reads.splice(0).length;
  };
  const io = measureIo({ files, write, get }, order, rowBytes);
  return { ...io, logWrite: ratio(logBytes, rows * rowBytes) };
}

/** Counts the written bytes instead of keeping each call, which would take gigabytes. */
class CountedDisk extends RecordingDisk {
  readonly counted = { writtenBytes: 0, logBytes: 0 };
  reads = 0;
  readonly #files = new Map<string, Uint8Array>();

  override read(file: string): Uint8Array | undefined {
    return this.#files.get(file);
  }

  override change(file: string, change: Change): void {
    const { buffer, length } =
      this.read(file) ?? new Uint8Array(new ArrayBuffer(FILE_BYTES_MAX), 0, 0);
    const resize = (size: number) => this.#files.set(file, new Uint8Array(buffer, 0, size));
    if (change.op === 'create') resize(0);
    if (change.op === 'delete') this.#files.delete(file);
    if (change.op === 'truncate') resize(change.offset);
    if (change.op !== 'write') return;
    const { bytes, offset } = change;
    resize(Math.max(length, offset + bytes.length));
    this.read(file)?.set(bytes, offset);
    this.counted.writtenBytes += bytes.length;
    if (file !== DATABASE) this.counted.logBytes += bytes.length;
  }
}
