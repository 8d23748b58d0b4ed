// Parses the command-line options (listed in run.mjs) into suites and sizes.

import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { OURS } from '../src/labs/benchmarks/compare.ts';
import { type Sizes, suiteKey } from '../src/labs/benchmarks/results.ts';
import type { LongOptions } from './long.ts';
import { MAIN_RESULTS } from './summary.ts';
import { PLANS, type Plan, WORKLOADS } from './workloads.ts';

const LATEST = fileURLToPath(new URL('./results/latest.json', import.meta.url));
/** The run that the site shows. */
const RECORDED = fileURLToPath(new URL('./results/recorded.json', import.meta.url));

const PARTS = ['node', 'page', 'worker', 'micro', 'bundle', 'sim'] as const;
type Part = (typeof PARTS)[number];
const SUITES: readonly Part[] = ['node', 'page', 'worker'];

/** Names that `--peers` also accepts for the public API. */
const PUBLIC_API_ALIASES = ['ferrisdb (page)', 'ferrisdb (promises)', 'ferrisdb (async get)'];

/** The median of three rounds does not repeat on a machine whose speed varies. */
const MAIN_ROUNDS = 25;

export const LONG: Record<'browser' | 'node', LongOptions> = {
  browser: { records: 200_000, overwrites: 1_000_000, samples: 50 },
  node: { records: 200_000, overwrites: 5_000_000, samples: 100 },
};

export interface Options {
  readonly parts: readonly Part[];
  readonly plans: readonly Plan[];
  readonly peers: string[] | undefined;
  readonly rounds: number;
  /** Whether to merge the results into the output file instead of replacing it. */
  readonly record: boolean;
  readonly long: boolean;
  /** Number of overwrites in the long run, or undefined for the default. */
  readonly overwrites: number | undefined;
  /** Whether to measure thread CPU time. See clock.ts. */
  readonly cpu: boolean;
  readonly out: string;
}

/** @throws if an option is unknown or invalid */
export function parseOptions(args: string[]): Options {
  const { values } = parseArgs({
    args,
    options: {
      only: { type: 'string' },
      peers: { type: 'string' },
      workloads: { type: 'string' },
      rounds: { type: 'string' },
      records: { type: 'string' },
      quick: { type: 'boolean', default: false },
      cpu: { type: 'boolean', default: false },
      long: { type: 'boolean', default: false },
      overwrites: { type: 'string' },
      record: { type: 'boolean', default: false },
      out: { type: 'string' },
    },
  });
  const { quick, record } = values;
  const wanted = list(values.workloads);
  for (const name of wanted ?? [])
    if (!WORKLOADS.some((each) => each.name === name)) throw new Error(`unknown workload ${name}`);
  const only = list(values.only)?.flatMap(partsNamed);
  const long = values.long || (record && only === undefined);
  const longAlone = values.long && !record && !wanted;
  const parts = only ?? (longAlone || wanted ? SUITES : PARTS);
  const plans = longAlone ? [] : plansFor(parts, wanted, countOf('records', values.records), quick);
  return {
    parts: longAlone ? parts.filter((part) => SUITES.includes(part)) : parts,
    plans: quick || values.rounds ? plans : plans.map(withMainRounds),
    peers: list(values.peers)?.map((peer) => (PUBLIC_API_ALIASES.includes(peer) ? OURS : peer)),
    record,
    rounds: countOf('rounds', values.rounds) ?? (quick ? 1 : 3),
    long,
    overwrites: countOf('overwrites', values.overwrites) ?? (quick ? 200_000 : undefined),
    cpu: values.cpu,
    out: values.out ?? (record ? RECORDED : LATEST),
  };
}

function withMainRounds(plan: Plan): Plan {
  const rows = MAIN_RESULTS.filter(([key]) => key === suiteKey(plan));
  return { ...plan, rounds: Object.fromEntries(rows.map(([, name]) => [name, MAIN_ROUNDS])) };
}

function partsNamed(name: string): Part[] {
  if (name === 'browser') return ['page', 'worker'];
  const part = PARTS.find((each) => each === name);
  if (!part) throw new Error(`unknown part ${name}; choose from browser, ${PARTS.join(', ')}`);
  return [part];
}

function plansFor(
  parts: readonly Part[],
  wanted: string[] | undefined,
  records: number | undefined,
  quick: boolean,
): Plan[] {
  const isSmallest = (plan: Plan) => plan === PLANS.find(({ suite }) => suite === plan.suite);
  // With `--workloads` or `--records`, the smaller suites can run every workload.
  const isCustom = wanted !== undefined || records !== undefined;
  const workloadsOf = (plan: Plan) =>
    (isCustom && isSmallest(plan) ? WORKLOADS : plan.workloads).filter(
      ({ name }) => wanted?.includes(name) ?? true,
    );
  return PLANS.filter((plan) => parts.includes(plan.suite))
    .filter((plan) => isSmallest(plan) || (records === undefined && !quick))
    .map((plan) => ({
      ...plan,
      workloads: workloadsOf(plan),
      sizes: scaled(plan.sizes, records, quick),
    }))
    .filter(({ workloads }) => workloads.length > 0);
}

/**
 * Scales the reads with the record count. `--quick` limits each measurement to a third of a second.
 */
function scaled(sizes: Sizes, records: number | undefined, quick: boolean): Sizes {
  const share = Math.min(1, (records ?? sizes.records) / sizes.records);
  const some = (count: number) => Math.max(1, Math.round(count * share));
  return {
    records: records ?? sizes.records,
    syncs: quick ? 50 : sizes.syncs,
    gets: some(sizes.gets),
    seeks: some(sizes.seeks),
    timeLimitMs: quick ? 300 : sizes.timeLimitMs,
  };
}

const list = (text: string | undefined) => text?.split(',').filter(Boolean);

function countOf(name: string, text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const count = Number(text);
  if (!Number.isInteger(count) || count < 1)
    throw new Error(`--${name} must be a positive integer`);
  return count;
}
