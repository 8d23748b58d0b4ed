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

import { ByteRange, copyAt } from '../../base/bytes.ts';
import { FerrisError } from '../../base/errors.ts';
import { isValueError } from '../errors.ts';
import type { IndexAdvice, OperatorName, PlanNode } from '../plan/explain/plan-node.ts';
import {
  type AccessPath,
  formatKeyConditions,
  termsOf,
  withoutTerms,
} from '../plan/optimize/access-path.ts';
import type { Guards } from '../plan/optimize/guards.ts';
import type { Relation } from '../plan/resolve/relation.ts';
import {
  type Entry,
  type EntryReader,
  type KeyRange,
  rangeAfter,
  type Source,
  type SqlRequest,
  type Steps,
  type StoredValues,
} from '../requests.ts';
import { rowKeyOfEntry } from '../storage/rows.ts';
import type { Table } from '../storage/schema.ts';
import type { Row } from '../values/value.ts';
import type { Execution } from './execution.ts';
import {
  type GuardTest,
  hasSingleKey,
  lookupKeys,
  scanRanges,
  singleKey,
  UnusableTerm,
} from './key-ranges.ts';
import { nullRow, Operator, type PlannedExpression, type Sink } from './operator.ts';
import { RowBuilder } from './row-builder.ts';

/** Receives joined rows. `owners[i]` is the position of the outer row that `rows[i]` extends. */
export type JoinSink = (rows: Row[], owners: number[]) => Steps<boolean>;

/** A key to read for an outer row. It has no value until its batch is read. */
interface Found {
  readonly owner: number;
  readonly key: Uint8Array;
  value: Uint8Array | undefined;
}

/** Passes a value that is already a view. */
const whole = new ByteRange();

export class Scan extends Operator {
  /** Looks for a better index. It is called only by EXPLAIN. */
  advise: (() => IndexAdvice | undefined) | undefined;
  readonly #relation: Relation;
  readonly #table: Table;
  readonly #path: AccessPath;
  readonly #hasSingleKey: boolean;
  readonly #blank: Row;
  readonly #guards: Guards;
  readonly #isGuarded: GuardTest = (value, outer) =>
    this.#guards.exclude(outer, this.#relation.bit, value);
  #rows: RowBuilder;

  /** `width` is the number of values in a row of the query. */
  constructor(relation: Relation, path: AccessPath, width: number, guards: Guards) {
    super();
    this.#guards = guards;
    this.#relation = relation;
    this.#table = relation.table!;
    this.#path = path;
    this.#hasSingleKey = hasSingleKey(path);
    this.#blank = nullRow(width);
    this.#rows = new RowBuilder(relation, path, width, []);
  }

