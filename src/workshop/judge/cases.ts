// Builders for workshop test cases, each a property of the store plus runs that could violate it.

import type { Case, Failure, Program } from '../../runner/harness.ts';
import type { RunEntry } from '../../runner/recorded-run.ts';
import type { Call, Lifetime, Run, SurvivalPolicy } from './lives.ts';
import { type Fault, play, type Rules } from './play.ts';
import { shortened } from './shorten.ts';

export interface RunsCase extends Case {
  /** A variant with fewer power cuts, for later steps. */
  readonly runBriefly: Case['run'];
}

/** Builds a case. On failure, it reports the shortest failing run found, with its events. */
export function holds(
  title: string,
  rules: Rules,
  runs: (program: Program) => Iterable<Run>,
): RunsCase {
  const judge = (program: Program, all: Iterable<Run>): Failure | undefined => {
    for (const one of all) {
      const fault = play(program, one, rules);
      if (fault) return failureOf(program, one, rules, fault);
    }
    return undefined;
  };
  return {
    title,
    run: (_, program) => judge(program, runs(program)),
    runBriefly: (_, program) => judge(program, briefly(runs(program))),
  };
}

function failureOf(program: Program, run: Run, rules: Rules, first: Fault): Failure {
  const form = formOf(first);
  let isSlow = first.isEndless; // interrupting a loop costs as much as thousands of runs
  const shortest = shortened(run, (shorter) => {
    if (isSlow) return false;
    const fault = play(program, shorter, rules);
    isSlow = fault?.isEndless;
    return formOf(fault) === form;
  });
  const entries: RunEntry[] = [];
  const fault = play(program, shortest, rules, (entry) => entries.push(entry));
  return { say: '', ...fault, run: entries };
}

/**
 * Removes keys and values from a failure message, to check that a shorter run fails the same way.
 */
function formOf(fault: Fault | undefined): string | undefined {
  return fault?.say.replaceAll(/"(?:[^"\\]|\\.)*"(?:… \([\d,]+ characters\))?/g, 'text');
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

const POLICIES: readonly SurvivalPolicy[] = ['worst', 'best', 'end', 1, 2, 3, 4, 5, 6, 7, 8, 9, 10];
/** Fewer crash outcomes for the second power cut, because the first already covers most cases. */
const POLICIES_LATER: readonly SurvivalPolicy[] = ['worst', 'best', 1, 2, 3];

const POLICIES_BRIEF: ReadonlySet<SurvivalPolicy> = new Set(['worst', 'best', 'end', 6]);

/** Samples the runs. Among the numeric seeds, 6 catches most of the common mistakes. */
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
  const changes = changesIn(program, rules, [{ calls }]);
  for (let atChange = 1; atChange <= changes + 1; atChange++)
    for (const luck of POLICIES)
      yield [
        { calls, ending: cut(atChange, luck) },
        { calls: later, ending: cut(0, luck) },
        { calls: [] },
      ];
  const whole: Lifetime = { calls, ending: cut(0, 'worst') };
  const changesLater = changesIn(program, rules, [whole, { calls: later }]);
  for (let atChange = 1; atChange <= changesLater; atChange++)
    for (const luck of POLICIES_LATER)
      yield [whole, { calls: later, ending: cut(atChange, luck) }, { calls: [] }];
}

const CHANGES: ReadonlySet<string> = new Set([
  'file.create',
  'file.append',
  'file.sync',
  'file.delete',
  'directory.sync',
]);

/** Counts the disk operations after the run's last restart. */
function changesIn(program: Program, rules: Rules, run: Run): number {
  let changes = 0;
  play(program, run, rules, ({ event }) => {
    if (event.type === 'program.start') changes = 0;
    if (CHANGES.has(event.type)) changes++;
  });
  return changes;
}
