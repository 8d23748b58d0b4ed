// The "Choose by workload" exercise: three jobs with I/O limits, and a check that runs each job on
// the chosen structure.

import type { Verdict } from '../../../kit/exercise/check.ts';
import { correct, incorrect, undecided } from '../../../kit/exercise/verdicts.ts';
import type { Counted } from '../../../systems/store/counted-files.ts';
import { BTreeSide, LsmSide, type SideName, type Sizes } from './sides.ts';
import { type Load, Workload } from './workload.ts';
import { applyStep } from './world.ts';

export interface Job {
  readonly id: string;
  readonly title: string;
  readonly what: string;
  readonly loads: readonly Load[];
  readonly writtenMax: number;
  readonly readMax: number;
}

/** A structure and its memtable or page size: `lsm 4096`, `btree 512`. */
export type ChoiceName = `${SideName} ${number}`;

const MEMORY_BYTES = 24576;
export const CHOICES: readonly ChoiceName[] = [
  'lsm 1024',
  'lsm 4096',
  'lsm 16384',
  'btree 256',
  'btree 512',
  'btree 1024',
  'btree 2048',
];

const load = (kind: Load['kind'], operations: number, batch = 8, reads = 0): Load => {
  return { kind, operations, batch, reads };
};

export const JOBS: readonly Job[] = [
  {
    id: 'sensors',
    title: 'Sensors',
    what: 'Insert 800 keys in random order, in batches of eight. Then read 40 of them.',
    loads: [load('inserts', 800), load('reads', 40)],
    writtenMax: 150_000,
    readMax: 150_000,
  },
  {
    id: 'catalog',
    title: 'Catalog',
    what: 'Insert 400 keys. Then run 800 operations, 97% of which are point lookups.',
    loads: [load('inserts', 400, 40), load('mixed', 800, 8, 97)],
    writtenMax: 170_000,
    readMax: 60_000,
  },
  {
    id: 'reports',
    title: 'Reports',
    what: 'Insert 500 keys. Then run 120 scans of 20 keys each.',
    loads: [load('inserts', 500, 50), load('scans', 120)],
    writtenMax: 100_000,
    readMax: 140_000,
  },
];

/** The reader's choice for each job, by job ID. */
export type Choices = Readonly<Record<string, ChoiceName | undefined>>;

/** Runs a job on the chosen structure and returns its I/O counts. The result is deterministic. */
function runJob(job: Job, choice: ChoiceName): Counted {
  const [name, size] = choice.split(' ') as [SideName, string];
  const bytes = Number(size);
  const sizes: Sizes = { memtableBytes: bytes, pageBytes: bytes, memoryBytes: MEMORY_BYTES };
  const side = name === 'lsm' ? new LsmSide(sizes, () => {}) : new BTreeSide(sizes, () => {});
  const workload = new Workload(1);
  for (const each of job.loads) for (const step of workload.steps(each)) applyStep(side, step);
  return side.counted;
}

export interface JobResult extends Counted {
  readonly job: Job;
  readonly fits: boolean;
}

export function resultOf(job: Job, choice: ChoiceName): JobResult {
  const counted = runJob(job, choice);
  const fits = counted.writtenBytes <= job.writtenMax && counted.readBytes <= job.readMax;
  return { ...counted, job, fits };
}

export function meetsAll(results: readonly JobResult[]): Verdict {
  const done = results.filter(({ fits }) => fits);
  if (results.length < JOBS.length)
    return undecided(`Choose a structure for all ${JOBS.length} workloads.`);
  if (done.length === JOBS.length) return correct('All three workloads ran within their limits.');
  const { job, writtenBytes, readBytes } = results.find(({ fits }) => !fits) as JobResult;
  const what =
    writtenBytes > job.writtenMax
      ? `writes ${writtenBytes} bytes, but the limit is ${job.writtenMax}`
      : `reads ${readBytes} bytes, but the limit is ${job.readMax}`;
  return incorrect(
    `${done.length} of ${JOBS.length} workloads ran within their limits. ${job.title} ${what}.`,
  );
}

export const SOLUTION: Choices = {
  sensors: 'lsm 16384',
  catalog: 'btree 512',
  reports: 'lsm 4096',
};
