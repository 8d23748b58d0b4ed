// Detects the faults of an edited function, even if the simulator or a scenario catches them.
//
// 1. The function tracks its own line, because browsers format stack traces differently.
// 2. A fault is an exception that leaves the edited code. Errors that the engine expects, such as
//    an I/O error or a power cut, are faults only if they end the run.
// 3. After a fault, every call of the function throws at once, so that the run ends soon.

import { adviceFor } from '../runner/missing-names.ts';
import { Rounds } from '../runner/rounds.ts';
import type { EditError } from './protocol.ts';

/** Firefox reports a stack overflow as an `InternalError`. */
const UNEXPECTED = /^(?:Assertion|Internal|Range|Reference|Syntax|Type|URI)?Error$/;
const STACK_OVERFLOW = /call stack|too much recursion/;
const ENDLESS_LOOP = 'This loop does not end, so it was stopped.';
/** A loop that is in progress when a run has too many events is to blame, after this many rounds. */
const ROUNDS_SUSPECT = 1_000;

export class Guard {
  /** The number of calls of edited code in progress, excluding generators. */
  depth = 0;
  #rounds = new Rounds();
  #loopLine = 0;
  #roundCount = 0;
  #fault: EditError | undefined;
  /** The latest exception, and the innermost line that it passed. */
  #last: { readonly thrown: unknown; readonly line: number } | undefined;

  reset(): void {
    this.depth = 0;
    this.#rounds = new Rounds();
    this.#fault = undefined;
    this.#last = undefined;
  }

  /** @param levels what the call adds to `depth` */
  enter(levels: number): void {
    if (this.#fault) throw new Error(this.#fault.message);
    if (this.depth === 0) {
      this.#rounds.begin();
      this.#roundCount = 0;
    }
    this.depth += levels;
  }

  round(line: number): void {
    this.#loopLine = line;
    this.#roundCount++;
    this.#rounds.count(line);
  }

  /** Returns `thrown`, which the function throws again. */
  caught(thrown: unknown, line: number, levels: number): unknown {
    if (!this.#last || this.#last.thrown !== thrown) this.#last = { thrown, line };
    if (this.depth > levels) return thrown;
    const isError = thrown instanceof Error;
    const isFlood = isError && thrown.name === 'TooManyEvents' && this.#roundCount > ROUNDS_SUSPECT;
    const loopLine = isFlood ? this.#loopLine : this.#rounds.error?.line;
    if (loopLine !== undefined)
      this.#fault ??= { kind: 'endless loop', message: ENDLESS_LOOP, line: loopLine };
    if (!isError || UNEXPECTED.test(thrown.name))
      this.#fault ??= { ...exceptionOf(thrown), line: this.#last.line };
    return thrown;
  }

  /** The first fault since `reset`. */
  get fault(): EditError | undefined {
    return this.#fault;
  }

  /** Describes the exception that ended a run, with its line if it passed through the edit. */
  blame(message: string): EditError {
    const last = this.#last;
    if (last?.thrown instanceof Error && last.thrown.message === message)
      return { ...exceptionOf(last.thrown), line: last.line };
    return { kind: 'exception', message: `The engine failed outside this function: ${message}` };
  }
}

function exceptionOf(thrown: unknown): EditError {
  const text = thrown instanceof Error ? String(thrown) : `The code threw ${String(thrown)}`;
  const advice = STACK_OVERFLOW.test(text) ? 'The recursion does not end.' : adviceFor(thrown);
  return { kind: 'exception', message: advice ? `${text.replace(/\.$/, '')}. ${advice}` : text };
}
