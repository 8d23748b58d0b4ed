// What a code exercise tests, and what comes of it: plain data and pure functions,
// for the page, the worker and Node alike.
//
// A harness names the function that the reader writes, and lists cases. A case drives
// the engine with that function and says what is wrong with the outcome:
//
//     { title: 'every number below 300', run(encode) { ... return undefined } }
//
// Each case begins with a program that was just started. A case about restarts starts it itself, as
// often as it likes, which costs no more than a call:
//
//     run(_, program) {
//       let store = program.restart()(disk);             // open(disk), in new variables
//       program.call(() => store.put('ada', '5'));       // its loops are counted from here
//       store = program.restart()(disk.restart());
//       return program.call(() => store.get('ada')) === '5' ? undefined : 'ada is gone.';
//     }
//
// A loop without end is ended by an error that names its line, and so the case fails with it.

import type { RecordedRun } from './recorded-run.ts';

/** The reader's function; nothing is known of what it takes and gives. */
// biome-ignore lint/suspicious/noExplicitAny: a reader may write anything
export type Answer = (...given: any[]) => unknown;

/** The program that the reader wrote. */
export interface Program {
  /** Starts it anew: what it kept in variables is gone, as after a power cut. */
  restart(): Answer;
  /**
   * Calls what the answer has returned, such as a method of a store. The rounds of all loops in
   * one call are counted, and too many throw, even where the reader's code catches everything.
   * `restart` and the answer itself do this on their own.
   */
  call<T>(act: () => T): T;
  /** The line of the reader's code that is running now; undefined when none is. */
  line(): number | undefined;
}

export interface Case {
  /** What holds if it passes: "numbers below 128 take one byte". */
  readonly title: string;
  /** An exercise before this one asked for it already. While it passes, it takes no room. */
  readonly isEarlier?: boolean;
  /** Undefined if it passes, else one sentence with the values that show what is wrong. */
  run(answer: Answer, program: Program): Outcome | Promise<Outcome>;
}

type Outcome = string | Failure | undefined;

/** What is wrong, and the run that shows it. */
export interface Failure {
  readonly say: string;
  readonly run: RecordedRun;
  /** Line of the reader's code that threw, counted from 1. */
  readonly line?: number;
}

export interface Harness {
  /** The name under which the reader declares the function. */
  readonly functionName: string;
  readonly cases: readonly Case[];
}

export interface CaseResult {
  readonly title: string;
  readonly isEarlier?: boolean;
  readonly passed: boolean;
  /** What is wrong. */
  readonly say?: string;
  /** The shortest run that was found to show it. */
  readonly run?: RecordedRun;
  /** Line of the reader's code that threw, counted from 1. */
  readonly line?: number;
}

/** What a worker says. */
export type CodeMessage =
  | { readonly kind: 'ready'; readonly functionName: string }
  | { readonly kind: 'begin'; readonly title: string }
  | { readonly kind: 'case'; readonly result: CaseResult }
  | { readonly kind: 'end' }
  /** The code threw before any case, or declares no such function. */
  | { readonly kind: 'broken'; readonly message: string; readonly line?: number };

/** What came of running a reader's code. */
export interface CodeReport {
  /** `stopped`: it took too long. `cancelled`: by the reader. `failed`: the worker could not start. */
  readonly kind: 'ended' | 'broken' | 'stopped' | 'cancelled' | 'failed';
  /** In their order, up to where it ended. */
  readonly cases: readonly CaseResult[];
  /** Of `broken` and `failed`; of `stopped` and `cancelled`, the case that was under way. */
  readonly message?: string;
  readonly line?: number;
  /** Of `stopped`: how long it was given. */
  readonly limitMs?: number;
}

/** What is wrong with the reader's program, in a sentence for the reader. */
export class ProgramError extends Error {
  readonly line: number | undefined;

  constructor(message: string, line?: number) {
    super(message);
    this.line = line;
  }
}

const MESSAGE_CHARACTERS_MAX = 300;

/** What was thrown, in a length that a page can show. */
export function thrownText(thrown: unknown): string {
  if (thrown instanceof ProgramError) return thrown.message;
  if (isEndlessRecursion(thrown)) return 'Functions call one another without end.';
  const text = thrown instanceof Error ? `${thrown.name}: ${thrown.message}` : String(thrown);
  return shortened(text);
}

/** Each browser has its own words for it. */
function isEndlessRecursion(thrown: unknown): boolean {
  return thrown instanceof Error && /call stack size|too much recursion/.test(thrown.message);
}

export function shortened(text: string): string {
  return text.length <= MESSAGE_CHARACTERS_MAX ? text : `${text.slice(0, MESSAGE_CHARACTERS_MAX)}…`;
}
