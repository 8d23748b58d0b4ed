// Cases of the workshop: a sentence that holds of the store, and runs that would show if it didn't.

import type { Case, Failure, Program } from '../../runner/harness.ts';
import type { RunEntry } from '../../runner/recorded-run.ts';
import type { Call, Life, Luck, Run } from './lives.ts';
import { type Fault, play, type Rules } from './play.ts';
import { shortened } from './shorten.ts';

export interface RunsCase extends Case {
  /** The same with fewer power cuts, for steps that ask for something else. */
  readonly runBriefly: Case['run'];
}

/** Fails with the shortest run that could be found, and what happened in it. */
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
  let isSlow = first.isEndless; // to end a loop takes as long as thousands of runs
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

/** What is wrong without its keys and values: a shorter run must fail in the same way. */
function formOf(fault: Fault | undefined): string | undefined {
  return fault?.say.replaceAll(/"(?:[^"\\]|\\.)*"(?:… \([\d,]+ characters\))?/g, 'text');
}

/** The calls, and the program started again after each of them. */
export function restarted(...calls: readonly Call[]): Run {
  const lives: Life[] = calls.map((call) => ({ calls: [call], ending: { do: 'exit' } }));
  return [...lives, { calls: [] }];
}

/** One run without any restart. */
export function straight(...calls: readonly Call[]): Run {
  return [{ calls }];
}

const LUCKS: readonly Luck[] = ['worst', 'best', 'end', 1, 2, 3, 4, 5, 6, 7, 8, 9, 10];
/** For the second life, in which most of what can happen has happened in the first. */
const LUCKS_LATER: readonly Luck[] = ['worst', 'best', 1, 2, 3];

const LUCKS_BRIEF: ReadonlySet<Luck> = new Set(['worst', 'best', 'end', 6]);

/** Some of the runs. Of the numbers, 6 finds most of the usual mistakes. */
export function* briefly(runs: Iterable<Run>): Generator<Run> {
  for (const run of runs)
    if (run.every(({ ending }) => ending?.do !== 'cut' || LUCKS_BRIEF.has(ending.luck))) yield run;
}

/**
 * The calls with the power cut in each change of the disk that they make, and after the last; then
 * `later` calls, and another cut, because a store has to go on after the first. That one comes in
 * each change, too: the power may go while the store recovers.
 */
export function* cutEverywhere(
  program: Program,
  rules: Rules,
  calls: readonly Call[],
  later: readonly Call[] = [],
): Generator<Run> {
  const cut = (atChange: number, luck: Luck) => ({ do: 'cut', atChange, luck }) as const;
  const changes = changesIn(program, rules, [{ calls }]);
  for (let atChange = 1; atChange <= changes + 1; atChange++)
    for (const luck of LUCKS)
      yield [
        { calls, ending: cut(atChange, luck) },
        { calls: later, ending: cut(0, luck) },
        { calls: [] },
      ];
  const whole: Life = { calls, ending: cut(0, 'worst') };
  const changesLater = changesIn(program, rules, [whole, { calls: later }]);
  for (let atChange = 1; atChange <= changesLater; atChange++)
    for (const luck of LUCKS_LATER)
      yield [whole, { calls: later, ending: cut(atChange, luck) }, { calls: [] }];
}

const CHANGES: ReadonlySet<string> = new Set([
  'file.create',
  'file.append',
  'file.sync',
  'file.delete',
  'directory.sync',
]);

/** How often the disk is changed in the last life of this run. */
function changesIn(program: Program, rules: Rules, run: Run): number {
  let changes = 0;
  play(program, run, rules, ({ event }) => {
    if (event.type === 'program.start') changes = 0;
    if (CHANGES.has(event.type)) changes++;
  });
  return changes;
}
