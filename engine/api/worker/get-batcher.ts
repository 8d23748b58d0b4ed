// Batches the gets of one event-loop tick into a single call to the worker. The cost of a message
// grows with the number of objects in it, and 100 keys in one buffer are one object.
//
//     get a --+                                               +--> a
//     get b --+--> joined keys --> worker --> joined values --+--> b
//     get c --+                                               +--> c
//
// If the call fails, each get is retried separately, so a corrupt block fails only the gets that
// read it.

import { copyOf } from '../../base/bytes.ts';
import type { SnapshotId } from '../backend.ts';
import { soon } from '../scheduling.ts';
import { joinGroup, splitValues } from './protocol.ts';
import type { WorkerClient } from './worker-client.ts';

type Value = Uint8Array | undefined;

interface PendingGets {
  readonly snapshot: SnapshotId | undefined;
  readonly keys: Uint8Array[];
  readonly resolvers: ((value: Value | Promise<Value>) => void)[];
}

export class GetBatcher {
  readonly #client: WorkerClient;
  #pending: PendingGets | undefined;

  constructor(client: WorkerClient) {
    this.#client = client;
  }

  /** Queues a get, which is sent at the end of the tick or before the next other request. */
  add(key: Uint8Array, snapshot: SnapshotId | undefined): Promise<Value> {
    if (this.#pending?.snapshot !== snapshot) this.send();
    const pending = (this.#pending ??= this.#startBatch(snapshot));
    pending.keys.push(copyOf(key));
    return new Promise((resolve) => pending.resolvers.push(resolve));
  }

  /** Sends the queued gets now, so that they precede the next request. */
  send(): void {
    const pending = this.#pending;
    if (pending === undefined) return;
    this.#pending = undefined;
    if (pending.keys.length === 1) this.#sendEach(pending);
    else void this.#sendJoined(pending);
  }

  #startBatch(snapshot: SnapshotId | undefined): PendingGets {
    const pending: PendingGets = { snapshot, keys: [], resolvers: [] };
    soon(() => {
      if (this.#pending === pending) this.send();
    });
    return pending;
  }

  async #sendJoined(pending: PendingGets): Promise<void> {
    const { snapshot, resolvers } = pending;
    const keys = joinGroup(pending.keys);
    try {
      const found = await this.#client.call('getJoined', { keys, snapshot }, [keys.buffer]);
      const values = Array.isArray(found) ? found : splitValues(found);
      for (const [i, settle] of resolvers.entries()) settle(values[i]);
    } catch (error) {
      if (!this.#client.ended) this.#sendEach(pending);
      else for (const settle of resolvers) settle(Promise.reject(error));
    }
  }

  #sendEach({ keys, snapshot, resolvers }: PendingGets): void {
    for (const [i, settle] of resolvers.entries())
      settle(this.#client.call('get', { key: keys[i] as Uint8Array, snapshot }));
  }
}
