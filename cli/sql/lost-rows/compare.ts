// Decides whether the live table has a restored row.
//
// A row is looked up by its primary key. If it has none, or the live table has another one, equal
// rows are counted instead: with three in the restored table and one in the live table, two are
// missing. Values are identical only if their types and bytes are, whatever the collation.

import { createHash } from 'node:crypto';
import { SQL_KEY_BYTES_MAX } from '../../../engine/sql/limits.ts';
import { keyValues } from '../../../engine/sql/modify/references.ts';
import { getKeys, type Steps } from '../../../engine/sql/requests.ts';
import { matchingKey } from '../../../engine/sql/storage/keys.ts';
import { rowDecoder, rowKeyOfEntry } from '../../../engine/sql/storage/rows.ts';
import {
  declaredKey,
  findColumn,
  type Index,
  type Table,
} from '../../../engine/sql/storage/schema.ts';
import { literal } from '../../../engine/sql/transfer/sqlite.ts';
import { applyAffinity } from '../../../engine/sql/values/affinity.ts';
import { rowHashKey } from '../../../engine/sql/values/compare.ts';
import type { Row } from '../../../engine/sql/values/value.ts';
import { runSteps, type TableCopy } from './table-copy.ts';

interface Compared {
  readonly values: Row;
  /** 'different' means that a live row has the same key, but other values. */
  readonly state: 'present' | 'different' | 'missing';
  /** Whether a missing row can have its hidden ID back. */
  readonly keepsId: boolean;
}

/** Counts the live rows that have the same values. */
interface Tally {
  /** The rows that have not been paired with a restored row. */
  unpaired: number;
  /** The live rows minus the restored rows. If it is positive, some of them are later writes. */
  surplus: number;
}

export class Comparison {
  readonly #table: TableCopy;
  /** The positions of the compared columns in the live table. */
  readonly #columns: number[];
  /** The positions of the restored table's primary key in a row. */
  readonly #key: number[];
  /** The live table's primary key, if it has the same columns. */
  readonly #index: Index | undefined;
  readonly #talliesByDigest = new Map<string, Tally>();
  readonly #talliesById = new Map<string, Tally>();
  #isCounted = false;
  #keepsIds = true;

  constructor(table: TableCopy) {
    const keyOf = (one: Table): number[] =>
      table.positionsOf(one, declaredKey(one)?.parts.map(({ column }) => column) ?? []);
    this.#table = table;
    this.#columns = table.columns.map((name) => findColumn(table.live, name));
    this.#key = keyOf(table.restored);
    this.#index = `${keyOf(table.live)}` === `${this.#key}` ? declaredKey(table.live) : undefined;
  }

  /** Compares a page of restored rows. Pass each row only once. */
  async compare(rows: readonly Row[]): Promise<Compared[]> {
    if (!this.#isCounted && !rows.every((row) => this.#hasKey(row))) await this.#count();
    const found = await this.lookUp(rows);
    return rows.map((values) => {
      const state = this.#hasKey(values) ? (found.get(values) ?? 'missing') : this.#pair(values);
      return { values, state, keepsId: this.#keepsIds };
    });
  }

  /** Returns the state of each row whose primary key is in the live table. */
  async lookUp(rows: readonly Row[]): Promise<Map<Row, Compared['state']>> {
    const { live, target } = this.#table;
    const states = new Map<Row, Compared['state']>();
    const index = this.#index;
    if (index === undefined) return states;
    const keys = new Map<Row, Uint8Array>();
    for (const row of rows) {
      const values = keyValues(this.#stored(row), this.#key);
      const key = values && matchingKey(index, values);
      if (key !== undefined && key.length <= SQL_KEY_BYTES_MAX) keys.set(row, key);
    }
    for (const [row, found] of await runSteps(target, () => readRows(live, index, keys))) {
      const other = this.#columns.map((column) => found[column] ?? null);
      states.set(row, this.#text(row) === this.#text(other) ? 'present' : 'different');
    }
    return states;
  }

  #hasKey(row: Row): boolean {
    return this.#index !== undefined && keyValues(row, this.#key) !== undefined;
  }

  /** Counts the live rows, and pairs those that have kept both their IDs and their values. */
  async #count(): Promise<void> {
    this.#isCounted = true;
    for await (const page of this.#table.liveRows())
      for (const row of page.filter((one) => !this.#hasKey(one))) {
        const { digest, id, equal = { unpaired: 0, surplus: 0 } } = this.#find(row);
        equal.unpaired++;
        equal.surplus++;
        this.#talliesByDigest.set(digest, equal);
        if (id !== undefined) this.#talliesById.set(id, equal);
      }
    if (this.#talliesByDigest.size === 0) return;
    const occupants = new Set<Tally>();
    for await (const page of this.#table.restoredRows())
      for (const row of page.filter((one) => !this.#hasKey(one))) {
        const { equal, occupant } = this.#find(row);
        if (equal !== undefined) equal.surplus--;
        if (occupant === undefined) continue;
        if (occupant === equal) occupant.unpaired--;
        else occupants.add(occupant);
      }
    this.#keepsIds = [...occupants].every((occupant) => this.#mayBeUpdate(occupant));
  }

  #pair(row: Row): Compared['state'] {
    const { equal, occupant } = this.#find(row);
    if (equal !== undefined && (equal === occupant || equal.unpaired-- > 0)) return 'present';
    return occupant !== undefined && this.#mayBeUpdate(occupant) ? 'different' : 'missing';
  }

  /** Rebuilding a table renumbers its rows, so a hidden ID identifies a row only in the original. */
  #mayBeUpdate(occupant: Tally): boolean {
    const { live, restored } = this.#table;
    return this.#key.length > 0 || (live.id === restored.id && occupant.surplus > 0);
  }

  /** Returns the tallies of the live rows that equal `row`, and of the live row that has its ID. */
  #find(row: Row): {
    digest: string;
    id: string | undefined;
    equal: Tally | undefined;
    occupant: Tally | undefined;
  } {
    const digest = createHash('sha256').update(this.#text(row)).digest('binary');
    const key = this.#table.rowid ? row.slice(-1) : keyValues(this.#stored(row), this.#key);
    const id = key?.length ? rowHashKey(key) : undefined;
    const occupant = id === undefined ? undefined : this.#talliesById.get(id);
    return { digest, id, equal: this.#talliesByDigest.get(digest), occupant };
  }

  #text(row: Row): string {
    return this.#stored(row).map(literal).join();
  }

  /** Converts values as an INSERT would. That changes them only if a column's type has changed. */
  #stored(row: Row): Row {
    const { columns } = this.#table.live;
    return this.#columns.map((column, i) => applyAffinity(row[i] ?? null, columns[column]?.type));
  }
}

/** Reads the rows that have these keys in a unique index. */
function* readRows<T>(table: Table, index: Index, keys: Map<T, Uint8Array>): Steps<Map<T, Row>> {
  const values = yield* getKeys(index.source, [...keys.values()]);
  const mapFound = <R>(convert: (key: Uint8Array, value: Uint8Array) => R): Map<T, R> =>
    new Map(
      [...keys].flatMap(([item, key], i) => (values[i] ? [[item, convert(key, values[i])]] : [])),
    );
  if (index.id === 0) return mapFound(rowDecoder(table));
  const rowKeys = mapFound((key, value) => rowKeyOfEntry(table, index, key, value));
  return yield* readRows(table, table.primaryKey, rowKeys);
}
