// Calls of the console take effect in the order in which they are typed, awaited or not: Safari
// takes no `await` in pasted lines, and everybody forgets one.
//
//     put  put  put{sync: none}  scan  put       writes that promise the same go together;
//     ────────  ───────────────  ────  ───       anything else waits for all before it

import { FerrisConsole } from './console.ts';

type Calls = Readonly<Record<string, (...given: unknown[]) => Promise<unknown>>>;

const WRITES = ['put', 'delete', 'deleteRange', 'merge', 'batch'];

export class ConsoleCalls {
  readonly #console = new FerrisConsole() as unknown as Calls;
  /** What the writes of this turn promise; undefined: it is the turn of another call. */
  #promise: string | undefined;
  /** Settles when this turn begins. Neither of the two is ever rejected. */
  #turn: Promise<unknown> = Promise.resolve();
  /** Settles when all calls have. */
  #all: Promise<unknown> = this.#turn;

  call(name: string, given: readonly unknown[]): Promise<unknown> {
    const options = given.at(-1) as { sync?: unknown } | null | undefined;
    const promise = WRITES.includes(name) ? `sync ${String(options?.sync)}` : undefined;
    if (promise === undefined || promise !== this.#promise) this.#turn = this.#all;
    this.#promise = promise;
    const answer = this.#turn.then(() => this.#console[name]?.(...given));
    this.#all = Promise.allSettled([this.#all, answer]).then(() => undefined);
    return answer;
  }
}
