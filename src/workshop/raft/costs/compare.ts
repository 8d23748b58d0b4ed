// Compares the costs of a program that has passed a step with those of the step's solution.

import type { Answer, Comparison, Harness, Program } from '../../../tools/runner/harness.ts';
import { HEALTHY } from '../sim/links.ts';
import { type Costs, costsOf, type Plan, WRITES } from './trial.ts';

const RUNS = 20;
/** Earlier steps have a single server. */
const FIRST_STEP = 4;

/** The solutions are bundled as modules, because the judge's worker has no compiler. */
const STARTS = import.meta.glob<Answer>('../solutions/[0-9]*.ts', { import: 'start', eager: true });

interface Measure {
  readonly cost: keyof Costs;
  readonly label: string;
  readonly show: (mean: number) => string;
}

const msText = (ms: number): string => `${Math.round(ms)} ms`;

const WRITE_MEASURES: readonly Measure[] = [
  { cost: 'messagesPerWrite', label: 'Messages per write', show: (mean) => mean.toFixed(1) },
  { cost: 'latencyMs', label: 'Write latency', show: msText },
];
const FAILOVER: Measure = { cost: 'failoverMs', label: 'Failover time', show: msText };

const RECOVERIES = {
  election: 'another server wins an election',
  write: 'a write that begins at that moment is acknowledged, including the client’s retries',
} as const;

export function withCosts(harness: Harness, step: number): Harness {
  return step < FIRST_STEP ? harness : { ...harness, compare: (yours) => compare(yours, step) };
}

function compare(yours: Program, step: number): Comparison {
  const plan = planOf(step);
  const start = STARTS[Object.keys(STARTS).sort()[step] as string] as Answer;
  // The solutions have no module variables, so a restart needs no fresh copy.
  const solution: Program = { ...yours, restart: () => start };
  const [yourRuns, solutionRuns] = [runsOf(yours, plan), runsOf(solution, plan)];
  const measures = [
    ...(plan.hasWrites ? WRITE_MEASURES : []),
    ...(plan.recovery ? [FAILOVER] : []),
  ];
  const rows = measures.map((measure) => ({
    label: measure.label,
    yours: meanText(yourRuns, measure),
    solution: meanText(solutionRuns, measure),
  }));
  return { rows, method: methodOf(plan) };
}

/** Step 6 has no clients, and a second leader can't serve clients before step 8. */
function planOf(step: number): Plan {
  return {
    servers: step === 4 ? 2 : 3,
    hasWrites: step !== 6,
    recovery: step >= 8 ? 'write' : step >= 6 ? 'election' : undefined,
  };
}

function runsOf(program: Program, plan: Plan): Costs[] {
  return Array.from({ length: RUNS }, (_, seed) => costsOf(program, plan, seed));
}

function meanText(runs: readonly Costs[], { cost, show }: Measure): string {
  const mean = runs.reduce((sum, run) => sum + run[cost], 0) / runs.length;
  return Number.isNaN(mean) ? 'unfinished' : show(mean);
}

function methodOf({ servers, hasWrites, recovery }: Plan): string[] {
  return [
    `Each number is the mean of ${RUNS} simulated runs with ${servers} servers and a message latency of 1 to ${HEALTHY.latencyMsMax} ms. Lower is better, but costs don’t affect the verdict.`,
    hasWrites &&
      `One client makes ${WRITES} consecutive writes. Every message between servers during that time counts, including responses and heartbeats.`,
    recovery && `A failover lasts from the leader’s crash until ${RECOVERIES[recovery]}.`,
  ].filter((text) => typeof text === 'string');
}