  /**
   * Tests the first `conditions` of the Filter above this scan while decoding, and returns a
   * function that lists those that the Filter must still test. EXPLAIN counts the discarded rows as
   * rows of the scan.
   */
  screenWith(conditions: readonly PlannedExpression[]): () => readonly PlannedExpression[] {
    const end = conditions.findIndex(
      ({ compiled, slots }) => !slots || compiled.hasSubquery || compiled.isVolatile,
    );
    const tests = end < 0 ? conditions : conditions.slice(0, end);
    if (tests.length > 0)
      this.#rows = new RowBuilder(this.#relation, this.#path, this.#blank.length, tests);
    const rest = conditions.slice(tests.length);
    return () => (this.#rows.hasFailed ? conditions : rest);
  }

  run(sink: Sink, wanted: number): Steps<void> {
    return this.#hasSingleKey ? this.#readOne(sink) : this.#readAll(sink, wanted);
  }

  /** Finds the rows for each outer row of a join, in order. Returns false if `sink` did. */
  lookUp(outerRows: Row[], sink: JoinSink, wanted: number): Steps<boolean> {
    const count: JoinSink = (rows, owners) => {
      this.actual.rows += rows.length;
      this.probe?.emit(rows);
      return sink(rows, owners);
    };
    return this.#read(outerRows, count, Math.max(wanted, outerRows.length));
  }

  /** Makes the same requests as `#readAll`, without the cost of forming batches. */
  *#readOne(sink: Sink): Steps<void> {
    const path = this.#path;
    let key: Uint8Array | undefined;
    try {
      key = singleKey(path, this.#blank);
    } catch (error) {
      if (!isValueError(error)) throw error;
      return yield* this.#readAll(sink, 1);
    }
    if (key === undefined) return;
    let value = this.#counted(yield { kind: 'get', source: path.index.source, keys: [key] })[0];
    if (value === undefined) return;
    if (path.kind === 'index') {
      key = rowKeyOfEntry(this.#table, path.storedIndex, key, value);
      const { source } = this.#table.primaryKey;
      value = this.#counted(yield { kind: 'get', source, keys: [key] })[0];
      if (value === undefined) throw missingRow(this.#table, path);
    }
    const row = this.#rows.build(key, whole.set(value), this.#blank);
    if (row === undefined) this.actual.rows++;
    else yield* this.emit([row], sink);
  }

  *#readAll(sink: Sink, wanted: number): Steps<void> {
    yield* this.#read([this.#blank], (rows) => this.emit(rows, sink), wanted);
  }

  *#read(outerRows: Row[], sink: JoinSink, wanted: number, path = this.#path): Steps<boolean> {
    const { source } = path.index;
    const { reverse } = path;
    let batch = new Batch(this.#table, path, this.#rows, outerRows);
    let batchSize = Math.min(wanted, this.batchRowsMax);
    const flush = (): Steps<boolean> => {
      const full = batch;
      batch = new Batch(this.#table, path, this.#rows, outerRows);
      batchSize = Math.min(2 * batchSize, this.batchRowsMax);
      return this.#sendBatch(full, outerRows.length > 1, sink);
    };

    for (let owner = 0; owner < outerRows.length; owner++) {
      const outer = outerRows[owner]!;
      let keys: Uint8Array[] = [];
      let ranges: KeyRange[] = [];
      try {
        if (path.isLookup) keys = yield* lookupKeys(path, outer, this.#isGuarded);
        else ranges = yield* scanRanges(this.#table, path, outer, this.#isGuarded);
      } catch (thrown) {
        if (!(thrown instanceof UnusableTerm)) throw thrown;
        if (batch.size > 0 && !(yield* flush())) return false;
        const wider = withoutTerms(path, (term) => term === thrown.term);
        const test: JoinSink = (rows) => this.#testAsWritten(rows, owner, sink);
        if (!(yield* this.#read([outer], test, 1, wider))) return false;
      }
      for (const key of keys) {
        batch.size = batch.lookups.push({ owner, key, value: undefined });
        if (batch.size === batchSize && !(yield* flush())) return false;
      }
      for (let range of ranges) {
        this.actual.conflictRanges++;
        for (;;) {
          const { start, end } = range;
          const limit = batchSize - batch.size;
          batch.owner = owner;
          const request: SqlRequest = {
            kind: 'scan',
            source,
            start,
            end,
            reverse,
            limit,
            reader: batch,
          };
          const page = (yield request) as Entry[];
          for (const entry of page) batch.read(entry[0], whole.set(entry[1]));
          this.actual.roundTrips++;
          this.actual.keys += limit - (batchSize - batch.size);
          if (batch.size < batchSize) break;
          range = rangeAfter(range, page.at(-1)![0], reverse);
          if (!(yield* flush())) return false;
        }
      }
    }
    return batch.size === 0 || (yield* flush());
  }

  /** Filters the rows that were read without one of the path's terms (plan/optimize/guards.ts). */
  *#testAsWritten(rows: Row[], owner: number, sink: JoinSink): Steps<boolean> {
    const matches = yield* this.#guards.filter(rows);
    return yield* sink(matches, new Array(matches.length).fill(owner));
  }

  /** Completes the reads for a batch, and sends its rows to `sink`. */
  *#sendBatch(batch: Batch, mayRepeat: boolean, sink: JoinSink): Steps<boolean> {
    const { path } = batch;
    const table = this.#table;
    if (path.isLookup) {
      const found = yield* this.#fetch(path.index.source, batch.lookups, mayRepeat);
      for (const { owner, key, value } of found) batch.addEntry(owner, key, whole.set(value!));
    }
    if (batch.failure !== undefined) throw batch.failure;
    if (path.kind === 'index') {
      const found = yield* this.#fetch(table.primaryKey.source, batch.references, mayRepeat);
      if (found.length < batch.references.length) throw missingRow(table, path);
      for (const { owner, key, value } of found) batch.addRow(owner, key, whole.set(value!));
    }
    this.actual.rows += batch.discarded;
    return yield* sink(batch.rows, batch.owners);
  }

  /** Reads the values of `entries` in one round trip, and returns the entries that exist. */
  *#fetch(source: Source, entries: Found[], mayRepeat: boolean): Steps<Found[]> {
    if (entries.length === 0) return entries;
    // Many outer rows of a join can refer to one key, which is then requested only once.
    const keys: Uint8Array[] = [];
    const requested = mayRepeat ? new Map<string, number>() : undefined;
    const positions = entries.map(({ key }) => {
      if (requested === undefined) return keys.push(key) - 1;
      const name = key.toHex();
      if (!requested.has(name)) requested.set(name, keys.push(key) - 1);
      return requested.get(name)!;
    });

    const values = this.#counted(yield { kind: 'get', source, keys });
    for (let at = 0; at < entries.length; at++) entries[at]!.value = values[positions[at]!];
    return entries.filter(({ value }) => value !== undefined);
  }

  /** Counts the response to a `get` request, and returns it. */
  #counted(response: unknown): StoredValues {
    const values = response as StoredValues;
    this.actual.roundTrips++;
    this.actual.keys += values.length;
    this.actual.conflictRanges += values.length;
    return values;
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

/** Collects the rows of one batch. It decodes each entry at once, so the driver need not copy it. */
class Batch implements EntryReader {
  /** The number of keys to look up, or of entries that scans have returned. */
  size = 0;
  /** The position of the outer row whose range is being scanned. */
  owner = 0;
  /** The number of rows that a condition has discarded. */
  discarded = 0;
  /** The first error of `read`. It is thrown later, so that it passes through the executor. */
  failure: unknown;
  readonly lookups: Found[] = [];
  /** The keys of the rows to which the entries of an index refer. */
  readonly references: Found[] = [];
  readonly rows: Row[] = [];
  readonly owners: number[] = [];
  readonly path: AccessPath;
  readonly #table: Table;
  readonly #builder: RowBuilder;
  readonly #outerRows: readonly Row[];

  constructor(table: Table, path: AccessPath, builder: RowBuilder, outerRows: readonly Row[]) {
    this.#table = table;
    this.path = path;
    this.#builder = builder;
    this.#outerRows = outerRows;
  }

  read(key: Uint8Array, value: ByteRange): void {
    this.size++;
    try {
      if (this.failure === undefined) this.addEntry(this.owner, key, value);
    } catch (error) {
      this.failure = error;
    }
  }

  /** Adds an entry of the path's index. */
  addEntry(owner: number, key: Uint8Array, value: ByteRange): void {
    const { path } = this;
    if (path.kind === 'index') {
      const bytes = copyAt(value.bytes, value.start, value.end);
      const rowKey = rowKeyOfEntry(this.#table, path.storedIndex, key, bytes);
      this.references.push({ owner, key: rowKey, value: undefined });
    } else this.addRow(owner, key, value);
  }

  addRow(owner: number, key: Uint8Array, value: ByteRange): void {
    const row = this.#builder.build(key, value, this.#outerRows[owner]!);
    if (row === undefined) this.discarded++;
    else {
      this.rows.push(row);
      this.owners.push(owner);
    }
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
