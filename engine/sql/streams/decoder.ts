// Turns the writes of a commit into changes to tables (storage/keys.ts has the layout of the keys).
//
//     put     (0, 'table', name)          createTable, renameTable, addColumn and so on
//     delete  (0, 'table', name)          dropTable, unless the commit renames the table
//     put     (table ID, 0, key...)       put
//     delete  (table ID, 0, key...)       delete
//     range delete of (table ID, ...)     deleteAll
//     any other key                       nothing
//
// 1. A row can be decoded only with the schema of its own time. The decoder starts with the tables
//    as of one position, and must be given every later commit in order.
// 2. It never guesses. A write that it cannot interpret becomes an `unreadable` change.

import { covers } from '../../api/subscription.ts';
import { equalBytes, sharedPrefixBytes, show } from '../../base/bytes.ts';
import { isFerrisError } from '../../base/errors.ts';
import { readBatch } from '../../lsm/batch.ts';
import type { LoggedCommit } from '../../lsm/change-log.ts';
import { KIND_DELETE, KIND_DELETE_RANGE, KIND_PUT } from '../../lsm/entry.ts';
import { type KeySpan, spansMeet, successor } from '../../lsm/key-span.ts';
import type { TableChange } from '../api/types.ts';
import { toResultObject } from '../api/values.ts';
import { DEFAULT_PREFIX } from '../context.ts';
import { isTable } from '../storage/catalog.ts';
import { decodeValues, ValueReader } from '../storage/codec.ts';
import { decodeDescriptor } from '../storage/descriptor.ts';
import { dataPrefix, prefixRange, schemaKey } from '../storage/keys.ts';
import { foldName } from '../storage/schema.ts';
import type { Row } from '../values/value.ts';
import {
  alterations,
  keyColumns,
  layoutOf,
  readKey,
  rowOf,
  type TableLayout,
} from './table-layout.ts';

/** A write to the keys of a table that no SQL statement makes, and that has no meaning as rows. */
interface UnreadableChange {
  readonly type: 'unreadable';
  /** Undefined if the key belongs to no known table. */
  readonly table: string | undefined;
  readonly reason: string;
}

export type DecodedChange = TableChange | UnreadableChange;

type Writes = Pick<LoggedCommit, 'writes' | 'openEnded'>;

export class ChangeDecoder {
  /** The start of the key of every descriptor. */
  readonly catalogPrefix: Uint8Array;
  readonly #prefix: Uint8Array;
  readonly #tables = new Map<number, TableLayout>();
  readonly #reader = new ValueReader();
  #changes: DecodedChange[] = [];
  /** The descriptors that the rest of the current commit writes. */
  #upcoming: Uint8Array[] = [];

  /** @param tables the tables as of the position before the first commit */
  constructor(tables: Iterable<TableLayout> = [], prefix: Uint8Array = DEFAULT_PREFIX) {
    this.#prefix = prefix;
    this.catalogPrefix = schemaKey(prefix, 'table');
    for (const table of tables) this.#tables.set(table.id, table);
  }

