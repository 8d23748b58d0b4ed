// Tests how the Benchmarks page presents a run.

import { expect, test } from 'vitest';
import { judge } from '../../../bench/marks.ts';
import { results as kept } from '../../../src/labs/benchmarks/data.ts';
import { longRows, panels, steadiness, xTicks } from '../../../src/labs/benchmarks/long-views.ts';
import { reasons } from '../../../src/labs/benchmarks/reasons.ts';
import {
  bars,
  behind,
  figure,
  markRow,
  plain,
  ratioRows,
  ratiosToIndexedDb,
  ratiosToMemory,
} from '../../../src/labs/benchmarks/views.ts';
import { results, suite, workload } from '../bench/samples.ts';

const fill = workload('fillrandom', { ferrisdb: [600], idb: [100], 'sqlite-wasm': [200] });
const read = workload('readrandom', { ferrisdb: [50], idb: [100], 'sqlite-wasm': [200] });

test('a row names the best competitor and the target', () => {
  const browser = suite('browser', 20_000, fill, read);
  const [first, second] = ratioRows(browser, judge([browser], [], []));
  expect(first).toMatchObject({ peer: 'sqlite-wasm', ratio: 3, wanted: 5, passed: false });
  expect(second).toMatchObject({ peer: 'sqlite-wasm', ratio: 0.25, passed: false });
});

test('bars are ordered FerrisDB first, then best to worst, then skipped stores', () => {
  const rows = bars({ ...fill, skipped: { pglite: 'it can not' } });
  expect(rows.map(({ store }) => store)).toEqual(['ferrisdb', 'sqlite-wasm', 'idb', 'pglite']);
  expect(rows.map(({ share }) => share)).toEqual([1, 200 / 600, 100 / 600, 0]);
  expect(rows.map(({ isBest }) => isBest)).toEqual([false, true, false, false]);
  expect(rows[3]).toMatchObject({ text: 'not run', note: 'it can not' });
});

test('bars report timeouts and tail latency', () => {
  const cut = workload('fillsync', { ferrisdb: [10] });
  cut.peers.ferrisdb = {
    ...cut.peers.ferrisdb!,
    cut: true,
    latencies: { p50Us: 1, p99Us: 250, maxUs: 12_000 },
  };
  expect(bars(cut)[0]?.note).toBe(
    'timed out after 100 operations; p99 latency 250 µs, maximum 12.0 ms',
  );
});

test('workloads where FerrisDB is behind are listed, widest gap first', () => {
  const close = workload('seek', { ferrisdb: [90], idb: [100] });
  const gaps = behind(results(suite('browser', 20_000, fill, close, read)));
  expect(gaps.map(({ name, ratio }) => [name, ratio])).toEqual([
    ['readrandom', 0.25],
    ['seek', 0.9],
  ]);
});

test('comparisons with IndexedDB and with memory', () => {
  expect(ratiosToIndexedDb(suite('browser', 20_000, fill, read))).toEqual({
    fillrandom: 6,
    readrandom: 0.5,
  });
  const node = suite('node', 100_000, workload('seek', { ferrisdb: [5], 'memory-level': [10] }));
  expect(ratiosToMemory(node)).toEqual([{ name: 'seek', ratio: 0.5 }]);
});

test('targets are described in words', () => {
  const browser = suite('browser', 20_000, fill);
  const [mark] = judge([browser], [], []);
  expect(markRow(mark!)).toEqual([
    'browser, 20,000 records: fillrandom',
    'at least 5.00×',
    '3.00× sqlite-wasm',
    'not reached',
  ]);
});

test('the recorded run has an explanation for each missed target and for no other', () => {
  const missed = kept.marks.filter(({ passed }) => !passed);
  expect(reasons(kept).map(({ mark }) => mark)).toEqual(missed);
  const browser = suite('browser', 20_000, fill);
  const [unexplained] = reasons({ ...results(browser), marks: judge([browser], [], []) });
  expect(unexplained?.why).toBe('Missed by 40%. The cause was not measured.');
});

test('an explanation uses the measurements of its run, or is omitted', () => {
  const why = (rounds: Record<string, number[]>) => {
    const node = suite('node', 100_000, workload('fillrandom-100', rounds));
    return reasons({ ...results(node), marks: judge([node], [], []) })[0]?.why;
  };
  expect(why({ ferrisdb: [5e5], lmdb: [1e6], 'no store': [4e6] })).toContain(
    'A record takes 2,000 ns, and the target allows 909 ns. With no store, it takes 250 ns.',
  );
  expect(() => why({ ferrisdb: [5e5], lmdb: [1e6] })).toThrow('the recorded run lacks "no store"');
});

test('numbers have three digits and a unit', () => {
  expect(['ops/s', 'ms', 'bytes/byte'].map((unit) => figure(1.234, unit as 'ms'))).toEqual([
    '1/s',
    '1.23 ms',
    '1.23 bytes per byte',
  ]);
  expect([890, 45_678, 1_234_567].map((rate) => figure(rate, 'ops/s'))).toEqual([
    '890/s',
    '46 thousand/s',
    '1.23 million/s',
  ]);
  expect([0.1234, 12.34, 1234].map(plain)).toEqual(['0.12', '12.3', '1,234']);
});

const sample = (ops: number, opsPerSecond: number) => ({
  ops,
  ms: ops,
  opsPerSecond,
  p99Us: 5,
  maxMs: 2,
  files: 3,
  diskBytes: ops * 2 ** 20,
});
const long = {
  records: 10,
  overwrites: 20,
  logicalBytes: 2 ** 20,
  settings: '',
  samples: Array.from({ length: 20 }, (_, i) => sample(i + 1, 1000 + i)),
};

test('the long run: a panel for each quantity that was measured', () => {
  const drawn = panels(long);
  expect(drawn.map(({ lines }) => lines.map(({ label }) => label))).toEqual([
    ['per second'],
    ['maximum'],
    ['all files', 'keys and values'],
  ]);
  const [files, logical] = drawn[2]!.lines;
  expect(files?.endPercent).toBe(0);
  expect(logical?.endPercent).toBe(95);
  for (const { lines } of drawn)
    for (const { path } of lines) expect(path).toMatch(/^M[\d.]+,[\d.]+L/);
  expect(xTicks(long).map(({ percent }) => percent)).toEqual([0, 25, 50, 75, 100]);
});

test('the long run as a table: ten rows, and how steady it was', () => {
  const rows = longRows(long);
  expect(rows).toHaveLength(10);
  expect(rows[9]?.[0]).toBe(20);
  expect(steadiness(long)).toEqual({ slowest: 1002, fastest: 1019 });
});
