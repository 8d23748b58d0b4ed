// A queue that runs console calls in the order in which they were typed, even without `await`.
// Safari does not accept `await` in pasted lines, and it is easy to forget.
//
//     put  put  put{sync: none}  scan  put       consecutive writes with one sync mode overlap;
//     ────────  ───────────────  ────  ───       any other call waits for all earlier calls

import { FerrisConsole } from './console.ts';

type Calls = Readonly<Record<string, (...given: unknown[]) => Promise<unknown>>>;

const WRITES = ['put', 'delete', 'deleteRange', 'merge', 'batch'];

export class ConsoleCalls {
  readonly #console = new FerrisConsole() as unknown as Calls;
  /** The sync mode of the current group of writes, or undefined after any other call. */
  #groupMode: string | undefined;
  /** Resolves when the current group may start. Never rejects. */
  #groupStart: Promise<unknown> = Promise.resolve();
  /** Resolves when all calls so far have settled. Never rejects. */
  #all: Promise<unknown> = this.#groupStart;

  call(name: string, given: readonly unknown[]): Promise<unknown> {
    const options = given.at(-1) as { sync?: unknown } | null | undefined;
    const mode = WRITES.includes(name) ? `sync ${String(options?.sync)}` : undefined;
    if (mode === undefined || mode !== this.#groupMode) this.#groupStart = this.#all;
    this.#groupMode = mode;
    const result = this.#groupStart.then(() => this.#console[name]?.(...given));
    // A watch waits for a later write, so later calls must not wait for the watch.
    if (name === 'watch') return result;
    this.#all = Promise.allSettled([this.#all, result]).then(() => undefined);
    return result;
  }
}
