// Reads a table through an access path. This is the only operator that reads stored rows.
//
//     operator           finds entries with          then
//     Seq Scan           a scan of the table
//     Key Range Scan     scans of the primary key
//     Key Lookup         one get per batch
//     Index Only Scan    scans of an index (*)
//     Index Scan         scans of an index (*)       one get per batch, for the rows
//
//     (*) or one get per batch, if the condition gives every column of a unique index
//
// The first batch is as small as LIMIT allows. If a filter discards rows, later batches double.

import { hex } from '../../base/bytes.ts';
import { FerrisError } from '../../base/errors.ts';
import { type AccessPath, formatKeyConditions, termsOf } from '../plan/access-path.ts';
import type { IndexAdvice, OperatorName, PlanNode } from '../plan/plan-node.ts';
import type { Relation } from '../plan/relation.ts';
import {
  rangeAfter,
  type Source,
  type SqlRequest,
  type Steps,
  type StoredValues,
  scanPage,
} from '../requests.ts';
import { indexDecoder, type RowDecoder, rowDecoder, rowKeyOfEntry } from '../storage/rows.ts';
import type { Table } from '../storage/schema.ts';
import { isTrue } from '../values/convert.ts';
import type { Row } from '../values/value.ts';
import type { Execution } from './execution.ts';
import { hasSingleKey, lookupKeys, scanRanges, singleKey } from './key-ranges.ts';
import {
  BATCH_ROWS_MAX,
  nullRow,
  Operator,
  type PlannedExpression,
  type Sink,
  withValues,
} from './operator.ts';

/** Receives joined rows. `owners[i]` is the position of the outer row that `rows[i]` extends. */
export type JoinSink = (rows: Row[], owners: number[]) => Steps<boolean>;

/** An entry of the path's index. A lookup has no value until its batch is read. */
interface Found {
  readonly owner: number;
  readonly key: Uint8Array;
  value: Uint8Array | undefined;
}

export class Scan extends Operator {
  /** Looks for a better index. It is called only by EXPLAIN. */
  advise: (() => IndexAdvice | undefined) | undefined;
  readonly #relation: Relation;
  readonly #table: Table;
  readonly #path: AccessPath;
  readonly #hasSingleKey: boolean;
  readonly #blank: Row;
  readonly #decode: RowDecoder;
  /** Reports whether an entry can pass the Filter above this scan. */
  #screen: ((entry: Found) => boolean) | undefined;

