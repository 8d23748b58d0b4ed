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
import { joinGroup, splitValues } from './protocol.ts';
import type { WorkerLink } from './worker-client.ts';

type Value = Uint8Array | undefined;

interface Turn {
  readonly snapshot: SnapshotId | undefined;
  readonly keys: Uint8Array[];
  readonly answers: ((value: Value | Promise<Value>) => void)[];
}

export class JoinedGets {
  readonly #link: WorkerLink;
  #turn: Turn | undefined;

  constructor(link: WorkerLink) {
    this.#link = link;
  }

  /** Queues a get, which is sent at the end of the tick or before the next other request. */
  add(key: Uint8Array, snapshot: SnapshotId | undefined): Promise<Value> {
    if (this.#turn?.snapshot !== snapshot) this.send();
    const turn = (this.#turn ??= this.#newTurn(snapshot));
    turn.keys.push(copyOf(key));
    return new Promise((resolve) => turn.answers.push(resolve));
  }

  /** Sends the queued gets now, so that they precede the next request. */
  send(): void {
    const turn = this.#turn;
    if (turn === undefined) return;
    this.#turn = undefined;
    if (turn.keys.length === 1) this.#sendEach(turn);
    else void this.#sendJoined(turn);
  }

  #newTurn(snapshot: SnapshotId | undefined): Turn {
    const turn: Turn = { snapshot, keys: [], answers: [] };
    queueMicrotask(() => {
      if (this.#turn === turn) this.send();
    });
    return turn;
  }

  async #sendJoined(turn: Turn): Promise<void> {
    const { snapshot, answers } = turn;
    const keys = joinGroup(turn.keys);
    try {
      const found = await this.#link.call('getJoined', { keys, snapshot }, [keys.buffer]);
      const values = Array.isArray(found) ? found : splitValues(found);
      for (const [i, answer] of answers.entries()) answer(values[i]);
    } catch (error) {
      if (!this.#link.ended) this.#sendEach(turn);
      else for (const answer of answers) answer(Promise.reject(error));
    }
  }

  #sendEach({ keys, snapshot, answers }: Turn): void {
    for (const [i, answer] of answers.entries())
      answer(this.#link.call('get', { key: keys[i] as Uint8Array, snapshot }));
  }
}
