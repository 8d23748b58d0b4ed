// The main figures of a run: the summary that the benchmark prints, and the table in bench/README.md.
// Figures that the results do not contain are omitted.

import { comparisons, OURS, OURS_SYNC, ratio } from '../src/labs/benchmarks/compare.ts';
import { suiteKey } from '../src/labs/benchmarks/results.ts';
import { timesWithRange } from '../src/labs/benchmarks/views.ts';
import { SCANS, TUPLES } from './micro/parts.ts';
import type { Results } from './results.ts';

const SUMMARY: Record<string, string[]> = {
  'node 100000': [
    ...['readrandom', 'readcold', 'readseq', 'seek'],
    ...['fillrandom', 'fillrandom-100', 'ycsb-a', 'rmw'],
  ],
  'node 1000000': ['readrandom', 'readcold', 'fillrandom-100'],
  'page 200000': ['readrandom', 'readcold'],
};

/** The suite, workload and label of each row in the table in bench/README.md. */
export const MAIN_RESULTS = [
  ['page 20000', 'fillsync', 'Durable single-key writes from a Chromium page'],
  ['page 20000', 'readrandom', 'Random reads from a Chromium page, one at a time'],
  ['worker 20000', 'readrandom', 'Random reads in a Chromium worker'],
  ['node 100000', 'fillsync', 'Durable single-key writes in Node'],
  ['node 100000', 'readseq', 'A full scan in Node'],
  ['node 1000000', 'readrandom', 'Random reads of 1,000,000 records in Node'],
] as const;

/** Returns the comparison with the best other store, if the results contain the workload. */
function bestIn({ suites }: Results, key: string, name: string, row = OURS) {
  const suite = suites.find((each) => suiteKey(each) === key);
  const workload = suite?.workloads.find((each) => each.name === name);
  return workload && comparisons(workload, row)[0];
}

/** Returns rows of a label, a figure and what the figure is relative to. */
export function summaryRows(results: Results): string[][] {
  const rows = Object.entries(SUMMARY).flatMap(([key, names]) =>
    names.flatMap((name) => {
      const found = bestIn(results, key, name);
      return found ? [[`${key} ${name}`, timesWithRange(found), found.peer]] : [];
    }),
  );
  const rowsOf = (part: string) => results.micro.find(({ name }) => name === part)?.rows ?? [];
  const [, unpack] = rowsOf(TUPLES);
  if (unpack) rows.push([unpack.name, unpack.value.toFixed(0), 'thousand per second']);
  const [dbScan, txScan] = rowsOf(SCANS);
  if (dbScan && txScan)
    rows.push([txScan.name, `${ratio(txScan, dbScan, 'ops/s').toFixed(2)}×`, dbScan.name]);
  const [app] = results.bundles;
  if (app) rows.push([app.name, (app.gzippedBytes / 1000).toFixed(1), 'kB gzipped']);
  return rows;
}

/** Returns the Markdown rows that the table of main results must contain. */
export function mainRows(results: Results): string[] {
  return MAIN_RESULTS.flatMap(([key, name, label]) => {
    const cells = [OURS, OURS_SYNC].map((row) => {
      const found = bestIn(results, key, name, row);
      return found ? `${timesWithRange(found)} \`${found.peer}\`` : '';
    });
    return cells[0] ? [`| ${label} | ${cells.join(' | ')} |`] : [];
  });
}
