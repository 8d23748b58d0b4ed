// Syncs that a thread of the system waits for, while this one goes on.
//
//     sync of a ──> [ a: up to 4096 ] [ directory ] [ a: up to 9100 ] ──> one after the other
//
// fdatasync takes from 50 microseconds to tens of milliseconds. A server that does nothing else
// meanwhile hears nobody, and syncs each commit by itself. So what is asked for waits in a queue;
// what comes while a sync is under way shares the next one (group commit).
//
// 1. One at a time, in the order in which they were asked for: rule 3 of files.ts.
// 2. A sync that fails ends them all: rule 7, and nobody knows what was lost.

import type { FerrisError } from '../../base/errors.ts';

/** A file, or the directory. */
export interface Syncable {
  readonly size: number;
  /** Calls the system, and `done` when that is over. The descriptor stays open until then. */
  startSync(done: (error: Error | null) => void): void;
  /** Everything up to there is durable. */
  synced(upTo: number): void;
  /** What is to be said of a sync that failed. */
  failed(error: Error): FerrisError;
}

interface Request {
  readonly target: Syncable;
  upTo: number;
}

export class SyncQueue {
  failure: FerrisError | undefined;
  readonly #onDurable: () => void;
  readonly #waiting: Request[] = [];
  #running: Request | undefined;
  #onIdle: (() => void)[] = [];

  /** @param onDurable hears of each sync that has ended */
  constructor(onDurable: () => void) {
    this.#onDurable = onDurable;
  }

  request(target: Syncable): void {
    const last = this.#waiting.at(-1);
    if (last?.target === target) last.upTo = target.size;
    else this.#waiting.push({ target, upTo: target.size });
    if (this.#running === undefined) this.#next();
  }

  isBusyWith(target: Syncable): boolean {
    return this.#running?.target === target || this.#waiting.some((one) => one.target === target);
  }

  /** Resolves when nothing waits any more, or nothing will ever be durable. */
  async drain(): Promise<void> {
    if (this.#running !== undefined)
      await new Promise<void>((resolve) => this.#onIdle.push(resolve));
  }

  #next(): void {
    const request = this.failure === undefined ? this.#waiting.shift() : undefined;
    this.#running = request;
    if (request === undefined) for (const resolve of this.#onIdle.splice(0)) resolve();
    else request.target.startSync((error) => this.#ended(request, error));
  }

  #ended({ target, upTo }: Request, error: Error | null): void {
    this.#running = undefined;
    if (error === null) target.synced(upTo);
    else this.failure = target.failed(error);
    this.#next();
    this.#onDurable();
  }
}
