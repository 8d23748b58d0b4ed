// The calls that clients make. In most runs every value is unique, so a result identifies its write.

import { FIRST_CLIENT } from '../sim/events.ts';
import type { Call } from '../solutions/api.ts';
import type { TestRun } from './test-run.ts';

export const ALL_KINDS: readonly Call['kind'][] = ['get', 'put', 'compareAndSet'];
/** More than the usual round limits, 100 and 128. */
export const MANY = 130;
/** Few keys, so that calls conflict. */
const KEYS = ['x', 'x', 'y'] as const;
const LARGE_VALUE_LENGTH = 1000;

/** Pairs of strings that JavaScript treats specially, or that a careless encoding confuses. */
const AWKWARD_PAIRS = [
  ['constructor', 'toString'],
  ['', ' '],
  ['__proto__', 'length'],
  ['0', '00'],
  ['null', 'undefined'],
  ['false', 'False'],
  ['a:b,c|d=e f', 'a'],
  ['"\\\n', 'é€\u{1d11e}'],
] as const;
/** The first runs of a plan use plain data, so that most counterexamples are easy to read. */
const PLAIN_SEEDS = 4;

interface Data {
  /** The keys that stand for x and y. */
  readonly keys: { readonly x: string; readonly y: string };
  /** The first values to write. */
  readonly values: readonly string[];
}

/** Returns awkward keys and values for every third seed. */
export function dataOf({ scheduler }: TestRun): Data {
  const turn = (scheduler.cluster.options.seed - PLAIN_SEEDS) / 3;
  if (turn < 0 || !Number.isInteger(turn)) return { keys: { x: 'x', y: 'y' }, values: [] };
  const pairAt = (index: number) => AWKWARD_PAIRS[index % AWKWARD_PAIRS.length] ?? AWKWARD_PAIRS[0];
  const [x, y] = pairAt(turn);
  return { keys: { x, y }, values: [...new Set([...pairAt(turn + 1), ''])] };
}

export class Workload {
  readonly #run: TestRun;
  /** The value of the latest write to each key, which a compareAndSet usually expects. */
  readonly #latest = new Map<string, string>();
  readonly #data: Data;
  /** Writes only two values, so that a write can repeat or restore an earlier one. */
  repeatsValues: boolean;
  #count = 0;

  constructor(run: TestRun) {
    this.#run = run;
    this.#data = dataOf(run);
    this.repeatsValues = run.scheduler.cluster.options.seed % 7 === 6;
  }

  call(kind: Call['kind'], name = this.#run.random.pick(KEYS)): Call {
    const key = this.#data.keys[name];
    if (kind === 'get') return { kind, key };
    const expected = this.#latest.get(key) ?? null;
    const value = this.#nextValue();
    this.#latest.set(key, value);
    return kind === 'put' ? { kind, key, value } : { kind, key, expected, value };
  }

  anyCall(name?: (typeof KEYS)[number]): Call {
    return this.call(this.#run.random.pick(ALL_KINDS), name);
  }

  write(): Call {
    return this.call(this.#run.random.chance(2, 3) ? 'put' : 'compareAndSet');
  }

  /** Returns writes of which only a few fit in one message. All forms have the same size as JSON. */
  largeWrites(count: number): Call[] {
    const form = this.#run.random.pick(['plain', 'plain', 'escaped', 'expected'] as const);
    return Array.from({ length: count }, () => {
      const value = `v${++this.#count}`;
      const large =
        form === 'escaped'
          ? value.padEnd(LARGE_VALUE_LENGTH / 2, '"')
          : value.padEnd(LARGE_VALUE_LENGTH, '.');
      return form === 'expected'
        ? { kind: 'compareAndSet', key: 'z', expected: large, value }
        : { kind: 'put', key: 'z', value: large };
    });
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

  #nextValue(): string {
    const index = this.repeatsValues ? this.#run.random.below(2) : this.#count++;
    return this.#data.values[index] ?? `v${index + 1}`;
  }
}
