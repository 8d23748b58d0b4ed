// A client's record of its writes, against which it verifies a store after a power cut.

import type { Store } from '../../kit/engine.ts';
import { type ClientOperation, readText } from './world.ts';

export class AcknowledgedWrites {
  /** The expected contents of the store. */
  readonly values = new Map<string, string>();
  /** The batch that was sent but not acknowledged. It may or may not survive a power cut. */
  inFlight: readonly ClientOperation[] = [];

  /** Calls `send`, and records the batch as acknowledged unless a power cut interrupts the call. */
  write(operations: readonly ClientOperation[], send: () => void): void {
    this.inFlight = operations;
    send();
    this.#acknowledge(operations);
  }

  /** Gives up on the batch in flight, and expects whichever of its values the store has. */
  settle(store: Store): void {
    this.#acknowledge(this.inFlight.filter(([key, value]) => readText(store, key) === value));
  }

  /** Reads every key, and counts those with neither the acknowledged nor the in-flight value. */
  verify(store: Store): { keys: number; wrong: number } {
    const pending = new Map(this.inFlight);
    const keys = [...new Set([...this.values.keys(), ...pending.keys()])];
    const wrong = keys.filter((key) => {
      const found = readText(store, key);
      return found !== (this.values.get(key) ?? null) && found !== pending.get(key);
    });
    return { keys: keys.length, wrong: wrong.length };
  }

  #acknowledge(operations: readonly ClientOperation[]): void {
    for (const [key, value] of operations) {
      if (value === null) this.values.delete(key);
      else this.values.set(key, value);
    }
    this.inFlight = [];
  }
}
