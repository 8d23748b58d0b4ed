// A worker thread that receives ranges of seeds and responds with a report for each.

import { parentPort } from 'node:worker_threads';
import { reportOf, type SeedReport } from './report.ts';

parentPort?.on('message', ([name, from, count]: [string, number, number]) => {
  const reports: SeedReport[] = [];
  for (let seed = from; seed < from + count; seed++) reports.push(reportOf(name, seed));
  parentPort?.postMessage(reports);
});
