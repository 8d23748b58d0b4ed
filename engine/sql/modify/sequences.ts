// AUTOINCREMENT, which promises that each generated ID is larger than every ID inserted before.
//
// Blocks of IDs (ids.ts) cannot keep that promise, because connections use their blocks in any
// order. Such a table therefore has a sequence, as in SQLite: one key with the largest ID so far,
// which an INSERT reads and writes in its own transaction. The IDs are exactly SQLite's, and the
// cost is that concurrent inserts into the table conflict on that key.

import type { SqlContext } from '../context.ts';
import { getKeys, rangeAfter, type SqlWrite, type Steps, scanPage } from '../requests.ts';
import { CATALOG, isTable, listRelations } from '../storage/catalog.ts';
import { decodeValues, encodeValues } from '../storage/codec.ts';
import { encodeKey, prefixRange } from '../storage/keys.ts';
import type { Table } from '../storage/schema.ts';
import { INTEGER_MAX, type Row } from '../values/value.ts';
import { type IdGenerator, locateCounter, outOfIds } from './ids.ts';
import type { PendingWrites } from './pending-writes.ts';

/** The IDs of one INSERT into an AUTOINCREMENT table. */
export class SequenceIds implements IdGenerator {
  readonly #context: SqlContext;
  readonly #table: Table;
  readonly #pending: PendingWrites;
  readonly #stored: bigint | undefined;
  #sequence: bigint;
  /** The largest ID that a row may have. UPDATE can put it above the sequence. */
  #largest = 0n;
  #hasReadTable = false;

  /** @param stored the result of `readCounter` */
  constructor(
    context: SqlContext,
    table: Table,
    pending: PendingWrites,
    stored: bigint | undefined,
  ) {
    this.#context = context;
    this.#table = table;
    this.#pending = pending;
    this.#stored = stored;
    this.#sequence = stored ?? 0n;
  }

  *next(): Steps<bigint> {
    const { primaryKey } = this.#table;
    const { source, prefix } = primaryKey;
    if (!this.#hasReadTable) {
      const above = rangeAfter(prefixRange(prefix), encodeKey(primaryKey, [this.#sequence]));
      const [last] = yield* scanPage(source, above, 1, true);
      if (last !== undefined) this.written(decodeValues(last[0], prefix.length)[0] as bigint);
      this.#hasReadTable = true;
    }
    const id = (this.#largest > this.#sequence ? this.#largest : this.#sequence) + 1n;
    if (id > INTEGER_MAX) throw outOfIds(this.#table);
    this.#pending.assumeAbsent(encodeKey(primaryKey, [id]));
    return id;
  }

  /** As in SQLite, a row advances the sequence even if a conflict then skips it. */
  offered(id: bigint): void {
    if (id > this.#sequence) this.#sequence = id;
  }

  written(id: bigint): void {
    if (id > this.#largest) this.#largest = id;
  }

  save(): void {
    if (this.#sequence !== this.#stored)
      this.#pending.add(sequenceWrite(this.#context, this.#table, this.#sequence));
  }
}

/** Returns the rows of sqlite_sequence: the name of each table that has a sequence, and its value. */
export function* readSequences(context: SqlContext): Steps<Row[]> {
  const tables = (yield* listRelations(context))
    .filter(isTable)
    .filter((table) => table.autoincrement);
  const keys = tables.map((table) => locateCounter(context, table).key);
  const values = yield* getKeys(CATALOG, keys);
  return tables.flatMap(({ name }, i) => {
    const value = values[i];
    return value === undefined ? [] : [[name, ...decodeValues(value)]];
  });
}

/** Returns the write that sets a table's sequence, or without a value, removes it. */
export function sequenceWrite(context: SqlContext, table: Table, value?: bigint): SqlWrite {
  if (value === undefined) return { kind: 'delete', ...locateCounter(context, table) };
  return { kind: 'put', ...locateCounter(context, table), value: encodeValues([value]) };
}
