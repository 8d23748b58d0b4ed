// The load generator: clients that each send one request at a time to a database.
//
// 1. Settings can change at any time, and apply from the next operation.
// 2. Reads on this thread complete without returning to the event loop, and would starve messages,
//    timers and the store's background work. All clients therefore yield every few milliseconds.
// 3. The first error is reported and stops the workload.

import type { BatchOperation, Database } from '../../kit/engine.ts';
import { Random } from '../../kit/engine.ts';
import { type LoadSettings, OPERATIONS, type OperationName } from './load.ts';
import type { Meters } from './meters.ts';
import { Pace } from './pace.ts';
import { isValueOf, keyOf, numberOfKey, pickerOf, Records } from './records.ts';

/** The longest that clients run before yielding to the event loop. */
const YIELD_INTERVAL_MS = 4;

export class LoadGenerator {
  readonly #db: Database;
  readonly #meters: Meters;
  readonly #onError: (error: unknown) => void;
  readonly #random = new Random(7);
  #load: LoadSettings;
  #records: Records;
  #pickers: Record<OperationName, () => number>;
  #pace: Pace;
  readonly #clients = new Set<number>();
  #ended = false;
  #pause: PromiseWithResolvers<void> | undefined;
  #yielding: Promise<void> | undefined;
  #yieldedMs = 0;

  constructor(db: Database, load: LoadSettings, meters: Meters, onError: (error: unknown) => void) {
    this.#db = db;
    this.#meters = meters;
    this.#onError = onError;
    this.#load = load;
    this.#records = new Records(load, this.#random);
    this.#pickers = this.#newPickers();
    this.#pace = new Pace(load.rate, performance.now());
    this.#startClients();
  }

  /** The number of operations that are due at the target rate but have not started. */
  get behind(): number {
    return this.#pause === undefined ? this.#pace.behind(performance.now()) : 0;
  }

  set(load: LoadSettings): void {
    this.#load = load;
    this.#records = new Records(load, this.#random);
    this.#pickers = this.#newPickers();
    this.#pace = new Pace(load.rate, performance.now());
    this.#startClients();
  }

  /** Starts no new operations until `resume` is called. */
  pause(): void {
    this.#pause ??= Promise.withResolvers();
  }

  resume(): void {
    this.#pace = new Pace(this.#load.rate, performance.now());
    this.#pause?.resolve();
    this.#pause = undefined;
  }

  /** Stops the workload. Errors from operations still in flight are ignored. */
  end(): void {
    this.#ended = true;
    this.resume();
  }

  #startClients(): void {
    for (let index = 0; index < this.#load.clients; index++)
      if (!this.#clients.has(index)) void this.#client(index);
  }

  async #client(index: number): Promise<void> {
    this.#clients.add(index);
    try {
      while (!this.#ended && index < this.#load.clients) await this.#operate();
    } catch (error) {
      if (!this.#ended) this.#onError(error);
      this.#ended = true;
    } finally {
      this.#clients.delete(index);
    }
  }

  async #operate(): Promise<void> {
    const beganMs = await this.#turn();
    if (this.#ended) return;
    const name = this.#nextOperation();
    if (name === 'get') await this.#get();
    else if (name === 'scan') await this.#scan();
    else await this.#db.batch(this.#batch(name));
    this.#meters.add(name, performance.now() - beganMs);
  }

  /** Waits until an operation can start. Returns the time from which its latency is measured. */
  async #turn(): Promise<number> {
    for (;;) {
      if (this.#ended) return 0;
      const nowMs = performance.now();
      if (this.#pause !== undefined) await this.#pause.promise;
      else if (nowMs - this.#yieldedMs > YIELD_INTERVAL_MS) await this.#yieldTogether();
      else {
        const waitMs = this.#pace.waitMs(nowMs);
        if (waitMs === 0) return this.#pace.take(nowMs);
        await new Promise((resolve) => setTimeout(resolve, waitMs));
        this.#pace.woke(performance.now());
      }
    }
  }

  #yieldTogether(): Promise<void> {
    this.#yielding ??= yieldToEventLoop().then(() => {
      this.#yielding = undefined;
      this.#yieldedMs = performance.now();
    });
    return this.#yielding;
  }

  #nextOperation(): OperationName {
    const { mix } = this.#load;
    let left = this.#random.below(OPERATIONS.reduce((sum, name) => sum + mix[name], 0));
    for (const name of OPERATIONS) {
      left -= mix[name];
      if (left < 0) return name;
    }
    return 'get';
  }

  *#batch(name: 'put' | 'delete'): Generator<BatchOperation> {
    const pick = this.#pickers[name];
    for (let i = 0; i < this.#load.batch; i++) {
      const number = pick();
      const key = keyOf(number);
      if (name === 'put') yield { type: 'put', key, value: this.#records.value(number) };
      else yield { type: 'delete', key };
    }
  }

  async #get(): Promise<void> {
    const number = this.#pickers.get();
    const value = await this.#db.get(keyOf(number));
    if (value === undefined) this.#meters.missing++;
    else this.#meters.found++;
    if (value !== undefined && !isValueOf(value, number)) this.#meters.wrongAnswers++;
  }

  async #scan(): Promise<void> {
    let least = this.#pickers.scan();
    const { scanEntries } = this.#load;
    for (const [key, value] of await this.#db
      .scan({ gte: keyOf(least), limit: scanEntries })
      .all()) {
      const number = numberOfKey(key);
      if (number < least || !isValueOf(value, number)) this.#meters.wrongAnswers++;
      least = number + 1;
    }
  }

  #newPickers(): Record<OperationName, () => number> {
    const picker = () => pickerOf(this.#load, this.#random);
    return { put: picker(), get: picker(), scan: picker(), delete: picker() };
  }
}

/** Yields to all pending tasks, without the 4 ms minimum delay of `setTimeout`. */
function yieldToEventLoop(): Promise<void> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => {
      port1.close();
      resolve();
    };
    port2.postMessage(undefined);
  });
}
