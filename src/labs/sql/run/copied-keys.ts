// The key space of a cluster: a copy of its committed keys, without their values.

import type { SqlWrite } from '../../../../engine/sql/requests.ts';
import type { Index } from '../../../../engine/sql/storage/schema.ts';
import { countBefore, DESCRIPTOR_PREFIX, KeySpace } from './key-space.ts';

const DESCRIPTOR_HEX = DESCRIPTOR_PREFIX.toHex();

export class CopiedKeys extends KeySpace {
  /** Keys are in hexadecimal, which sorts like their bytes. */
  readonly #keys = new Set<string>();
  readonly #descriptors = new Map<string, Uint8Array>();
  #sorted: string[] = [];
  /** The keys that `#sorted` lacks. Undefined after a delete, which requires a new sort. */
  #added: string[] | undefined = [];

  apply(writes: readonly SqlWrite[]): void {
    this.changed();
    for (const write of writes) {
      if (write.kind === 'put') this.#put(write.key.toHex(), write.value);
      else if (write.kind === 'delete') this.#delete(write.key.toHex());
      else {
        const [start, end] = [write.start.toHex(), write.end.toHex()];
        for (const key of this.#keys) if (start <= key && key < end) this.#delete(key);
      }
    }
  }

  protected encodedDescriptors(): Iterable<Uint8Array> {
    return this.#descriptors.values();
  }

  protected rank(index: Index, key: Uint8Array): number {
    return this.#position(key.toHex()) - this.#position(index.prefix.toHex());
  }

  #put(key: string, value: Uint8Array): void {
    if (!this.#keys.has(key)) this.#added?.push(key);
    this.#keys.add(key);
    if (key.startsWith(DESCRIPTOR_HEX)) this.#descriptors.set(key, value);
  }

  #delete(key: string): void {
    this.#keys.delete(key);
    this.#added = undefined;
    this.#descriptors.delete(key);
  }

  #position(wanted: string): number {
    if (this.#added?.length !== 0) {
      this.#sorted = (this.#added ? this.#sorted.concat(this.#added) : [...this.#keys]).sort();
      this.#added = [];
    }
    return countBefore(this.#sorted, (key) => key < wanted);
  }
}
