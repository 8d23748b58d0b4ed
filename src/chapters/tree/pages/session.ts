// Runs lookups and inserts on SQLite, and reports the pages that it reads and writes.

import type { Database } from '@sqlite.org/sqlite-wasm';
import { Random } from '../../../kit/engine.ts';
import { DATABASE, type RecordingDisk } from '../../../systems/sql/sqlite/disk.ts';
import type { Machine } from '../../../systems/sql/sqlite/machine.ts';
import { pageBytesOf, pageOf } from '../../../systems/sql/sqlite/page.ts';
import {
  type Action,
  CACHE_PAGES,
  LARGE_ROWS,
  type PagesEvent,
  type Request,
  SAMPLE_LOOKUPS,
  type Table,
} from './state.ts';
import { levelsAround, numbersByLevel, pathTo, positionOf } from './tree.ts';

const ROW = 'zeroblob(100)';

const series = (length: number, step: number): number[] =>
  Array.from({ length }, (_, index) => (index + 1) * step);

/** The keys of each table, in the order of their insertion. */
const KEYS: Record<Table, readonly number[]> = {
  small: [12, 18, 25, 31, 42, 48, 56, 63, 70, 77, 85, 92, 37, 7],
  'full-leaf': series(4, 10),
  'full-root': series(256, 3),
  gaps: [21, 79, 69, 38, 5, 62, 15, 10, 61, 36, 47, 9, 2, 41, 75, 35, 54],
  large: series(LARGE_ROWS, 1),
};

export function diskWithTable(machine: Machine, table: Table, pageBytes: number): RecordingDisk {
  return machine.diskWith(`PRAGMA page_size = ${pageBytes};
    CREATE TABLE orders (id INTEGER PRIMARY KEY, details BLOB);
    INSERT INTO orders SELECT value, ${ROW} FROM json_each('[${KEYS[table]}]')`);
}

export function execute(machine: Machine, actions: readonly Action[]): PagesEvent[][] {
  let session: Session;
  return actions.map((action, index) => {
    if (action.do === 'sample') return [session.sample(new Random(index))];
    if (action.do !== 'open') return session.request(action);
    session = new Session(machine, action.table);
    return [session.opened];
  });
}

class Session {
  readonly opened: PagesEvent;
  readonly #machine: Machine;
  readonly #database: Database;

  constructor(machine: Machine, table: Table) {
    const keys = KEYS[table];
    const pageBytes = table === 'large' ? 4096 : 512;
    const disk = diskWithTable(machine, table, pageBytes);
    this.#machine = machine;
    // With an exclusive lock, SQLite need not check the file's header before each statement.
    this.#database = machine.boot(disk).exec(`PRAGMA locking_mode = EXCLUSIVE;
      PRAGMA journal_mode = OFF; PRAGMA cache_size = ${CACHE_PAGES}`);
    const levels = levelsAround(this.#file, keys[keys.length >> 1]!);
    this.opened = { type: 'pages.open', table, rowCount: keys.length, pageBytes, levels };
  }

  request(request: Request): PagesEvent[] {
    const { key } = request;
    const isFound = this.#find(key);
    const read = this.#takeReads();
    const visits = pathTo(this.#file, key).map((page): PagesEvent => {
      const index = positionOf(page, key);
      const child = page.children[index];
      const bounds = { low: page.keys[index - 1] ?? null, high: page.keys[index] ?? null };
      const isRead = read.includes(page.number);
      return {
        type: 'pages.visit',
        page: page.number,
        isRead,
        ...(child && { next: { child, ...bounds } }),
      };
    });
    return [
      { type: 'pages.request', request, levels: levelsAround(this.#file, key) },
      ...visits,
      request.do === 'insert' && !isFound ? this.#insert(key) : { type: 'pages.result', isFound },
    ];
  }

  sample(random: Random): PagesEvent {
    const keys = Array.from({ length: SAMPLE_LOOKUPS }, () => 1 + random.below(LARGE_ROWS));
    for (const key of keys) this.#find(key);
    const read = this.#takeReads();
    const readsByLevel = numbersByLevel(this.#file).map(
      (level) => read.filter((page) => level.includes(page)).length,
    );
    const lastPath = pathTo(this.#file, keys.at(-1)!).map(({ number }) => number);
    return { type: 'pages.sample', readsByLevel, lastPath };
  }

  get #file(): Uint8Array {
    return this.#machine.disk.read(DATABASE)!;
  }

  #find(key: number): boolean {
    return (
      this.#database.selectValue('SELECT details FROM orders WHERE id = ?', [key]) !== undefined
    );
  }

  #insert(key: number): PagesEvent {
    const before = this.#file;
    const { calls } = this.#machine.disk;
    const first = calls.length;
    this.#database.exec(`INSERT INTO orders VALUES (?, ${ROW})`, { bind: [key] });
    const written = this.#pagesAt(calls.slice(first).filter((call) => call.op === 'write'));
    const leaves = written
      .map((page) => pageOf(this.#file, page))
      .filter(({ kind }) => kind === 'leaf');
    const moved = leaves.flatMap(({ number, keys }) =>
      keys.filter((other) => other !== key && pathTo(before, other).at(-1)?.number !== number),
    );
    const oldCount = before.length / pageBytesOf(before);
    const newLeaves = leaves.map(({ number }) => number).filter((number) => number > oldCount);
    const levels = levelsAround(this.#file, key);
    return { type: 'pages.insert', levels, written, newLeaves, moved, read: this.#takeReads() };
  }

  #takeReads(): number[] {
    return this.#pagesAt(this.#machine.reads.splice(0));
  }

  /** Omits page 1, the file's header, which is not part of the tree. */
  #pagesAt(calls: readonly { readonly offset: number }[]): number[] {
    const pageBytes = pageBytesOf(this.#file);
    return calls.map(({ offset }) => Math.floor(offset / pageBytes) + 1).filter((page) => page > 1);
  }
}
