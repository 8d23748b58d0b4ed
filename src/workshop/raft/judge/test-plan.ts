// A test plan is a family of runs, one for each seed. A run has two parts:
//
//     faults    any moves that the step allows; only safety is required
//     ending    a healthy network, on which the program must also make progress
//
// The ending depends only on the seed and on the moves before it. A progress failure therefore
// shrinks by removing moves from the faults and running the ending again.

import { Random } from '../../../kit/engine.ts';
import type { Program } from '../../../tools/runner/harness.ts';
import { HEALTHY } from '../sim/links.ts';
import type { ClusterOptions, Run } from '../sim/moves.ts';
import type { Director } from './director.ts';
import type { Violation } from './replay.ts';
import { type Listener, type Rules, TestRun } from './test-run.ts';

export const ALL_SIZES = [3, 5, 4, 7, 6];

export interface TestPlan {
  /** The cluster sizes, which the seeds take in turn. */
  readonly sizes: readonly number[];
  /** Lifts the step's limit on leaders, in a plan in which no entries can conflict. */
  readonly allowsAnyLeaders?: boolean;
  options?(seed: number): Partial<ClusterOptions>;
  faults?(run: TestRun): void;
  ending(run: TestRun): void;
  /** Without its ending, a run checks only safety, which takes a fraction of the time. */
  skipsEnding?(run: TestRun): boolean;
  /** Returns a listener that checks an additional property throughout the run. */
  monitor?(run: TestRun): Listener;
  /** Returns the same plan with a crash at one of its crash points, counting from 1. */
  fork?(crashPoint: number): TestPlan;
}

/** A plan whose faults are a script, which can also be run with variations. */
export interface Directed extends TestPlan {
  readonly hasClients: boolean;
  direct(director: Director): void;
}

/** The rules and cluster options under which a step runs a plan. */
export interface Setting extends Rules {
  readonly options?: Partial<ClusterOptions>;
}

export interface Outcome {
  readonly plan: TestPlan;
  readonly rules: Rules;
  readonly run: Run;
  /** The part of the run before the ending. */
  readonly faults: Run;
  /** The number of crash points in that part. */
  readonly crashPoints: number;
  readonly violation: Violation | undefined;
}

/** Slow enough that retries can't fill the log faster than a simple leader replicates it. */
const ENDING_CLIENT_TIMEOUT_MS = 500;

export function runPlan(program: Program, plan: TestPlan, setting: Setting, seed: number): Outcome {
  const servers = plan.sizes[seed % plan.sizes.length] as number;
  const options = { seed, servers, ...setting.options, ...plan.options?.(seed) };
  const rules = plan.allowsAnyLeaders
    ? { ...setting, leadersMax: Number.POSITIVE_INFINITY }
    : setting;
  return runWith(new TestRun(program, options, rules), plan, (run) => {
    if (plan.faults === undefined) return;
    run.scheduler.startAll();
    plan.faults(run);
  });
}

/** Runs the ending of an outcome's plan after other faults. */
export function rerunEnding(program: Program, { plan, rules }: Outcome, faults: Run): Outcome {
  return runWith(new TestRun(program, faults.options, rules), plan, (run) => {
    run.scheduler.suspend();
    for (const move of faults.moves) run.scheduler.apply(move);
  });
}

function runWith(run: TestRun, plan: TestPlan, runFaults: (run: TestRun) => void): Outcome {
  const { scheduler, moves, rules } = run;
  const { options } = scheduler.cluster;
  const monitors = plan.monitor ? [plan.monitor(run)] : [];
  run.listeners = [...monitors];
  runFaults(run);
  const faults = { options, moves: [...moves] };
  const { crashPoints } = run;
  if (!plan.skipsEnding?.(run)) {
    run.listeners = monitors;
    endFaults(run);
    plan.ending(run);
  }
  return {
    plan,
    rules,
    run: { options, moves },
    faults,
    crashPoints,
    violation: run.verdict(),
  };
}

function endFaults(run: TestRun): void {
  const { scheduler, moves } = run;
  run.random = new Random(scheduler.cluster.options.seed).fork('ending');
  scheduler.suspend();
  scheduler.cluster.nowMs = moves.at(-1)?.atMs ?? 0;
  scheduler.intercept = undefined;
  scheduler.links.heal();
  // A constant latency keeps servers in lockstep unless their timeouts are random.
  scheduler.links.conditions = run.random.chance(1, 4) ? { ...HEALTHY, latencyMsMax: 1 } : HEALTHY;
  scheduler.clients.timeoutMs = ENDING_CLIENT_TIMEOUT_MS;
  scheduler.resume();
  for (const node of run.ids) if (!run.started.has(node)) scheduler.apply({ do: 'start', node });
}