  /** The tables after the last commit. */
  get tables(): TableLayout[] {
    return [...this.#tables.values()];
  }

  /** Adds an entry of the database that the commits follow. It ignores all but descriptors. */
  load(key: Uint8Array, value: Uint8Array): void {
    const table = startsWith(key, this.catalogPrefix) && this.#layoutIn(value);
    if (table) this.#tables.set(table.id, table);
  }

  /** Returns the changes of the next commit, in the order in which it made them. */
  decode({ writes, openEnded }: Writes): DecodedChange[] {
    this.#changes = [];
    this.#upcoming = [];
    readBatch(writes, (kind, key, value) => {
      if (kind === KIND_PUT && startsWith(key, this.catalogPrefix)) this.#upcoming.push(value);
    });
    let index = 0;
    readBatch(writes, (kind, key, value) => {
      const end = openEnded.includes(index++) ? undefined : value;
      try {
        if (kind === KIND_DELETE_RANGE) this.#deleteRange({ start: key, end });
        else if (startsWith(key, this.catalogPrefix)) this.#writeDescriptor(kind, key, value);
        else if (startsWith(key, this.#prefix)) this.#writeRow(kind, key, value);
      } catch (error) {
        if (!isFerrisError(error)) throw error;
        this.#unreadable(undefined, `key ${show(key)} cannot be decoded (${error.message})`);
      }
    });
    return this.#changes;
  }

  #writeRow(kind: number, key: Uint8Array, value: Uint8Array): void {
    const reader = this.#reader;
    reader.reset(key, this.#prefix.length);
    const id = reader.isAtEnd ? null : reader.value();
    if (typeof id !== 'bigint' || id === 0n || reader.isAtEnd || reader.value() !== 0n) return;
    const table = this.#tables.get(Number(id));
    if (table === undefined) {
      if (kind !== KIND_DELETE) this.#unreadable(undefined, `no table has the ID ${id}`);
      return;
    }
    const primaryKey = readKey(table, reader);
    if (!reader.isAtEnd) this.#unreadable(table, `key ${show(key)} is longer than a primary key`);
    else if (kind === KIND_PUT) this.#putRow(table, [...primaryKey, ...decodeValues(value)]);
    else if (kind !== KIND_DELETE) this.#unreadable(table, 'a row was merged or given a TTL');
    else {
      const deleted = toResultObject(primaryKey, keyColumns(table));
      this.#changes.push({ type: 'delete', table: table.name, key: deleted });
    }
  }

  #putRow(known: TableLayout, stored: Row): void {
    // Adding a generated column rewrites the rows before it writes the descriptor.
    const table = stored.length > known.fields.length ? this.#upcomingLayout(known) : known;
    if (table === undefined || stored.length > table.fields.length) {
      this.#unreadable(known, 'a row has more fields than its table');
      return;
    }
    if (table !== known) this.#define(table);
    const key = toResultObject(stored, keyColumns(table));
    this.#changes.push({ type: 'put', table: table.name, key, row: rowOf(table, stored) });
  }

  #writeDescriptor(kind: number, key: Uint8Array, value: Uint8Array): void {
    if (kind === KIND_PUT) this.#upcoming.shift();
    else if (kind !== KIND_DELETE) {
      this.#unreadable(undefined, 'a descriptor was merged or given a TTL');
      return;
    }
    const table = kind === KIND_PUT ? this.#layoutIn(value) : undefined;
    const old = this.tables.find((each) => equalBytes(this.#descriptorKey(each), key));
    // A table whose descriptor reappears under another name is being renamed.
    if (old && old.id !== table?.id && !this.#upcomingLayout(old)) this.#drop(old);
    if (table !== undefined) this.#define(table);
  }

  #deleteRange(span: KeySpan): void {
    for (const table of this.tables) {
      const rows = prefixRange(dataPrefix(this.#prefix, table.id, 0));
      const descriptor = this.#descriptorKey(table);
      if (spansMeet(span, { start: descriptor, end: successor(descriptor) })) this.#drop(table);
      else if (!spansMeet(span, rows)) continue;
      else if (covers(span, rows)) this.#changes.push({ type: 'deleteAll', table: table.name });
      else this.#unreadable(table, 'a range delete removed some of its keys');
    }
  }

  #define(table: TableLayout): void {
    const old = this.#tables.get(table.id);
    this.#tables.set(table.id, table);
    const columns = [...table.columns];
    const changes: TableChange[] | undefined = old
      ? alterations(old, table)
      : [{ type: 'createTable', table: table.name, columns, keyColumns: keyColumns(table) }];
    if (changes === undefined) this.#unreadable(table, 'its descriptor was replaced');
    else this.#changes.push(...changes);
  }

  #drop({ id, name }: TableLayout): void {
    this.#tables.delete(id);
    this.#changes.push({ type: 'dropTable', table: name });
  }

  #unreadable(table: TableLayout | undefined, reason: string): void {
    this.#changes.push({ type: 'unreadable', table: table?.name, reason });
  }

  /** Returns the next layout that the current commit gives a table, if any. */
  #upcomingLayout({ id }: TableLayout): TableLayout | undefined {
    return this.#upcoming.map((value) => this.#layoutIn(value)).find((each) => each?.id === id);
  }

  /** Returns undefined for the descriptor of a view or of a missing table. */
  #layoutIn(value: Uint8Array): TableLayout | undefined {
    const descriptor = decodeDescriptor(this.#prefix, value);
    return isTable(descriptor) ? layoutOf(descriptor) : undefined;
  }

  #descriptorKey({ name }: TableLayout): Uint8Array {
    return schemaKey(this.#prefix, 'table', foldName(name));
  }
}

export function startsWith(key: Uint8Array, prefix: Uint8Array): boolean {
  return sharedPrefixBytes(key, prefix) === prefix.length;
}
