// Explains each missed benchmark target, using measurements from the same run.

import { NO_STORE, OURS } from '../../../bench/compare.ts';
import type { Mark } from '../../../bench/marks.ts';
import { MEMORY_WAIT, OPENING } from '../../../bench/micro/parts.ts';
import type { Results } from '../../../bench/results.ts';
import { plain, times } from './views.ts';

type Reason = (results: Results, mark: Mark) => string;

const batches: Reason = (results, mark) =>
  `${budget(results, mark, 'A record')} The rest is spent on the memtable insert and on flushes and compactions, which run on the same thread.${cores(results, mark)}`;

/** Keyed by workload. */
const REASONS: Readonly<Record<string, Reason>> = {
  'fillrandom-100': batches,
  'fillsync-1000': batches,
  readrandom: (results, mark) =>
    `${budget(results, mark, 'A get')} The rest is spent finding the table, the block and the entry. Each CPU cache miss costs ${memoryWait(results, 32)}.`,
  seek: (results, mark) =>
    `${budget(results, mark, 'A seek')} The rest is spent on the search, at ${memoryWait(results, 8)} per CPU cache miss, and on reconstructing ten keys.`,
  reopen: opening,
  'memtable insert': (results) =>
    `With a million keys, an insert misses the CPU cache on the key’s block and on the next key, at ${memoryWait(results, 256)} per miss. A store’s memtable never grows that large, because it is flushed at 4 MiB.`,
};

/** Returns the missed targets with their explanations. */
export function reasons(results: Results): { mark: Mark; why: string }[] {
  return results.marks
    .filter(({ passed }) => !passed)
    .map((mark) => ({ mark, why: (REASONS[workloadOf(mark)] ?? unexplained)(results, mark) }));
}

function unexplained(_results: Results, { wanted, reached }: Mark): string {
  const percent = Math.ceil(Math.abs(1 - reached / wanted) * 100);
  return `Missed by ${percent}%. The cause was not measured.`;
}

const workloadOf = ({ workload }: Mark) => workload.split(',')[0] as string;

function peersAt({ suites }: Results, mark: Mark) {
  return suites
    .find(({ suite, sizes }) => suite === mark.suite && sizes.records === mark.records)
    ?.workloads.find(({ name }) => name === workloadOf(mark))?.peers;
}

/** Compares CPU usage if the other store used more cores. */
function cores(results: Results, mark: Mark): string {
  const peers = peersAt(results, mark);
  const [ours, theirs] = [OURS, mark.peer ?? ''].map((store) => peers?.[store]?.cores);
  if (!ours || !theirs || theirs <= ours) return '';
  return ` ${mark.peer} does that work on another thread, and used ${plain(theirs)} cores to FerrisDB’s ${plain(ours)}. For equal CPU time, FerrisDB runs at ${times((mark.reached * theirs) / ours)}.`;
}

/** Compares an operation's time with the target's budget and with the time without a store. */
function budget(results: Results, mark: Mark, one: string): string {
  const peers = peersAt(results, mark);
  const ns = (store: string) => 1e9 / measured(peers?.[store], store);
  const allowedNs = (ns(OURS) * mark.reached) / mark.wanted;
  return `${one} takes ${plain(ns(OURS))} ns, and the target allows ${plain(allowedNs)} ns. With no store, it takes ${plain(ns(NO_STORE))} ns.`;
}

function opening(results: Results, { workload }: Mark): string {
  const ms = (row: string) => `${plain(partOf(results, OPENING.name, row))} ms`;
  if (workload === 'reopen')
    return `The browser takes ${ms(OPENING.files)} just to open the files. Recovery then syncs the data that it has read, so that the data is durable before any client depends on it.`;
  return `Only a worker can open the files. An empty worker takes ${ms(OPENING.emptyWorker)} to start, and the browser takes another ${ms(OPENING.files)} to open the files, before any engine code runs. A worker that loads the engine takes ${ms(OPENING.engineWorker)} to start, and must still compile each function on first use. Open the database early and keep it open.`;
}

function memoryWait(results: Results, mebibytes: number): string {
  return `${Math.round(partOf(results, MEMORY_WAIT, `in ${mebibytes} MiB`))} ns`;
}

function partOf({ micro }: Results, part: string, row: string): number {
  const rows = micro.find(({ name }) => name === part)?.rows;
  return measured(
    rows?.find(({ name }) => name === row),
    row,
  );
}

function measured(figure: { value: number } | undefined, name: string): number {
  if (figure !== undefined) return figure.value;
  throw new Error(`the recorded run lacks "${name}"; record a full run: npm run bench -- --record`);
}
