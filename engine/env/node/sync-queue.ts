// A queue of asynchronous syncs, which run in Node's thread pool while the main thread continues.
//
//     sync of a ──> [ a: up to 4096 ] [ directory ] [ a: up to 9100 ] ──> one at a time
//
// fdatasync takes from 50 microseconds to tens of milliseconds. A server that blocked on it could
// not receive messages and would sync each commit separately. With a queue, the requests that
// arrive during one sync share the next (group commit).
//
// 1. Syncs run one at a time, in the order requested (rule 3 in files.ts).
// 2. A failed sync stops the queue, because it is unknown what was lost (rule 7).

import type { FerrisError } from '../../base/errors.ts';

/** A file or directory that can be synced. */
export interface Syncable {
  readonly size: number;
  /** Starts the system call and calls `done` afterward. The descriptor stays open until then. */
  startSync(done: (error: Error | null) => void): void;
  /** Called when the first `upTo` bytes are durable. */
  synced(upTo: number): void;
  /** Converts the error from a failed sync. */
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

  /** @param onDurable called after each sync, whether it succeeded or failed */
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

  /** Resolves when the queue is empty or has failed. */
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
