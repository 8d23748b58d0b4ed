// A copy of the cluster's committed keys, without their values. It gives each key a position and a
// name for the drawing; no statement reads from it.

import { DEFAULT_PREFIX } from '../../../../engine/sql/context.ts';
import type { KeyRange, Source, SqlWrite } from '../../../../engine/sql/requests.ts';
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
import { hex } from '../../../kit/engine.ts';
import { mergeStretches, type Relation, type Stretch, type Strip } from '../events.ts';
import { describeTable, describeView } from './schema.ts';

const DESCRIPTOR_PREFIX = hex(schemaKey(DEFAULT_PREFIX, 'table'));

export class KeySpace {
  /** Keys are in hexadecimal, which sorts like their bytes. */
  readonly #keys = new Set<string>();
  readonly #descriptors = new Map<string, Descriptor>();
  #sorted: string[] = [];
  /** The keys that `#sorted` lacks. Undefined after a delete, which requires a new sort. */
  #added: string[] | undefined = [];
  #strips: Strip[] | undefined;
  #schema: Relation[] | undefined;

  apply(writes: readonly SqlWrite[]): void {
    this.#strips = undefined;
    this.#schema = undefined;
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
      ...[...this.#descriptors.values()].filter(isView).map(describeView).sort(byName),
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
    const index = this.#tables
      .flatMap((table) => [table.primaryKey, ...table.indexes])
      .find(({ source: { table, index } }) => table === source.table && index === source.index);
    if (index === undefined) return [];
    const base = this.#rank(index.prefix);
    return mergeStretches(
      ranges.map(({ start, end }) => [this.#rank(start) - base, this.#rank(end) - base]),
    );
  }

  /** Returns a name such as `orders/7`. */
  describe(key: Uint8Array): string {
    return describeKey(key, this.#tables).text;
  }

  get #tables(): Table[] {
    return [...this.#descriptors.values()].filter(isTable);
  }

  #put(key: string, value: Uint8Array): void {
    if (!this.#keys.has(key)) this.#added?.push(key);
    this.#keys.add(key);
    if (key.startsWith(DESCRIPTOR_PREFIX))
      this.#descriptors.set(key, decodeDescriptor(DEFAULT_PREFIX, value));
  }

  #delete(key: string): void {
    this.#keys.delete(key);
    this.#added = undefined;
    this.#descriptors.delete(key);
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
    const { start, end } = prefixRange(index.prefix);
    return this.#rank(end) - this.#rank(start);
  }

  /** Returns the number of keys before `key`. */
  #rank(key: Uint8Array): number {
    if (this.#added?.length !== 0) {
      this.#sorted = (this.#added ? this.#sorted.concat(this.#added) : [...this.#keys]).sort();
      this.#added = [];
    }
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
