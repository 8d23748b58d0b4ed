// Gives each committed key a position and a name for the drawing; no statement reads from it.
// copied-keys.ts finds the positions for a cluster, and sampled-keys.ts for a store.

import { DEFAULT_PREFIX } from '../../../../engine/sql/context.ts';
import type { KeyRange, Source } from '../../../../engine/sql/requests.ts';
import { isTable, isView } from '../../../../engine/sql/storage/catalog.ts';
import { describeKey } from '../../../../engine/sql/storage/describe.ts';
import { decodeDescriptor } from '../../../../engine/sql/storage/descriptor.ts';
import { prefixRange, schemaKey } from '../../../../engine/sql/storage/keys.ts';
import {
  columnNames,
  type Descriptor,
  findIndex,
  type Index,
  type Table,
} from '../../../../engine/sql/storage/schema.ts';
import { mergeStretches, type Relation, type Stretch, type Strip } from '../events.ts';
import { describeTable, describeView } from './schema.ts';

export const DESCRIPTOR_PREFIX = schemaKey(DEFAULT_PREFIX, 'table');

export abstract class KeySpace {
  #decoded: Descriptor[] | undefined;
  #strips: Strip[] | undefined;
  #schema: Relation[] | undefined;

  protected abstract encodedDescriptors(): Iterable<Uint8Array>;

  /** Returns the number of the index's keys that are before `key`. */
  protected abstract rank(index: Index, key: Uint8Array): number;

  /** Must be called after a commit. */
  protected changed(): void {
    this.#decoded = undefined;
    this.#strips = undefined;
    this.#schema = undefined;
  }

  /** Every table, followed by its indexes. */
  get strips(): readonly Strip[] {
    this.#strips ??= this.#tables.flatMap((table) =>
      [table.primaryKey, ...table.indexes].map((index) => this.#stripOf(table, index)),
    );
    return this.#strips;
  }

  /** The tables and then the views, by name. */
  get schema(): readonly Relation[] {
    const byName = (a: Relation, b: Relation) => a.name.localeCompare(b.name, 'en');
    this.#schema ??= [
      ...this.#tables
        .map((table) => describeTable(table, this.#count(table.primaryKey)))
        .sort(byName),
      ...this.#descriptors.filter(isView).map(describeView).sort(byName),
    ];
    return this.#schema;
  }

  hasIndex(name: string): boolean {
    return this.#tables.some((table) => findIndex(table, name)?.state === 'readable');
  }

  /** The index of a constraint can share its name, and is then qualified by its table. */
  stripName({ table, index }: Source): string {
    if (index === undefined) return table;
    const isShared = this.#tables.some(
      ({ name, indexes }) =>
        name === index || (name !== table && indexes.some((other) => other.name === index)),
    );
    return isShared ? `${table}.${index}` : index;
  }

  /** Returns the positions of the ranges within a table or index. An uncommitted one has none. */
  locate(source: Source, ranges: readonly KeyRange[]): Stretch[] {
    const table = this.#tables.find(({ name }) => name === source.table);
    const index =
      source.index === undefined
        ? table?.primaryKey
        : table?.indexes.find((each) => each.source.index === source.index);
    if (index === undefined) return [];
    return mergeStretches(
      ranges.map(({ start, end }) => [this.rank(index, start), this.rank(index, end)]),
    );
  }

  /** Returns a name such as `orders/7`. */
  describe(key: Uint8Array): string {
    return describeKey(key, this.#tables).text;
  }

  /** In the order of their creation. */
  get #descriptors(): Descriptor[] {
    const idOf = (descriptor: Descriptor) => ('id' in descriptor ? descriptor.id : 0);
    this.#decoded ??= Array.from(this.encodedDescriptors(), (value) =>
      decodeDescriptor(DEFAULT_PREFIX, value),
    ).sort((a, b) => idOf(a) - idOf(b));
    return this.#decoded;
  }

  get #tables(): Table[] {
    return this.#descriptors.filter(isTable);
  }

  #stripOf(table: Table, index: Index): Strip {
    const keyCount = this.#count(index);
    const name = this.stripName(index.source);
    if (index === table.primaryKey) {
      const columns = table.columns.flatMap((column) => (column.hidden ? [] : column.name));
      return { name, kind: 'table', columns, keyCount };
    }
    const columns = columnNames(table, index.parts);
    const kind = index.state === 'readable' ? 'index' : 'unfinished index';
    return { name, kind, columns, keyCount };
  }

  #count(index: Index): number {
    return this.rank(index, prefixRange(index.prefix).end);
  }
}

/** Returns the length of the sorted list's prefix for which `isBefore` is true. */
export function countBefore<T>(sorted: readonly T[], isBefore: (item: T) => boolean): number {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isBefore(sorted[middle] as T)) low = middle + 1;
    else high = middle;
  }
  return low;
}
