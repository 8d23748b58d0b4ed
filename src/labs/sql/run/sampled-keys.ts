// The key space of a store. A copy of every key would take more memory than the data, so each table
// and index keeps only its count and evenly spaced keys. The counts are exact, and a position is
// accurate to about 1% of its bar.

import type { KeyRange, Source, SqlWrite } from '../../../../engine/sql/requests.ts';
import { prefixRange } from '../../../../engine/sql/storage/keys.ts';
import type { Index } from '../../../../engine/sql/storage/schema.ts';
import { compareBytes, type Store } from '../../../kit/engine.ts';
import { countBefore, DESCRIPTOR_PREFIX, KeySpace } from './key-space.ts';

const SAMPLED_KEYS_MAX = 1024;
/** Up to this many written keys are looked up to adjust the counts, which saves scanning again. */
const TRACKED_KEYS_MAX = 1000;
const CHANGED_SHARE_MAX = 0.01;

interface Sample {
  readonly range: KeyRange;
  count: number;
  /** The number of keys that were added or removed since `keys` were chosen. */
  changedCount: number;
  /** The keys at positions 0, `stride`, 2 × `stride` and so on. */
  readonly keys: readonly Uint8Array[];
  readonly stride: number;
}

export class SampledKeys extends KeySpace {
  readonly #store: Store;
  /** By the prefix of the index, in hexadecimal. */
  readonly #samples = new Map<string, Sample>();
  /** Writes that may have committed since the last refresh, or may still commit. */
  readonly #trackedKeys = new Map<string, { readonly key: Uint8Array; exists: boolean }>();
  readonly #writtenKeys = new Map<Source, Uint8Array>();
  #deletedRanges: KeyRange[] = [];
  #sequence = 0;

  constructor(store: Store) {
    super();
    this.#store = store;
  }

  noteWrites(writes: readonly SqlWrite[]): void {
    // During a load, there is no sample to outdate.
    if (this.#samples.size === 0) return;
    for (const write of writes) {
      if (write.kind === 'deleteRange') this.#deletedRanges.push(write);
      else if (this.#trackedKeys.size < TRACKED_KEYS_MAX) this.#track(write.key);
      // One key is enough to identify an index.
      else this.#writtenKeys.set(write.source, write.key);
    }
  }

  /** Discards the samples that commits have outdated. Call it after each statement. */
  refresh(hasOpenTransaction: boolean): void {
    if (this.#sequence !== this.#store.lastSequence) {
      this.#sequence = this.#store.lastSequence;
      this.changed();
      this.#adjustCounts();
      const keys = Array.from(this.#writtenKeys.values(), (key) => ({ start: key, end: key }));
      const written = [...keys, ...this.#deletedRanges];
      for (const [name, { range }] of this.#samples)
        if (written.some((other) => overlap(range, other))) this.#samples.delete(name);
    }
    if (hasOpenTransaction) return;
    this.#trackedKeys.clear();
    this.#writtenKeys.clear();
    this.#deletedRanges = [];
  }

  protected *encodedDescriptors(): Iterable<Uint8Array> {
    const { start, end } = prefixRange(DESCRIPTOR_PREFIX);
    const scan = this.#store.scan({ gte: start, lt: end });
    while (scan.next()) yield scan.value.slice();
  }

  protected rank(index: Index, key: Uint8Array): number {
    const name = index.prefix.toHex();
    const sample = this.#samples.get(name) ?? this.#sample(prefixRange(index.prefix));
    this.#samples.set(name, sample);
    const before = countBefore(sample.keys, (other) => compareBytes(other, key) < 0);
    if (before === sample.keys.length) return sample.count;
    return Math.min(before * sample.stride, sample.count);
  }

  #track(key: Uint8Array): void {
    const name = key.toHex();
    if (this.#trackedKeys.has(name)) return;
    this.#trackedKeys.set(name, { key, exists: this.#store.get(key) !== undefined });
  }

  #adjustCounts(): void {
    for (const tracked of this.#trackedKeys.values()) {
      const { key, exists } = tracked;
      tracked.exists = this.#store.get(key) !== undefined;
      if (tracked.exists === exists) continue;
      for (const [name, sample] of this.#samples) {
        if (!overlap(sample.range, { start: key, end: key })) continue;
        sample.count += exists ? -1 : 1;
        const isOutdated = ++sample.changedCount > sample.count * CHANGED_SHARE_MAX;
        if (isOutdated || sample.stride === 1) this.#samples.delete(name);
      }
    }
  }

  #sample(range: KeyRange): Sample {
    let keys: Uint8Array[] = [];
    let stride = 1;
    let count = 0;
    for (const scan = this.#store.scan({ gte: range.start, lt: range.end }); scan.next(); count++) {
      if (count % stride !== 0 || keys.push(scan.key.slice()) <= SAMPLED_KEYS_MAX) continue;
      keys = keys.filter((_, place) => place % 2 === 0);
      stride *= 2;
    }
    return { range, count, changedCount: 0, keys, stride };
  }
}

function overlap(one: KeyRange, other: KeyRange): boolean {
  return compareBytes(other.start, one.end) < 0 && compareBytes(one.start, other.end) <= 0;
}
