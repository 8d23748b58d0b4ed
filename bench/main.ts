// The benchmark's main program: parses options, runs the suites and prints the report.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { measureBundles } from './bundle.ts';
import { CPU_CLOCK } from './clock.ts';
import { machineFacts, peerVersions } from './facts.ts';
import type { LongOptions, LongResult } from './long.ts';
import { judge } from './marks.ts';
import { type Host, measure, type Step } from './measure.ts';
import { type MicroResult, runMicro } from './micro/run.ts';
import { type Asked, LONG, options } from './options.ts';
import { printBundles, printLong, printMarks, printMicro, printSim, printSuite } from './report.ts';
import type { Results } from './results.ts';
import { judgeSim } from './sim/marks.ts';
import { runSim } from './sim/run.ts';
import type { Plan, Workload } from './workloads.ts';

type Suite = 'browser' | 'node';

/** Runs the benchmark and returns the exit code, which is 1 if a target was missed. */
export async function main(args: string[]): Promise<number> {
  const asked = options(args);
  if (asked.cpu) process.env[CPU_CLOCK] = 'yes'; // the peers' processes inherit it
  const folder = mkdtempSync(join(tmpdir(), 'ferrisdb-bench-'));
  const results: Results = {
    command: ['npm run bench', ...(args.length > 0 ? ['--', ...args] : [])].join(' '),
    ...machineFacts(),
    versions: peerVersions(),
    rounds: asked.rounds,
    suites: [],
    micro: [],
    bundles: [],
    long: [],
    marks: [],
  };
  try {
    if (asked.parts.includes('bundle')) results.bundles = await measureBundles();
    printBundles(results.bundles);
    for (const suite of ['browser', 'node'] as const) await runSuite(suite, asked, folder, results);
    if (asked.parts.includes('micro')) results.micro = runMicro(asked.rounds);
    results.micro.push(...(await openingOf(asked)));
    printMicro(results.micro);
    if (asked.parts.includes('sim')) results.sim = judgeSim(runSim(asked.rounds, folder));
    printSim(results.sim);
    results.marks = judge(results.suites, results.micro, results.bundles);
    printMarks(results.marks);
    results.machine.loadAverage = machineFacts().machine.loadAverage;
    save(asked.out, results);
    const marks = [...results.marks, ...(results.sim?.marks ?? [])];
    return marks.every(({ passed }) => passed) ? 0 : 1;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function runSuite(suite: Suite, asked: Asked, folder: string, results: Results) {
  const plans = asked.plans.filter((plan) => plan.suite === suite);
  const long = asked.long && asked.parts.includes(suite);
  if (plans.length === 0 && !long) return;
  const { openHost } = await import(`./${suite}/host.ts`);
  const host: Host = await openHost(join(folder, suite), asked.peers);
  Object.assign(results.versions, host.versions);
  try {
    for (const plan of plans) {
      const result = await measure(host, plan, roundsOf(plan, asked), showStep());
      results.suites.push(result);
      printSuite(result);
    }
  } finally {
    await host.close();
  }
  if (!long) return;
  const overwrites = asked.overwrites ?? LONG[suite].overwrites;
  const result = await runLong(openHost, join(folder, `${suite}-long`), {
    ...LONG[suite],
    overwrites,
  });
  results.long.push({ suite, result });
  printLong(suite, result);
}

/** Measures the phases of opening a database, if `reopen` ran in the browser. */
async function openingOf({ plans }: Asked): Promise<MicroResult[]> {
  const plan = plans.find(
    ({ suite, workloads }) =>
      suite === 'browser' && workloads.some(({ kind }) => kind === 'reopen'),
  );
  if (plan === undefined) return [];
  return [await (await import('./opening.ts')).measureOpening(plan.sizes.records)];
}

/** Workloads with rounds so short that one pause or a cold cache can decide a round. */
const SHORT = ['readrandom', 'reopen'];
const SHORT_ROUNDS = 9;

/**
 * `--rounds` and `--quick` take priority. Otherwise large suites get fewer rounds, short ones more.
 */
function roundsOf(plan: Plan, { rounds, roundsAsked }: Asked) {
  if (roundsAsked || rounds === 1) return rounds;
  return ({ name }: Workload) =>
    SHORT.includes(name) ? SHORT_ROUNDS : Math.min(rounds, plan.roundsMax ?? rounds);
}

/** Prints progress: a line for each workload, with a dot for each round. */
function showStep(): (step: Step) => void {
  let shown = '';
  let round = -1;
  return ({ suite, sizes, workload, round: begun }) => {
    if (workload !== shown) process.stderr.write(`\n${suite} ${sizes.records} ${workload} `);
    if (workload !== shown || begun !== round) process.stderr.write('.');
    shown = workload;
    round = begun;
  };
}

/** Runs the long run in a fresh host, so that earlier workloads do not affect its memory use. */
async function runLong(
  openHost: (folder: string, peers: string[]) => Promise<Host>,
  folder: string,
  long: LongOptions,
): Promise<LongResult> {
  const host = await openHost(folder, ['ferrisdb']);
  try {
    const sizes = { records: long.records, syncs: 0, gets: 0, seeks: 0, cellMsMax: 0 };
    const { error, long: result } = await host.call('ferrisdb', { name: 'long', sizes, long });
    if (!result) throw new Error(`the long run failed: ${error}`);
    return result;
  } finally {
    await host.close();
  }
}

function save(file: string, results: object): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, `${JSON.stringify(results, null, 1)}\n`);
  console.log(`\nWritten: ${file}`);
}
