// The calls that clients make. Every written value is unique, so a result identifies its write.

import { FIRST_CLIENT } from '../sim/events.ts';
import type { Call } from '../solutions/api.ts';
import type { TestRun } from './test-run.ts';

export const ALL_KINDS: readonly Call['kind'][] = ['get', 'put', 'compareAndSet'];
/** Few keys, so that calls conflict. */
const KEYS = ['x', 'x', 'y'];
const LARGE_VALUE_LENGTH = 1000;

export class Workload {
  readonly #run: TestRun;
  /** The value of the latest write to each key, which a compareAndSet usually expects. */
  readonly #latest = new Map<string, string>();
  #count = 0;

  constructor(run: TestRun) {
    this.#run = run;
  }

  call(kind: Call['kind'], key = this.#run.random.pick(KEYS)): Call {
    if (kind === 'get') return { kind, key };
    const expected = this.#latest.get(key) ?? null;
    const value = `v${++this.#count}`;
    this.#latest.set(key, value);
    return kind === 'put' ? { kind, key, value } : { kind, key, expected, value };
  }

  write(): Call {
    return this.call(this.#run.random.chance(2, 3) ? 'put' : 'compareAndSet');
  }

  /** Only a few of these fit in one message. */
  largeWrite(): Call {
    return { kind: 'put', key: 'z', value: `v${++this.#count}`.padEnd(LARGE_VALUE_LENGTH, '.') };
  }

  /** Starts clients that make one call after another, with a pause of `pauseMsMin` or more. */
  startClients(count: number, kinds = ALL_KINDS, pauseMsMin = 0): void {
    const { scheduler, random, listeners } = this.#run;
    const pauseMsMax = pauseMsMin + random.pick([40, 120, 250]);
    const callLater = (client: number): void =>
      scheduler.after(random.between(pauseMsMin, pauseMsMax), () => {
        // A client that picks a server at random may reach a deposed leader.
        const to = random.chance(1, 4) ? random.pick(scheduler.clients.targets) : undefined;
        scheduler.clients.call(client, this.call(random.pick(kinds)), to);
      });
    listeners.push((event) => event.type === 'return' && callLater(event.node));
    for (let index = 0; index < count; index++) callLater(FIRST_CLIENT + index);
  }
}
