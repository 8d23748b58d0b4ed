// Builders for workshop test cases, each a property of the store plus runs that could violate it.

import type { Case, Failure, Program } from '../../tools/runner/harness.ts';
import { executeRun, type Fault, type Rules, type RunOptions } from './execute-run.ts';
import type { Call, Lifetime, Run, SurvivalPolicy } from './lives.ts';
import { Recorder } from './recorder.ts';
import { ARGUMENTS, OPERATIONS, type Pass, shortened } from './shorten.ts';

export interface RunsCase extends Case {
  /** A variant with fewer faults, for later steps. */
  readonly runBriefly: Case['run'];
}

/**
 * Builds a case from chosen runs. On failure, it reports the shortest run found that fails in the
 * same way, and keeps its keys and values.
 */
export function holds(
  title: string,
  rules: Rules,
  runs: (program: Program) => Iterable<Run>,
): RunsCase {
  const judge = (program: Program, all: Iterable<Run>): Failure | undefined => {
    const first = firstFault(program, rules, all, { explored: new Set() });
    return first && failureOf(program, rules, first, OPERATIONS);
  };
  return {
    title,
    run: (_, program) => judge(program, runs(program)),
    runBriefly: (_, program) => judge(program, briefly(runs(program))),
  };
}

/** Builds a case from random runs. On failure, it also simplifies the keys and values. */
export function holdsAtRandom(title: string, rules: Rules, runs: () => Iterable<Run>): Case {
  const judge = (program: Program): Failure | undefined => {
    const first = firstFault(program, rules, runs());
    return first && failureOf(program, rules, first, [...OPERATIONS, ...ARGUMENTS], () => true);
  };
  return { title, run: (_, program) => judge(program) };
}

/** A dimension in which runs grow, such as the number of tables. */
export type Size = readonly [unit: string, countMax: number, runs: (count: number) => Run[]];

/** Builds a case from runs of the largest sizes. On failure, it finds the size where they break. */
export function holdsAtSize(title: string, rules: Rules, sizes: readonly Size[]): Case {
  const judge = (program: Program): Failure | undefined => {
    for (const [unit, countMax, runs] of sizes) {
      let first = firstFault(program, rules, runs(countMax));
      if (!first) continue;
      let [passes, fails] = [0, countMax];
      while (passes + 1 < fails) {
        const count = Math.min(2 * passes + 1, (passes + fails) >> 1); // small runs are faster
        const smaller = firstFault(program, rules, runs(count));
        if (smaller) [first, fails] = [smaller, count];
        else passes = count;
      }
      if (fails <= 20) return failureOf(program, rules, first, OPERATIONS);
      // A long run needs most of its calls, so its size explains more than shortening would.
      const failure = failureOf(program, rules, first, []);
      const limit = `The test fails with ${fails.toLocaleString('en-US')} ${unit}`;
      return { ...failure, message: `${failure.message} ${limit}, but passes with one fewer.` };
    }
    return undefined;
  };
  return { title, run: (_, program) => judge(program) };
}

type FailedRun = { readonly run: Run; readonly fault: Fault };

function firstFault(
  program: Program,
  rules: Rules,
  runs: Iterable<Run>,
  options?: RunOptions,
): FailedRun | undefined {
  for (const run of runs) {
    const fault = executeRun(program, run, rules, options);
    if (fault) return { run, fault };
  }
  return undefined;
}

/** Shrinks a failing run to one whose fault satisfies `accepts`, and records it. */
function failureOf(
  program: Program,
  rules: Rules,
  first: FailedRun,
  passes: readonly Pass[],
  accepts = (fault: Fault): boolean => formOf(fault) === formOf(first.fault),
): Failure {
  let isSlow = first.fault.isEndless; // interrupting a loop costs as much as thousands of runs
  const shortest = shortened(first.run, passes, (shorter) => {
    if (isSlow) return false;
    const fault = executeRun(program, shorter, rules);
    isSlow = fault?.isEndless;
    return fault !== undefined && accepts(fault);
  });
  const recorder = new Recorder(program);
  const { message, line } =
    recorder.capture(() => executeRun(program, shortest, rules, { recorder })) ?? first.fault;
  return { message, run: recorder.entries, ...(line !== undefined && { line }) };
}

