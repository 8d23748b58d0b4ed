// Explains each missed benchmark target, using measurements from the same run.

import { NO_STORE, OURS } from '../../../bench/compare.ts';
import type { Mark } from '../../../bench/marks.ts';
import { MEMORY_WAIT, OPENING } from '../../../bench/micro/parts.ts';
import type { Results } from '../../../bench/results.ts';
import { plain, times } from './views.ts';

type Reason = (results: Results, mark: Mark) => string;

const batches: Reason = (results, mark) =>
  `${budget(results, mark, 'A record')} The rest is sorting it into the memtable, and writing and merging tables, which is done in the same thread.${cores(results, mark)}`;

/** Keyed by workload. */
const REASONS: Readonly<Record<string, Reason>> = {
  'fillrandom-100': batches,
  'fillsync-1000': batches,
  readrandom: (results, mark) =>
    `${budget(results, mark, 'A get')} The rest is the search: for the table, the block and the entry. Each step that leaves the processor’s cache waits ${memoryWait(results, 32)} for memory.`,
  seek: (results, mark) =>
    `${budget(results, mark, 'A seek')} The rest is the search, at ${memoryWait(results, 8)} for each wait for memory, and putting ten keys together.`,
  reopen: opening,
  'memtable insert': (results) =>
    `At a million keys an insert waits for memory, ${memoryWait(results, 256)} each time: for the block where the key belongs, and for the key after it. The memtable of a store never grows that large; at 4 MiB it is flushed.`,
};

/** Returns the missed targets with their explanations. */
export function reasons(results: Results): { mark: Mark; why: string }[] {
  return results.marks
    .filter(({ passed }) => !passed)
    .map((mark) => ({ mark, why: (REASONS[workloadOf(mark)] ?? unexplained)(results, mark) }));
}

function unexplained(_results: Results, { wanted, reached }: Mark): string {
  const percent = Math.ceil(Math.abs(1 - reached / wanted) * 100);
  return `It is missed by ${percent} %. No limit was measured for it.`;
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
  return ` ${mark.peer} does that in another thread: it kept ${plain(theirs)} cores busy, and FerrisDB ${plain(ours)}. For the same processor time FerrisDB runs at ${times((mark.reached * theirs) / ours)}.`;
}

/** Compares an operation's time with the target's budget and with the time without a store. */
function budget(results: Results, mark: Mark, one: string): string {
  const peers = peersAt(results, mark);
  const ns = (store: string) => 1e9 / measured(peers?.[store], store);
  const allowedNs = (ns(OURS) * mark.reached) / mark.wanted;
  return `${one} takes ${plain(ns(OURS))} ns, and the target allows ${plain(allowedNs)}. With no store it takes ${plain(ns(NO_STORE))}.`;
}

function opening(results: Results, { workload }: Mark): string {
  const ms = (row: string) => `${plain(partOf(results, OPENING.name, row))} ms`;
  if (workload === 'reopen')
    return `The browser takes ${ms(OPENING.files)} to open the files, before a byte is read. Then what was read is synced, so that it is durable before anybody relies on it.`;
  return `Only a worker can have the files. One that does nothing answers after ${ms(OPENING.emptyWorker)}, and then the browser takes ${ms(OPENING.files)} to open the files: so much passes without a line of the engine. With the engine’s code to load, the worker answers after ${ms(OPENING.engineWorker)}, and each function is still to be compiled. Open the database early, and keep it open.`;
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
