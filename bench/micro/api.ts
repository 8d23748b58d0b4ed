// Microbenchmarks of the public API: the tuple codec, and scans inside and outside a transaction.

import { memoryFiles, open, tuple } from '../../engine/index.ts';
import { check } from '../contents.ts';
import { checksum, Data } from '../data.ts';

const KEYS = 1000;
const SCAN_RECORDS = 10_000;
const TIMED_MS = 400;

/** Returns thousands of `tuple.pack` or `tuple.unpack` calls per second, on typical index keys. */
export function tupleSpeed(row: string): Promise<number> {
  const tuples = Array.from({ length: KEYS }, (_, id) => ['todos', 'by-tag', `tag ${id % 50}`, id]);
  const keys = tuples.map((items) => tuple.pack(items));
  const pack = () => {
    for (let id = 0; id < KEYS; id++) check(tuple.pack(tuples[id] ?? []).length > 0, 'empty key');
  };
  const unpack = () => {
    for (let id = 0; id < KEYS; id++)
      check(tuple.unpack(keys[id] as Uint8Array)[3] === id, 'wrong tuple');
  };
  return throughput(KEYS, row === 'tuple.pack' ? pack : unpack);
}

/** Returns thousands of entries per second for one kind of scan, over one cached table. */
export async function scanSpeed(row: string): Promise<number> {
  const data = new Data(SCAN_RECORDS);
  const db = await open({ files: memoryFiles() });
  const isText = row.endsWith('utf8');
  const valueAt = (i: number) =>
    isText ? data.value(i).map((byte) => byte & 0x7f) : data.value(i);
  await db.batch(data.keys.map((key, i) => ({ type: 'put' as const, key, value: valueAt(i) })));
  await db.flush();
  const expected = data.ascending.reduce((sum, i) => sum + checksum(data.value(i)), 0);
  const read = async (entries: AsyncIterable<[Uint8Array, Uint8Array]>) => {
    let sum = 0;
    for await (const [, value] of entries) sum += checksum(value);
    check(sum === expected, 'the scan returned the wrong entries');
  };
  const readSync = (borrow: boolean) => {
    let sum = 0;
    for (const [, value] of db.scanSync({ borrow })) sum += checksum(value);
    check(sum === expected, 'the scan returned the wrong entries');
  };
  const readText = async () => {
    let length = 0;
    for await (const [, value] of db.scan({ encoding: 'utf8' })) length += value.length;
    check(length === SCAN_RECORDS * data.value(0).length, 'the scan returned the wrong text');
  };
  const speed = await throughput(SCAN_RECORDS, () => {
    if (row === 'db.scan') return read(db.scan());
    if (row === 'tx.scan') return db.transact((tx) => read(tx.scan()));
    return isText ? readText() : readSync(row.endsWith('borrowed'));
  });
  await db.close();
  return speed;
}

/** Repeats `work`, which performs `count` operations, and returns operations per millisecond. */
async function throughput(count: number, work: () => void | Promise<void>): Promise<number> {
  const repeat = async () => {
    const startMs = performance.now();
    let done = 0;
    for (; performance.now() - startMs < TIMED_MS; done += count) await work();
    return done / (performance.now() - startMs);
  };
  await repeat(); // warms up the JIT compiler
  return repeat();
}
