// Keeps the writes of a Level database in call order. A backend already does that for single
// batches, but a `clear` with a limit or a snapshot has to read its keys first, so later writes wait.

import type { Backend } from '../api/backend.ts';
import { TaskQueue } from '../api/scheduling.ts';
import { Batch } from '../lsm/batch.ts';

export class OrderedWriter implements Pick<Backend, 'write'> {
  readonly #backend: Backend;
  readonly #turns = new TaskQueue();

  constructor(backend: Backend) {
    this.#backend = backend;
  }

  write(...request: Parameters<Backend['write']>): Promise<void> {
    return this.submit(() => this.#backend.write(...request));
  }

  /** Makes a call in its turn. The next turn does not wait for it, so writes can share a sync. */
  submit<T>(call: () => Promise<T>): Promise<T> {
    if (this.#turns.isEmpty) return call();
    return new Promise((resolve, reject) => {
      this.#turns.run(async () => resolve(call())).catch(reject);
    });
  }

  /** Runs `task` once the earlier writes are visible, and holds later ones until it has ended. */
  runExclusively(task: () => Promise<void>): Promise<void> {
    return this.#turns.run(async () => {
      // If the store cannot be written, the task's own writes report that.
      await this.#backend.write(new Batch().bytes, 'none').catch(() => {});
      await task();
    });
  }
}
