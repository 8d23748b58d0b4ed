// Test harness and result types for code exercises, shared by the page, the worker and Node.js.
//
// A harness names the function that the reader must write, and lists test cases. Each case drives
// the engine with that function, and returns a failure message or undefined:
//
//     { title: 'every number below 300', run(encode) { ... return undefined } }
//
// Each case gets a freshly started program. A case can also restart the program at any time, at the
// cost of one function call:
//
//     run(_, program) {
//       let store = program.restart()(disk);             // open(disk), in new variables
//       program.call(() => store.put('ada', '5'));       // its loops are counted from here
//       store = program.restart()(disk.restart());
//       return program.call(() => store.get('ada')) === '5' ? undefined : 'ada is gone.';
//     }
//
// An infinite loop is interrupted by an error that names its line, which fails the case.

import { adviceFor } from './missing-names.ts';
import type { RecordedRun } from './recorded-run.ts';
import type { VirtualTime } from './virtual-time.ts';

/** The reader's function, whose signature is unknown. */
// biome-ignore lint/suspicious/noExplicitAny: a reader may write anything
export type Answer = (...given: any[]) => unknown;

/** The program that the reader wrote. */
export interface Program {
  /**
   * Restarts the program, discarding its variables as a power cut would, and returns the harness's
   * function or the export called `name`.
   */
  restart(name?: string): Answer;
  /**
   * Calls into an object that the answer returned, such as a store. Throws if the call exceeds the
   * loop iteration limit, even if the reader's code catches every error. `restart` and the answer
   * itself apply this limit automatically.
   */
  call<T>(act: () => T): T;
  /** Returns the line of the reader's code that is executing, or undefined if none is. */
  line(): number | undefined;
  /** Returns that line and the lines of its callers in the reader's code, innermost first. */
  stack(): number[];
  /** The program's timers and clocks. */
  readonly time: VirtualTime;
  /** The program's randomness, clock and console. A case can replace them at any time. */
  ambient: Ambient;
  /** Rewinds the default sequence of `Math.random`, as happens before every case. */
  reseed(): void;
  readonly probe: Probe;
}

/** For each variable, a function that returns its value, or throws if it is not initialized. */
export type Scope = Readonly<Record<string, () => unknown>>;

export type StepKind = 'call' | 'return' | 'write';

/** The listeners for the probes in a simulated server's code (probes.ts). */
export interface Probe {
  /** Receives the variables of a new module or closure, or the private fields of `owner`. */
  onscope: ((scope: Scope, owner?: object) => void) | undefined;
  /** Runs when a function begins, before a bare `return`, and after a statement that writes. */
  onstep: ((kind: StepKind) => void) | undefined;
}

export interface Ambient {
  /** Implements `Math.random` and `crypto`. By default, every case gets the same seeded sequence. */
  readonly random?: () => number;
  /** Implements `Date` and `performance.now`. While it is set, `setTimeout` and the like throw. */
  readonly nowMs?: () => number;
  /** Receives the text of each console call. Without it, the output is discarded. */
  readonly log?: ((text: string) => void) | undefined;
}

export interface Case {
  /** The property tested, such as "numbers below 128 take one byte". */
  readonly title: string;
  /** Set if an earlier exercise already required this case. It is collapsed while it passes. */
  readonly isEarlier?: boolean;
  /**
   * Returns undefined on success, or a one-sentence failure message with the relevant values. A
   * long case reports how much of it is done, from 0 to 1.
   */
  run(
    answer: Answer,
    program: Program,
    onprogress?: (fraction: number) => void,
  ): Outcome | Promise<Outcome>;
}

type Outcome = string | Failure | undefined;

/** A failure message, with a run or a replay that reproduces the failure. */
export interface Failure {
  /** Replaces the case's title, if the counterexample comes from another case. */
  readonly title?: string;
  readonly message: string;
  readonly run?: RecordedRun;
  /** Plain data for the exercise's own replay figure. */
  readonly replay?: unknown;
  /** The 1-based line of the reader's code that threw. */
  readonly line?: number;
}