/** Removes keys and values from a failure message, so that failures of two runs can be compared. */
function formOf({ message }: Fault): string {
  return message.replaceAll(/"(?:[^"\\]|\\.)*"(?:… \([\d,]+ characters\))?/g, 'text');
}

/** Returns a run that restarts the program after each call. */
export function restarted(...calls: readonly Call[]): Run {
  const lives: Lifetime[] = calls.map((call) => ({ calls: [call], ending: { do: 'exit' } }));
  return [...lives, { calls: [] }];
}

/** Returns a run with no restarts. */
export function straight(...calls: readonly Call[]): Run {
  return [{ calls }];
}

const POLICIES: readonly SurvivalPolicy[] = ['worst', 'best', 'end', 1, 2, 3, 4, 5, 6];
/** Fewer crash outcomes for the second power cut, because the first already covers most cases. */
const POLICIES_LATER: readonly SurvivalPolicy[] = ['worst', 'best', 1, 2, 3];

const POLICIES_BRIEF: ReadonlySet<SurvivalPolicy> = new Set(['worst', 'best', 'end', 1]);

/** Samples the runs: it keeps the fixed crash outcomes, and one of the random ones. */
export function* briefly(runs: Iterable<Run>): Generator<Run> {
  for (const run of runs)
    if (run.every(({ ending }) => ending?.do !== 'cut' || POLICIES_BRIEF.has(ending.luck)))
      yield run;
}

/**
 * Yields runs that cut the power at each disk operation of the calls, and after the last one. Each
 * run continues with the `later` calls and a second cut. That cut is also tried at each disk
 * operation, because the power may fail during recovery.
 */
export function* cutEverywhere(
  program: Program,
  rules: Rules,
  calls: readonly Call[],
  later: readonly Call[] = [],
): Generator<Run> {
  const cut = (atChange: number, luck: SurvivalPolicy) => ({ do: 'cut', atChange, luck }) as const;
  for (const [prefix, atChange] of cutPoints(program, rules, [], calls))
    for (const luck of POLICIES)
      yield [
        { calls: prefix, ending: cut(atChange, luck) },
        { calls: later, ending: cut(0, 'worst') },
        { calls: [] },
      ];
  const whole: Lifetime = { calls, ending: cut(0, 'worst') };
  for (const [prefix, atChange] of cutPoints(program, rules, [whole], later))
    for (const luck of POLICIES_LATER)
      yield [whole, { calls: prefix, ending: cut(atChange, luck) }, { calls: [] }];
}

/** Returns runs that cut the power at a few points of the last call. Use it for a long run. */
export function cutInLast(calls: readonly Call[]): Run[] {
  return [0, 2, 3, 5, 8, 13].map((atChange, at) => [
    { calls, ending: { do: 'cut', atChange, luck: POLICIES[at] as SurvivalPolicy } },
    { calls: [] },
  ]);
}

/**
 * Lists the points at which the power can fail in a life that follows `earlier`: the calls up to
 * the interrupted one, and a disk operation of that call.
 */
function cutPoints(
  program: Program,
  rules: Rules,
  earlier: Run,
  calls: readonly Call[],
): (readonly [prefix: readonly Call[], atChange: number])[] {
  const counts: number[] = [];
  executeRun(program, [...earlier, { calls }], rules, { onchanges: (count) => counts.push(count) });
  const skipped = earlier.reduce((sum, life) => sum + 1 + life.calls.length, 0);
  const during = counts
    .slice(skipped)
    .flatMap((count, length) =>
      Array.from({ length: count }, (_, at) => [calls.slice(0, length), at + 1] as const),
    );
  return [...during, [calls, 0]];
}
