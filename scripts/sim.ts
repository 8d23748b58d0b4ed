// npm run sim -- --scenario NAME --seeds N --from S
//
//   --scenario NAME   a name from engine/sim/swarms.ts, or `all`; default all
//   --seeds N         seeds per scenario; default 100
//   --from S          the first seed, or `date` to derive it from today's date; default 1
//   --minutes M       start no new seeds after M minutes, divided among the scenarios
//   --threads T       default: one per core
//   --first           stop at the first failure
//   --shrink          shrink the first failures and print their traces
//   --messages        when shrinking, also try dropping messages
//   --replay FILE     replay and print a run that --shrink has stored
//   --page URL        the page that links should open; default: derived from the site's address
//   --history FILE    write the client history of one scenario's first seed as JSON Lines, with the
//                     fields of `Operation` in engine/check/history.ts
//   --json            print one line of JSON per failure, and a final summary
//
// Exits with code 0 if all runs passed, 1 if any failed, and 2 for invalid arguments.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { performance } from 'node:perf_hooks';
import { TICKS_PER_MS } from '../engine/env/program.ts';
import { isFailure } from '../engine/sim/run-swarm.ts';
import { SWARM_NAMES, swarmRun } from '../engine/sim/swarms.ts';
import { parseArguments, positiveInteger, usageError } from './arguments.mjs';
import { failureText, sweep } from './sim/pool.ts';
import type { SeedReport } from './sim/report.ts';
import { clientHistory, linkOf, type StoredRun, shrinkSwarm, store, tell } from './sim/story.ts';

/** The number of failures to shrink and print. Further ones usually have the same cause. */
const STORIES_MAX = 3;
const STORY_LINES = 60;

const OPTIONS = {
  scenario: { type: 'string', default: 'all' },
  seeds: { type: 'string', default: '100' },
  from: { type: 'string', default: '1' },
  minutes: { type: 'string', default: 'Infinity' },
  threads: { type: 'string' },
  first: { type: 'boolean', default: false },
  shrink: { type: 'boolean', default: false },
  messages: { type: 'boolean', default: false },
  replay: { type: 'string' },
  page: { type: 'string' },
  history: { type: 'string' },
  json: { type: 'boolean', default: false },
} as const;

function count(name: string, text: string): number {
  const value = Number(text);
  if (!(value >= 0)) usageError(`--${name} must be a non-negative number, not "${text}"`);
  return value;
}

/** With `date`, each day gets its own million seeds. */
function firstSeed(text: string): number {
  if (text !== 'date') return count('from', text);
  return Math.floor(Date.now() / 86_400_000) * 1_000_000;
}

function scenariosOf(name: string): string[] {
  if (name === 'all') return [...SWARM_NAMES];
  if (SWARM_NAMES.includes(name)) return [name];
  return usageError(`Unknown scenario ${name}; choose from ${SWARM_NAMES.join(', ')}, all`);
}

function readRun(path: string): StoredRun {
  try {
    const stored = JSON.parse(readFileSync(path, 'utf8')) as StoredRun;
    swarmRun(stored.scenario, stored.seed); // throws if the scenario is unknown
    return stored;
  } catch (error) {
    return usageError(`Cannot replay ${path}: ${(error as Error).message}`);
  }
}

const options = parseArguments({ options: OPTIONS }).values;
if (options.replay !== undefined)
  process.exit(isFailure(tell(readRun(options.replay), STORY_LINES)) ? 1 : 0);
const say = (line: string) => (options.json ? undefined : console.log(line));
const scenarios = scenariosOf(options.scenario);
const seeds = count('seeds', options.seeds);
const from = firstSeed(options.from);
const minutes = count('minutes', options.minutes);
if (options.history !== undefined) {
  if (scenarios.length > 1) usageError('--history needs one --scenario');
  mkdirSync(dirname(options.history), { recursive: true });
  writeFileSync(options.history, clientHistory(scenarios[0] as string, from));
  say(`the client history of ${scenarios[0]}, seed ${from}, is in ${options.history}`);
  process.exit(0);
}
const failures: SeedReport[] = [];
const totals = { seeds: 0, events: 0, unknown: 0, ms: 0, virtualMs: 0 };

async function run(scenario: string): Promise<void> {
  const startedMs = performance.now();
  const deadlineMs = Date.now() + (minutes * 60_000) / scenarios.length;
  let nextMs = startedMs + 5_000;
  let done = 0;
  const onReport = (report: SeedReport) => {
    done++;
    if (report.failed) tellFailure(report);
    if (report.failed && options.first) return true;
    if (performance.now() < nextMs) return undefined;
    nextMs += 5_000;
    say(`  ${scenario}: ${done} of ${seeds} seeds`);
    return undefined;
  };
  const threads =
    options.threads === undefined ? {} : { threads: positiveInteger('threads', options.threads) };
  const reports = await sweep({ scenario, from, seeds, deadlineMs, onReport, ...threads });
  summarize(scenario, reports, performance.now() - startedMs);
}

function tellFailure(report: SeedReport): void {
  failures.push(report);
  console.log(options.json ? JSON.stringify(report) : failureText(report));
}

function summarize(scenario: string, reports: readonly SeedReport[], ms: number): void {
  const sum = (of: (report: SeedReport) => number) =>
    reports.reduce((total, r) => total + of(r), 0);
  const events = sum((report) => report.events);
  const virtualMs = sum((report) => report.ticks) / TICKS_PER_MS;
  const unknown = reports.filter(({ kind }) => kind === 'unknown').length;
  const failed = reports.filter((report) => report.failed).length;
  totals.seeds += reports.length;
  totals.events += events;
  totals.unknown += unknown;
  totals.ms += ms;
  totals.virtualMs += virtualMs;
  const rate = `${Math.round((events / ms) * 1000)} events/s, ${Math.round(virtualMs / ms)} times real time`;
  say(
    `${scenario}: ${reports.length} seeds from ${from}, ${failed} failed, ${unknown} unknown; ${(ms / 1000).toFixed(1)} s, ${rate}`,
  );
}

function shrinkFirst(): void {
  mkdirSync('.reports', { recursive: true });
  for (const { scenario, seed } of failures.slice(0, STORIES_MAX)) {
    const { run, runs } = shrinkSwarm(swarmRun(scenario, seed), options.messages);
    const stored: StoredRun = { scenario, seed, run };
    const path = `.reports/sim-${scenario}-${seed}.json`;
    store(stored, path);
    console.log(`\n${scenario}, seed ${seed}, after ${runs} runs of shrinking:`);
    tell(stored, STORY_LINES);
    console.log(`npm run sim -- --replay ${path}`);
    console.log(linkOf(stored, options.page));
  }
}

for (const scenario of scenarios) await run(scenario);
if (options.shrink) shrinkFirst();
if (options.json) console.log(JSON.stringify({ ...totals, failed: failures.length }));
else console.log(`${totals.seeds} seeds, ${failures.length} failed, ${totals.unknown} unknown`);
process.exitCode = failures.length > 0 ? 1 : 0;
