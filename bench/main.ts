// The benchmark's main program: runs the selected parts, and prints and saves each as it finishes.

import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { failuresOf } from '../src/labs/benchmarks/compare.ts';
import { type Suite, suiteKey } from '../src/labs/benchmarks/results.ts';
import { measureBundles } from './bundle.ts';
import { CPU_CLOCK } from './clock.ts';
import { machineFacts, peerVersions } from './facts.ts';
import { type Host, measure, type Step } from './measure.ts';
import { runMicro } from './micro/run.ts';
import { LONG, type Options, parseOptions } from './options.ts';
import {
  printBundles,
  printLong,
  printMicro,
  printSim,
  printSuite,
  printSummary,
} from './report.ts';
import { emptyResults, type Results, withSuite } from './results.ts';
import { runSim } from './sim/run.ts';

/** The peer of the long run, which reports write stalls. */
const STORE = 'ferrisdb (Store)';

interface Session {
  readonly options: Options;
  readonly results: Results;
  /** The failures of this run, as opposed to those in previously recorded results. */
  readonly failures: string[];
  /** A scratch directory. */
  readonly folder: string;
  /** Records when and how `part` was measured, and writes the results file. */
  save(part: string): void;
}

/** Runs the benchmark and returns the exit code, which is 1 if any store failed. */
export async function main(args: string[]): Promise<number> {
  const options = parseOptions(args);
  const { parts, rounds, out } = options;
  if (options.cpu) process.env[CPU_CLOCK] = 'yes'; // the peers' processes inherit it
  const command = ['npm run bench', ...(args.length > 0 ? ['--', ...args] : [])].join(' ');
  const results: Results =
    options.record && existsSync(out) ? JSON.parse(readFileSync(out, 'utf8')) : emptyResults();
  const save = (part: string) => {
    results.runs[part] = { command, rounds, ...machineFacts() };
    writeResults(out, results);
    console.log(`\nSaved ${part} to ${out} after ${Math.round(process.uptime())} s`);
  };
  const folder = mkdtempSync(join(tmpdir(), 'ferrisdb-bench-'));
  const session: Session = { options, results, failures: [], folder, save };
  try {
    if (parts.includes('bundle')) {
      results.bundles = await measureBundles(join(folder, 'bundle'));
      printBundles(results.bundles);
      save('bundle');
    }
    if (parts.includes('micro')) {
      results.micro = runMicro(rounds);
      printMicro(results.micro);
      save('micro');
    }
    for (const suite of ['node', 'page', 'worker'] as const) await runSuites(suite, session);
    if (options.long && parts.includes('worker')) await runLong('browser', session);
    if (options.long && parts.includes('node')) await runLong('node', session);
    if (parts.includes('sim')) {
      results.sim = runSim(rounds);
      printSim(results.sim);
      save('sim');
    }
    printSummary(results);
    for (const failure of session.failures) console.error(`\n${failure}`);
    return session.failures.length > 0 ? 1 : 0;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function openHost(suite: Suite, folder: string, peers: string[] | undefined): Promise<Host> {
  const host = await (suite === 'node' ? import('./node/host.ts') : import('./browser/host.ts'));
  return host.openHost(suite, folder, peers);
}

/** Runs the suites of one environment. */
async function runSuites(suite: Suite, session: Session): Promise<void> {
  const { options, results, failures, folder, save } = session;
  const plans = options.plans.filter((plan) => plan.suite === suite);
  if (plans.length === 0) return;
  const host = await openHost(suite, join(folder, suite), options.peers);
  Object.assign(results.versions, peerVersions(), host.versions);
  try {
    for (const plan of host.peers.length > 0 ? plans : []) {
      const result = await measure(host, plan, options.rounds, showStep());
      results.suites = withSuite(results.suites, result);
      failures.push(...failuresOf(result).map((failure) => `${suiteKey(result)}: ${failure}`));
      printSuite(result);
      save(suiteKey(result));
    }
  } finally {
    await host.close();
  }
}

/** Prints progress: a line for each workload, with a dot for each round. */
function showStep(): (step: Step) => void {
  let shownWorkload = '';
  let shownRound = -1;
  return ({ suite, sizes, workload, round }) => {
    const isNew = workload !== shownWorkload;
    if (isNew) process.stderr.write(`\n${suite} ${sizes.records} ${workload} `);
    if (isNew || round !== shownRound) process.stderr.write('.');
    shownWorkload = workload;
    shownRound = round;
  };
}

/** Runs the long run in a fresh host, so that earlier workloads do not affect its memory use. */
async function runLong(suite: 'browser' | 'node', session: Session): Promise<void> {
  const { options, results, folder, save } = session;
  const long = { ...LONG[suite], overwrites: options.overwrites ?? LONG[suite].overwrites };
  const environment = suite === 'browser' ? 'worker' : suite;
  const host = await openHost(environment, join(folder, `${suite}-long`), [STORE]);
  const sizes = { records: long.records, syncs: 0, gets: 0, seeks: 0, timeLimitMs: 0 };
  const request = { name: 'long', sizes, long };
  const { error, long: result } = await host.call(STORE, request).finally(() => host.close());
  if (!result) {
    session.failures.push(`${suite}: the long run failed: ${error}`);
    return;
  }
  results.long = [...results.long.filter((each) => each.suite !== suite), { suite, result }];
  printLong(suite, result);
  save('long');
}

/** Replaces the file atomically, so that an interrupted run keeps the parts that it finished. */
function writeResults(file: string, results: Results): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(`${file}.tmp`, `${JSON.stringify(results, null, 1)}\n`);
  renameSync(`${file}.tmp`, file);
}
