// Loads the text of program-text.ts and starts it: in a worker from a blob, in Node from a data
// address. It is loaded once. Each start is a call, so it has variables of its own.

import { type Answer, type Program, ProgramError } from './harness.ts';

/** What Node calls the reader's code in a stack trace; a browser has the address of a blob. */
export const SOURCE_NAME = 'your-code.js';

/** The first place in the reader's code, in the stack traces of every browser and of Node. */
const PLACE = new RegExp(`(?:blob:\\S*?|${SOURCE_NAME}):(\\d+):\\d+`);

/** More than a sensible answer takes in one call, and few enough to be counted in a moment. */
const ROUNDS_MAX = 5_000_000;
/** Once a loop had to be ended, the program is wrong already, and the next one is ended sooner. */
const ROUNDS_MAX_LATER = 500_000;
/** A loop that does much in each round, such as reading a file, is ended by the clock. */
const CALL_MS_MAX = 5_000;
/** So often the clock is looked at. */
const ROUNDS_TIMED = 50_000;
/** Of so many more rounds it is seen which loop goes on: those inside it begin again and again. */
const ROUNDS_WATCHED = 200_000;

/** How deep in the engine an error may begin, and still say which line of the reader led to it. */
const FRAMES_MAX = 50;

type CountRound = (line: number) => void;

interface ProgramModule {
  /** Starts the program, and gives what may be the reader's function. */
  readonly default: (countRound: CountRound) => () => readonly unknown[];
}

/** Rejects if this browser can't parse it. */
export async function loadProgram(address: string, functionName: string): Promise<Program> {
  const { default: load } = (await import(/* @vite-ignore */ address)) as ProgramModule;
  const rounds = new Rounds();
  const start = load(rounds.count);

  function call<T>(act: () => T): T {
    rounds.begin();
    let result: T;
    try {
      result = act();
    } catch (thrown) {
      throw rounds.error ?? thrown;
    }
    if (rounds.error) throw rounds.error; // the reader's code has caught it
    return result;
  }

  function restart(): Answer {
    const found = call(start).find((value) => typeof value === 'function') as Answer | undefined;
    if (found === undefined)
      throw new ProgramError(`Your code declares no function ${functionName}.`);
    return (...given) => call(() => (isClass(found) ? new found(...given) : found(...given)));
  }

  return { restart, call, line: () => lineOf(deepError()) };
}

/** The innermost line of the reader's code in what was thrown, counted from 1. */
export function lineOf(thrown: unknown): number | undefined {
  if (thrown instanceof ProgramError) return thrown.line;
  const line = thrown instanceof Error ? PLACE.exec(thrown.stack ?? '')?.[1] : undefined;
  return line === undefined ? undefined : Number(line);
}

/** Other browsers than Chromium keep more frames by themselves. */
export function keepDeepStacks(): void {
  Error.stackTraceLimit = FRAMES_MAX;
}

function deepError(): Error {
  const { stackTraceLimit } = Error;
  keepDeepStacks();
  const error = new Error('where the program is');
  Error.stackTraceLimit = stackTraceLimit;
  return error;
}

function isClass(value: Answer): value is Answer & (new (...given: unknown[]) => unknown) {
  return /^class\b/.test(Function.prototype.toString.call(value));
}

/** Rounds of all loops in one call. */
class Rounds {
  #count = 0;
  #roundsMax = ROUNDS_MAX;
  /** Of this call: fewer, if they take long. */
  #countMax = ROUNDS_MAX;
  /** Up to here there is nothing to do but count. */
  #nextLook = ROUNDS_TIMED;
  #firstLookMs = 0;
  #watched = new Map<number, number>();
  error: ProgramError | undefined;

  begin(): void {
    if (this.#watched.size > 0) this.#watched = new Map();
    if (this.error) this.#roundsMax = ROUNDS_MAX_LATER;
    this.#countMax = this.#roundsMax;
    this.#count = 0;
    this.#nextLook = ROUNDS_TIMED;
    this.error = undefined;
  }

  readonly count: CountRound = (line) => {
    if (++this.#count > this.#nextLook) this.#look(line);
  };

  #look(line: number): void {
    if (this.#count > this.#countMax) {
      this.#watch(line);
      return;
    }
    const nowMs = performance.now();
    if (this.#nextLook === ROUNDS_TIMED) this.#firstLookMs = nowMs;
    if (nowMs - this.#firstLookMs > CALL_MS_MAX) this.#countMax = this.#nextLook;
    else this.#nextLook = Math.min(this.#nextLook + ROUNDS_TIMED, this.#countMax);
  }

  /** Throws at last, and from then on at every round, so that no `catch` keeps a loop alive. */
  #watch(line: number): void {
    this.#watched.set(line, (this.#watched.get(line) ?? 0) + 1);
    if (this.#count <= this.#countMax + ROUNDS_WATCHED) return;
    this.error ??= endlessLoop(this.#watched, this.#countMax);
    throw this.error;
  }
}

/** Of loops inside one another, the outer one has the fewest rounds. */
function endlessLoop(watched: ReadonlyMap<number, number>, countMax: number): ProgramError {
  const [line] = [...watched].reduce((least, one) => (one[1] < least[1] ? one : least));
  const rounds = countMax.toLocaleString('en-US');
  return new ProgramError(`The loop on line ${line} has not ended after ${rounds} rounds.`, line);
}
