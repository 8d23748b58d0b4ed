// A random workload for a client: keys, operations and pauses from its own random stream.
//
// Every written value is unique in the history, such as `100.7` for the seventh request of client
// 100. A read therefore identifies the write that it observed, which makes histories much easier to
// check (Jepsen's register tests do the same).

import type { Random } from '../../base/random.ts';
import type { KeyCall } from './calls.ts';

export interface WorkloadOptions {
  /** The number of keys, which are named k0, k1 and so on. Default 3. */
  readonly keys?: number;
  /** The relative frequency of each operation. Default: get 4, put 4, cas 2. */
  readonly mix?: Partial<Readonly<Record<KeyCall['call'], number>>>;
  /** The pause between a response and the next call. Default 0 to 20,000. */
  readonly pauseTicksMin?: number;
  readonly pauseTicksMax?: number;
  /** The total number of calls. Unlimited by default. */
  readonly calls?: number;
}

const DEFAULTS = { keys: 3, pauseTicksMin: 0, pauseTicksMax: 20_000 };

export class Workload {
  readonly #options: WorkloadOptions & typeof DEFAULTS;
  readonly #random: Random;
  readonly #shares: readonly (readonly [call: KeyCall['call'], share: number])[];
  /** This client's last write to each key, so that some `cas` calls succeed. */
  readonly #written = new Map<string, string>();
  #left: number;

  constructor(options: WorkloadOptions, random: Random) {
    this.#options = { ...DEFAULTS, ...options };
    this.#random = random;
    this.#left = options.calls ?? Number.POSITIVE_INFINITY;
    const mix = options.mix ?? { get: 4, put: 4, cas: 2 };
    this.#shares = Object.entries(mix) as [KeyCall['call'], number][];
  }

  get isOver(): boolean {
    return this.#left <= 0;
  }

  pauseTicks(): number {
    return this.#random.between(this.#options.pauseTicksMin, this.#options.pauseTicksMax);
  }

  /** Returns the next call, which uses `value` if it writes, or undefined after the last. */
  next(value: string): KeyCall | undefined {
    if (this.isOver) return undefined;
    this.#left--;
    const call = this.#draw();
    const key = `k${this.#random.below(this.#options.keys)}`;
    if (call === 'get' || call === 'delete') return { call, key };
    if (call === 'add') return { call, key: `n${key}`, value: '1' };
    const expected = this.#written.get(key) ?? null;
    this.#written.set(key, value);
    return call === 'put' ? { call, key, value } : { call, key, expected, value };
  }

  #draw(): KeyCall['call'] {
    const total = this.#shares.reduce((sum, [, share]) => sum + share, 0);
    let drawn = this.#random.below(total);
    for (const [call, share] of this.#shares) {
      if (drawn < share) return call;
      drawn -= share;
    }
    return 'get';
  }
}
