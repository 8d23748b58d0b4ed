// The random arguments of one run. Each seed uses a narrow selection, because a uniform mix seldom
// lets a rare state build up (Groce et al., "Swarm Testing", 2012).

import type { Random } from '../../../../engine/index.ts';
import type { TuningOptions } from '../../../../engine/lsm/options.ts';
import { SYNC_MODES, type SyncMode } from '../../../../engine/lsm/options.ts';
import { type Put, type Range, textOf, type Write } from './model.ts';
import type { Profile } from './profiles.ts';

const UNUSUAL_KEYS = ['', '\0', 'a', 'a\0', 'ab', '\x80', '\xff', '\xff\xff'];
export const OPERATORS = ['add', 'and', 'or', 'xor', 'min', 'max'] as const;
export const WRITE_TYPES = ['put', 'delete', 'deleteRange', 'merge'] as const;
export const DAY_MS = 86_400_000;

/** Returns each item with a probability of one in `oneIn`, and some of them several times. */
export function selection<T>(random: Random, items: readonly T[], oneIn: number): T[] {
  const chosen = items.filter(() => random.chance(1, oneIn));
  return chosen.flatMap((item) => Array<T>(random.pick([1, 1, 2, 5])).fill(item));
}

export class Inputs {
  /** Every key that the run can write, in order. */
  readonly keys: readonly string[];
  /** A key that an open transaction has read, which other calls then prefer. */
  contended: string | undefined;
  readonly #random: Random;
  readonly #kinds: readonly Write['type'][];
  readonly #operators: readonly ((typeof OPERATORS)[number] | 'own')[];
  readonly #sizes: readonly number[];
  readonly #ttls: readonly (number | undefined)[];
  readonly #syncs: readonly (SyncMode | undefined)[];
  readonly #stride: number;
  #cursor = 0;
  #values = 0;

  constructor(random: Random, profile: Profile, hasOwnMerge: boolean) {
    this.#random = random;
    const plain = Array.from(
      { length: profile.keyCount ?? random.pick([4, 40, 300]) },
      (_, n) => `k${100 + n}`,
    );
    this.keys = [...UNUSUAL_KEYS, ...plain].sort();
    this.#kinds = profile.onlyPuts
      ? ['put']
      : ['put', 'put', ...selection(random, ['delete', 'deleteRange', 'merge'] as const, 2)];
    this.#operators = hasOwnMerge ? [...OPERATORS, 'own'] : OPERATORS;
    this.#sizes = profile.valueSizes ?? [30, ...selection(random, [0, 100, 600], 2)];
    this.#ttls = [undefined, ...selection(random, [2, 80, 3000, DAY_MS], 5)];
    this.#syncs = [undefined, ...selection(random, SYNC_MODES, 4)];
    this.#stride = profile.stride ?? random.pick([0, 0, 0, 1, 3]);
  }

  key(): string {
    const { contended, keys } = this;
    this.contended = undefined;
    this.#cursor += this.#stride || this.#random.below(keys.length);
    return contended ?? keys[this.#cursor % keys.length]!;
  }

  /** Returns a key shortly before the last one. */
  recentKey(): string {
    return this.keys.at((this.#cursor - this.#random.below(30)) % this.keys.length)!;
  }

  /** Returns up to `count` consecutive keys. */
  adjacentKeys(count: number): string[] {
    const first = Math.min(this.keys.indexOf(this.key()), Math.max(0, this.keys.length - count));
    return this.keys.slice(first, first + count);
  }

  /** Includes empty, inverted and unbounded ranges. */
  range(): Range {
    const low = this.#random.pick(this.keys);
    const high = this.#random.pick(this.keys);
    return this.#random.pick([
      { prefix: low },
      { prefix: low.slice(0, 3) },
      { gte: low },
      { lt: high },
      { gte: low, lt: high },
      { gt: low, lte: high },
    ]);
  }

  /** Returns a value that no other put has, and that is longer than the result of any merge. */
  uniqueValue(size = 0): string {
    return `value ${++this.#values};`.padEnd(Math.max(24, size), '.');
  }

  put(key = this.key()): Put {
    const size = this.#random.pick(this.#sizes);
    const ttlMs = this.#random.pick(this.#ttls);
    if (ttlMs !== undefined) return { type: 'put', key, value: this.uniqueValue(size), ttlMs };
    return { type: 'put', key, value: size === 0 ? '' : this.uniqueValue(size) };
  }

  write(type = this.#random.pick(this.#kinds)): Write {
    if (type === 'put') return this.put();
    if (type === 'delete') return { type, key: this.key() };
    if (type === 'deleteRange') return { type, range: this.range() };
    const operand = textOf(this.#random.bytes(this.#random.pick([0, 1, 8, 8])));
    const merge = { type, key: this.key(), operator: this.#random.pick(this.#operators), operand };
    const isUnsigned = merge.operator !== 'own' && operand.charCodeAt(7) % 2 === 1;
    return isUnsigned ? { ...merge, unsigned: true } : merge;
  }

  sync(): SyncMode | undefined {
    return this.#random.pick(this.#syncs);
  }

  /** The sizes are so small that a few hundred calls fill several levels. */
  tuning(): TuningOptions {
    const random = this.#random;
    const level0Tables = random.pick([1, 2, 4, 4]);
    return {
      compaction: random.pick(['leveled', 'leveled', 'tiered', 'tiered', 'none'] as const),
      memtableBytes: random.pick([256, 2048, 8192, 1 << 16]),
      logBytes: random.pick([1024, 1 << 20]),
      syncEveryBytes: random.pick([512, 1 << 20]),
      tableBytes: random.pick([256, 1024, 1 << 14, 1 << 16]),
      levelBytes: random.pick([2048, 1 << 16, 1 << 20]),
      levelFanout: random.pick([2, 10]),
      blockBytes: random.pick([128, 4096]),
      bloomBitsPerKey: random.pick([1, 10]),
      codec: random.chance(1, 12) ? 'deflate' : 'none',
      level0Tables,
      slowdownTables: level0Tables * random.pick([1, 2]),
      stopTables: level0Tables * random.pick([2, 4]),
    };
  }
}
