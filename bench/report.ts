// Prints the result tables: throughput in thousands of operations per second, and ratios.

import { best, OURS_SYNC } from '../src/labs/benchmarks/compare.ts';
import type {
  BundleResult,
  LongResult,
  MicroResult,
  SuiteResult,
  WorkloadResult,
} from '../src/labs/benchmarks/results.ts';
import { timesWithRange } from '../src/labs/benchmarks/views.ts';
import type { Results } from './results.ts';
import type { SimSpeeds } from './sim/run.ts';
import { floorTable, listenerTable, speedTable } from './sim/tables.ts';
import { mainRows, summaryRows } from './summary.ts';

export function printSuite({ suite, sizes, settings, workloads }: SuiteResult): void {
  const peers = Object.keys(settings);
  console.log(
    `\n${suite}, ${sizes.records} records: thousands of operations per second, unless a unit is given (median)\n`,
  );
  const compared = workloads.some((workload) => best(workload) !== undefined);
  table([
    ['workload', ...peers, ...(compared ? ['ratio', 'synchronous', 'best peer'] : [])],
    ...workloads.map((workload) => [
      titled(workload),
      ...peers.map((peer) => figure(workload, peer)),
      ...(compared ? compare(workload) : []),
    ]),
  ]);
  if (workloads.some(({ peers: each }) => Object.values(each).some(({ timedOut }) => timedOut)))
    console.log('\n  ~ reached the time limit; scored on the operations completed');
  console.log();
  table(
    [
      ['store', 'unsynced', 'synced', ''],
      ...peers.map((peer) => {
        const used = settings[peer];
        return [peer, used?.unsynced ?? '', used?.synced ?? '', used?.facts ?? ''];
      }),
    ],
    'left',
  );
}

const titled = ({ name, unit }: WorkloadResult) => (unit === 'ops/s' ? name : `${name} (${unit})`);

function compare(workload: WorkloadResult): string[] {
  const other = best(workload);
  const sync = best(workload, OURS_SYNC);
  return [
    other ? timesWithRange(other) : '-',
    sync ? timesWithRange(sync) : '-',
    other?.peer ?? '-',
  ];
}

export function printMicro(results: readonly MicroResult[]): void {
  for (const { name, unit, rows } of results) {
    console.log(`\n${name} (${unit}, median)\n`);
    table(rows.map(({ name: row, value }) => [row, String(Number(value.toPrecision(3)))]));
  }
}

export function printBundles(bundles: readonly BundleResult[]): void {
  const kB = (count: number) => (count / 1000).toFixed(1);
  console.log('\nbundles, kB gzipped and minified\n');
  table(bundles.map(({ name, bytes, gzippedBytes }) => [name, kB(gzippedBytes), kB(bytes)]));
}

/** Prints the main ratios, and the rows of bench/README.md that these results determine. */
export function printSummary(results: Results): void {
  const rows = summaryRows(results);
  if (rows.length === 0) return;
  console.log('\nSummary: the public API relative to the best other store\n');
  table(rows, 'left');
  const main = mainRows(results);
  if (main.length > 0) console.log(`\nRows for bench/README.md\n\n${main.join('\n')}`);
}

export function printSim(sim: SimSpeeds): void {
  console.log('\nThe simulator');
  for (const tableOf of [speedTable, floorTable, listenerTable]) {
    const { head, rows } = tableOf(sim);
    console.log();
    table([head, ...rows], 'left');
  }
}

export function printLong(suite: string, { samples, logicalBytes, overwrites }: LongResult): void {
  const mib = (bytes: number | undefined) =>
    bytes === undefined ? '-' : (bytes / 2 ** 20).toFixed(1);
  console.log(`\nlong run, ${suite}: ${overwrites} overwrites of ${mib(logicalBytes)} MiB\n`);
  const step = Math.max(1, Math.floor(samples.length / 10));
  table([
    ['overwrites', 'k/s', 'p99 us', 'longest ms', 'files', 'disk MiB', 'heap', 'buffers', 'rss'],
    ...samples
      .filter((_, i) => i % step === step - 1)
      .map((each) => [
        String(each.ops),
        (each.opsPerSecond / 1000).toFixed(0),
        String(each.p99Us),
        String(each.maxMs),
        String(each.files),
        mib(each.diskBytes),
        mib(each.heapBytes),
        mib(each.buffersBytes),
        mib(each.rssBytes),
      ]),
  ]);
}

function figure({ unit, peers, failed }: WorkloadResult, peer: string): string {
  const result = peers[peer];
  if (!result) return failed?.[peer] ? 'FAILED' : '-';
  const value = unit === 'ops/s' ? result.value / 1000 : result.value;
  const digits = value < 10 ? 2 : value < 100 ? 1 : 0;
  return `${result.timedOut ? '~' : ''}${value.toFixed(digits)}`;
}

/** Prints a table. The first column is left-aligned, and the others follow `align`. */
function table(rows: string[][], align: 'left' | 'right' = 'right'): void {
  const widths: number[] = [];
  for (const row of rows)
    for (const [i, cell] of row.entries()) widths[i] = Math.max(widths[i] ?? 0, cell.length);
  for (const row of rows) {
    const cells = row.map((cell, i) => {
      const width = widths[i] as number;
      return i === 0 || align === 'left' ? cell.padEnd(width) : cell.padStart(width);
    });
    console.log(`  ${cells.join('  ').trimEnd()}`);
  }
}