  /** `width` is the number of values in a row of the query. */
  constructor(relation: Relation, path: AccessPath, width: number) {
    super();
    this.#relation = relation;
    this.#table = relation.table!;
    this.#path = path;
    this.#hasSingleKey = hasSingleKey(path);
    this.#blank = nullRow(width);
    this.#decode =
      path.kind === 'covering index'
        ? indexDecoder(this.#table, path.storedIndex)
        : rowDecoder(this.#table, relation.usedColumns);
  }

  /**
   * Most of the cost of a row is in decoding it, so the scan first decodes only the columns of the
   * filter's `conditions`, and skips a row that the filter would discard. EXPLAIN still counts it.
   */
  screenWith(conditions: readonly PlannedExpression[]): void {
    const { offset, usedColumns } = this.#relation;
    const tests = conditions.filter(
      ({ compiled, slots }) => slots && !compiled.hasSubquery && !compiled.isVolatile,
    );
    if (tests.length === 0 || this.#path.kind === 'covering index') return;
    const columns = new Set(tests.flatMap(({ slots }) => slots!.map((slot) => slot - offset)));
    if (columns.size === usedColumns.size) return;
    const decode = rowDecoder(this.#table, columns);
    this.#screen = ({ key, value }) => {
      const row = withValues(this.#blank, offset, decode(key, value!));
      for (const { compiled } of tests) if (!isTrue(compiled.evaluate(row))) return false;
      return true;
    };
  }

  run(sink: Sink, wanted: number): Steps<void> {
    return this.#hasSingleKey ? this.#readOne(sink) : this.#readAll(sink, wanted);
  }

  /** Finds the rows for each outer row of a join, in order. Returns false if `sink` did. */
  lookUp(outerRows: Row[], sink: JoinSink, wanted: number): Steps<boolean> {
    const count: JoinSink = (rows, owners) => {
      this.actual.rows += rows.length;
      return sink(rows, owners);
    };
    return this.#read(outerRows, count, Math.max(wanted, outerRows.length));
  }

  /** Makes the same requests as `#readAll`, without the cost of forming batches. */
  *#readOne(sink: Sink): Steps<void> {
    const path = this.#path;
    let key = singleKey(path, this.#blank);
    if (key === undefined) return;
    let value = ((yield this.#get(path.index.source, [key])) as StoredValues)[0];
    if (value === undefined) return;
    if (path.kind === 'index') {
      key = rowKeyOfEntry(this.#table, path.storedIndex, key, value);
      value = ((yield this.#get(this.#table.primaryKey.source, [key])) as StoredValues)[0];
      if (value === undefined) throw missingRow(this.#table, path);
    }
    const row = withValues(this.#blank, this.#relation.offset, this.#decode(key, value));
    yield* this.emit([row], sink);
  }

  *#readAll(sink: Sink, wanted: number): Steps<void> {
    yield* this.#read([this.#blank], (rows) => this.emit(rows, sink), wanted);
  }

  *#read(outerRows: Row[], sink: JoinSink, wanted: number): Steps<boolean> {
    const path = this.#path;
    let batch: Found[] = [];
    let batchSize = Math.min(wanted, BATCH_ROWS_MAX);
    const flush = (): Steps<boolean> => {
      const full = batch;
      batch = [];
      batchSize = Math.min(2 * batchSize, BATCH_ROWS_MAX);
      return this.#sendBatch(full, outerRows, sink);
    };

    for (let owner = 0; owner < outerRows.length; owner++) {
      if (path.isLookup) {
        for (const key of yield* lookupKeys(path, outerRows[owner]!)) {
          batch.push({ owner, key, value: undefined });
          if (batch.length === batchSize && !(yield* flush())) return false;
        }
        continue;
      }
      for (let range of yield* scanRanges(this.#table, path, outerRows[owner]!)) {
        this.actual.conflictRanges++;
        for (;;) {
          const limit = batchSize - batch.length;
          const page = yield* scanPage(path.index.source, range, limit, path.reverse);
          this.actual.roundTrips++;
          this.actual.keys += page.length;
          for (const entry of page) batch.push({ owner, key: entry[0], value: entry[1] });
          if (page.length < limit) break;
          range = rangeAfter(range, page[limit - 1]![0], path.reverse);
          if (!(yield* flush())) return false;
        }
      }
    }
    return batch.length === 0 || (yield* flush());
  }

  /** Completes the reads for a batch, decodes its rows and sends them to `sink`. */
  *#sendBatch(batch: Found[], outerRows: Row[], sink: JoinSink): Steps<boolean> {
    const path = this.#path;
    const table = this.#table;
    const mayRepeat = outerRows.length > 1;
    let entries = batch;
    if (path.isLookup) entries = yield* this.#fetch(path.index.source, entries, mayRepeat);
    if (path.kind === 'index') {
      const references = entries.map(({ owner, key, value }) => ({
        owner,
        key: rowKeyOfEntry(table, path.storedIndex, key, value!),
        value: undefined,
      }));
      entries = yield* this.#fetch(table.primaryKey.source, references, mayRepeat);
      if (entries.length < references.length) throw missingRow(table, path);
    }
    if (this.#screen !== undefined) {
      const { length } = entries;
      entries = entries.filter(this.#screen);
      this.actual.rows += length - entries.length;
    }
    const { offset } = this.#relation;
    const rows = entries.map(({ owner, key, value }) =>
      withValues(outerRows[owner]!, offset, this.#decode(key, value!)),
    );
    const owners = entries.map(({ owner }) => owner);
    return yield* sink(rows, owners);
  }

  /** Reads the values of `entries` in one round trip, and returns the entries that exist. */
  *#fetch(source: Source, entries: Found[], mayRepeat: boolean): Steps<Found[]> {
    if (entries.length === 0) return entries;
    // Many outer rows of a join can refer to one key, which is then requested only once.
    const keys: Uint8Array[] = [];
    const requested = mayRepeat ? new Map<string, number>() : undefined;
    const positions = entries.map(({ key }) => {
      if (requested === undefined) return keys.push(key) - 1;
      const name = hex(key);
      if (!requested.has(name)) requested.set(name, keys.push(key) - 1);
      return requested.get(name)!;
    });

    const values = (yield this.#get(source, keys)) as StoredValues;
    for (let at = 0; at < entries.length; at++) entries[at]!.value = values[positions[at]!];
    return entries.filter(({ value }) => value !== undefined);
  }

  /** Returns the request for `keys`, and counts it. */
  #get(source: Source, keys: Uint8Array[]): SqlRequest {
    this.actual.roundTrips++;
    this.actual.keys += keys.length;
    this.actual.conflictRanges += keys.length;
    return { kind: 'get', source, keys };
  }

  explain(execution: Execution): PlanNode {
    const path = this.#path;
    const table = this.#table;
    const condition = formatKeyConditions(path);
    const words = [
      path.reverse && 'backward',
      path.kind !== 'primary key' && `using ${path.index.name}`,
      `on ${table.name}`,
      this.#relation.hasAlias && this.#relation.name,
      condition && `(${condition})`,
    ];
    const node = this.planNode(execution, {
      operator: operatorName(path),
      detail: words.filter(Boolean).join(' '),
      expressions: termsOf(path).flatMap((term) => term.values),
    });
    const advice = this.advise?.();
    return advice ? { ...node, advice } : node;
  }
}

function missingRow(table: Table, { index }: AccessPath): FerrisError {
  const message = `index ${index.name} refers to a row that is not in ${table.name}; drop the index and create it again`;
  return new FerrisError('FERRIS_CORRUPTION', message);
}

function operatorName(path: AccessPath): OperatorName {
  if (path.kind === 'index') return 'Index Scan';
  if (path.kind === 'covering index') return 'Index Only Scan';
  if (path.isLookup) return 'Key Lookup';
  return termsOf(path).length > 0 ? 'Key Range Scan' : 'Seq Scan';
}