export interface Harness {
  /** The name under which the reader declares the function. */
  readonly functionName: string;
  readonly cases: readonly Case[];
  /** Skips the cases after the first failure. Set it if one mistake would fail most of them. */
  readonly stopsAtFailure?: boolean;
  /** Measures a program that has passed every case. It can't change the verdict, even by throwing. */
  readonly compare?: (program: Program) => Comparison;
}

/** The costs of the reader's program and of the solution, formatted with their units. */
export interface Comparison {
  readonly rows: readonly {
    readonly label: string;
    readonly yours: string;
    readonly solution: string;
  }[];
  /** Paragraphs that explain how the costs were measured. */
  readonly method: readonly string[];
}

export interface CaseResult {
  readonly title: string;
  readonly isEarlier?: boolean;
  readonly passed: boolean;
  /** The failure message. */
  readonly message?: string;
  /** The shortest run found that reproduces the failure. */
  readonly run?: RecordedRun;
  /** Plain data for the exercise's own replay figure. */
  readonly replay?: unknown;
  /** The 1-based line of the reader's code that threw. */
  readonly line?: number;
  /** The first lines of console output. Omitted if there is a run or a replay to show them in. */
  readonly output?: readonly string[];
}

/** A message from the worker to the page. */
export type CodeMessage =
  | { readonly kind: 'begin'; readonly title: string }
  /** The completed fraction of the whole run, from 0 to 1. */
  | { readonly kind: 'progress'; readonly fraction: number }
  | { readonly kind: 'case'; readonly result: CaseResult }
  | { readonly kind: 'end'; readonly skippedCount?: number; readonly comparison?: Comparison }
  /** The code threw before the first case, or does not declare the required function. */
  | { readonly kind: 'broken'; readonly message: string; readonly line?: number };

/** The result of running the reader's code. */
export interface CodeReport {
  /**
   * `stopped`: timed out. `cancelled`: stopped by the reader. `failed`: the worker did not start.
   */
  readonly kind: 'ended' | 'broken' | 'stopped' | 'cancelled' | 'failed';
  /** Results of the completed cases, in order. */
  readonly cases: readonly CaseResult[];
  /** The error for `broken` and `failed`, or the interrupted case for `stopped` and `cancelled`. */
  readonly message?: string;
  readonly line?: number;
  /** The number of cases that were not run because an earlier one failed, for `ended`. */
  readonly skippedCount?: number;
  /** The measured costs, if every case has passed. */
  readonly comparison?: Comparison;
  /** The time limit, for `stopped`. */
  readonly limitMs?: number;
}

/** An error in the reader's program, with a message suitable for display. */
export class ProgramError extends Error {
  readonly line: number | undefined;

  constructor(message: string, line?: number) {
    super(message);
    this.line = line;
  }
}

const MESSAGE_CHARACTERS_MAX = 300;

/** Formats a thrown value, truncated for display. */
export function thrownText(thrown: unknown): string {
  if (thrown instanceof ProgramError) return thrown.message;
  if (isEndlessRecursion(thrown)) return 'The call stack overflowed. Check for infinite recursion.';
  const text = thrown instanceof Error ? `${thrown.name}: ${thrown.message}` : String(thrown);
  const advice = adviceFor(thrown);
  return shortened(advice ? `${text}. ${advice}` : text);
}

/** Detects a stack overflow, whose message differs between browsers. */
function isEndlessRecursion(thrown: unknown): boolean {
  return thrown instanceof Error && /call stack size|too much recursion/.test(thrown.message);
}

export function shortened(text: string): string {
  return text.length <= MESSAGE_CHARACTERS_MAX ? text : `${text.slice(0, MESSAGE_CHARACTERS_MAX)}…`;
}
