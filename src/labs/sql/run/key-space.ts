// A copy of the cluster's committed keys, without their values. It gives each key a position and a
// name for the drawing; no statement reads from it.

import { DEFAULT_PREFIX } from '../../../../engine/sql/context.ts';
import type { KeyRange, Source, SqlWrite } from '../../../../engine/sql/requests.ts';
import { isTable } from '../../../../engine/sql/storage/catalog.ts';
import { describeKey } from '../../../../engine/sql/storage/describe.ts';
import { decodeDescriptor } from '../../../../engine/sql/storage/descriptor.ts';
import { prefixRange, schemaKey } from '../../../../engine/sql/storage/keys.ts';
import type { Index, Table } from '../../../../engine/sql/storage/schema.ts';
import { hex } from '../../../kit/engine.ts';
import { mergeStretches, type Stretch, type Strip } from '../events.ts';

const DESCRIPTOR_PREFIX = hex(schemaKey(DEFAULT_PREFIX, 'table'));

export class KeySpace {
  /** Keys are in hexadecimal, which sorts like their bytes. */
  readonly #keys = new Set<string>();
  readonly #tables = new Map<string, Table>();
  #sorted: string[] | undefined;
  #strips: Strip[] | undefined;

  apply(writes: readonly SqlWrite[]): void {
    this.#sorted = undefined;
    this.#strips = undefined;
    for (const write of writes) {
      if (write.kind === 'put') this.#put(hex(write.key), write.value);
      else if (write.kind === 'delete') this.#delete(hex(write.key));
      else {
        const [start, end] = [hex(write.start), hex(write.end)];
        for (const key of this.#keys) if (start <= key && key < end) this.#delete(key);
      }
    }
  }

  /** Every table, followed by its indexes. */
  get strips(): readonly Strip[] {
    this.#strips ??= [...this.#tables.values()].flatMap((table) =>
      [table.primaryKey, ...table.indexes].map((index) => this.#stripOf(table, index)),
    );
    return this.#strips;
  }

  /** Returns the positions of the ranges within a table or index. An uncommitted one has none. */
  locate(source: Source, ranges: readonly KeyRange[]): Stretch[] {
    const index = [...this.#tables.values()]
      .flatMap((table) => [table.primaryKey, ...table.indexes])
      .find((candidate) => stripName(candidate.source) === stripName(source));
    if (index === undefined) return [];
    const base = this.#rank(index.prefix);
    return mergeStretches(
      ranges.map(({ start, end }) => [this.#rank(start) - base, this.#rank(end) - base]),
    );
  }

  /** Returns a name such as `orders/7`. */
  describe(key: Uint8Array): string {
    return describeKey(key, [...this.#tables.values()]).text;
  }

  #put(key: string, value: Uint8Array): void {
    this.#keys.add(key);
    if (key.startsWith(DESCRIPTOR_PREFIX)) {
      const descriptor = decodeDescriptor(DEFAULT_PREFIX, value);
      if (isTable(descriptor)) this.#tables.set(key, descriptor);
      else this.#tables.delete(key);
    }
  }

  #delete(key: string): void {
    this.#keys.delete(key);
    this.#tables.delete(key);
  }

  #stripOf(table: Table, index: Index): Strip {
    const { start, end } = prefixRange(index.prefix);
    const keyCount = this.#rank(end) - this.#rank(start);
    const name = stripName(index.source);
    if (index === table.primaryKey) {
      const columns = table.columns.flatMap((column) => (column.hidden ? [] : column.name));
      return { name, kind: 'table', columns, keyCount };
    }
    const columns = index.parts.map(({ column }) => table.columns[column]?.name as string);
    const kind = index.state === 'readable' ? 'index' : 'unfinished index';
    return { name, kind, columns, keyCount };
  }

  /** Returns the number of keys before `key`. */
  #rank(key: Uint8Array): number {
    this.#sorted ??= [...this.#keys].sort();
    const wanted = hex(key);
    let [low, high] = [0, this.#sorted.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#sorted[middle] as string) < wanted) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

export function stripName({ table, index }: Source): string {
  return index ?? table;
}
