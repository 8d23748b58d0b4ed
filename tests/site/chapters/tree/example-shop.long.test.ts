// Checks the book's calculations for the example shop (content/docs/memory/index.mdx) on a sample.

import { expect, test } from 'vitest';
import { numbersByLevel } from '../../../../src/chapters/tree/pages/tree.ts';
import {
  Batch,
  Footer,
  KIND_PUT,
  MemoryFiles,
  Random,
  Store,
  TableWriter,
  utf8,
} from '../../../../src/kit/engine.ts';
import { DATABASE } from '../../../../src/systems/sql/sqlite/disk.ts';
import { machine } from '../../../support/sqlite-figures.ts';

const ORDERS = 500e6;
const SAMPLE = 100_000;
const VALUE = new Uint8Array(184);

const keyOf = (number: number) => utf8(`order/${String(number).padStart(10, '0')}`);

function expectAbout(measured: number, stated: number, tolerance = 0.1): void {
  expect(Math.abs(measured / stated - 1), `${measured} instead of ${stated}`).toBeLessThan(
    tolerance,
  );
}

test('tree/table, tree/bloom-and-compression, tree/read-path: the sizes of the tables, indexes and filters', () => {
  const files = new MemoryFiles();
  const writer = new TableWriter(files, '000001.sst', 1, {});
  for (let number = 1; number <= SAMPLE; number++)
    writer.add(keyOf(number), number, KIND_PUT, VALUE);
  const { sizeBytes } = writer.finish();
  const footer = new Uint8Array(Footer.size);
  files.open('000001.sst').read(sizeBytes - Footer.size, footer);
  const { indexBytes, filterBytes } = Footer.read(new DataView(footer.buffer), 0);
  const scale = ORDERS / SAMPLE;
  expectAbout((sizeBytes * scale) / 2 ** 22, 24_000);
  expectAbout(indexBytes / (sizeBytes / 4096), 35);
  expect(indexBytes * scale).toBeLessThan(1e9);
  expectAbout(filterBytes * scale, 625e6, 0.01);
});

test('durability/recovery, tree/compaction: the log takes about 1 MB per second, and a flush is due about every four', () => {
  let flushes = 0;
  let logBytes = 0;
  const store = Store.open({
    files: new MemoryFiles(),
    trace(event) {
      if (event.type === 'memtable.freeze') flushes++;
      if (event.type === 'wal.append') logBytes += event.size;
    },
  });
  const random = new Random(1);
  const seconds = 60;
  for (let count = 0; count < 5000 * seconds; count++)
    store.write(new Batch().put(keyOf(random.below(ORDERS)), VALUE));
  store.close();
  expectAbout(logBytes / seconds, 1e6, 0.2);
  expectAbout(seconds / flushes, 4, 0.2);
});

test('tree/pages: a million random inserts leave three levels, a fanout near 400, and leaves over 80% full', () => {
  const disk =
    machine.diskWith(`PRAGMA page_size = 4096; CREATE TABLE t (id INTEGER PRIMARY KEY, v);
    WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i * 48271 % 2147483647 FROM n LIMIT 1000000)
    INSERT OR IGNORE INTO t SELECT i >> 3, zeroblob(100) FROM n`);
  const counts = numbersByLevel(disk.read(DATABASE)!).map(({ length }) => length);
  expect(counts).toHaveLength(3);
  expectAbout(counts[2]! / counts[1]!, 400, 0.15);
  expect(1e6 / counts[2]! / 37).toBeGreaterThan(0.8);
});

test('tree/pages: 200-byte rows leave a WITHOUT ROWID table a fanout near 18', () => {
  const disk = machine.diskWith(`PRAGMA page_size = 4096;
    CREATE TABLE t (id TEXT PRIMARY KEY, v) WITHOUT ROWID;
    WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 50000)
    INSERT INTO t SELECT printf('order/%010d', i), zeroblob(184) FROM n`);
  const file = disk.read(DATABASE)!;
  // The first byte of a page gives its type: 2 for a branch of an index, and 10 for a leaf.
  const count = (type: number) =>
    file.filter((byte, at) => at % 4096 === 0 && byte === type).length;
  expectAbout((count(2) + count(10)) / count(2), 18);
});
