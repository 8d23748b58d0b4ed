// Joins. Each one extends the rows of its outer input with the columns of one inner table, and
// keeps the order of the outer rows.
//
//     Lookup Join     reads only the inner rows that match, through a key or an index
//     Hash Join       reads the inner table once into a hash table, keyed by the join columns
//     Nested Loop     the same with no join columns, so every pair of rows is a candidate
//
// A right or full join ends with the inner rows that matched nothing, so it never uses lookups.
// A hash join changes to lookups if the statement is running out of memory and there is an index.

import { isFerrisError } from '../../base/errors.ts';
import { type Conversion, convert } from '../expression/comparisons.ts';
import { formatConjunction } from '../plan/format-expression.ts';
import type { OperatorName, PlanNode } from '../plan/plan-node.ts';
import type { Relation } from '../plan/relation.ts';
import { PAUSE, type Steps } from '../requests.ts';
import { rowHashKey } from '../values/compare.ts';
import type { Row } from '../values/value.ts';
import { type Execution, hashEntryBytes, MemoryAccount, rowBytes } from './execution.ts';
import {
  BATCH_ROWS_MAX,
  findMatches,
  nullRow,
  Operator,
  type PlannedExpression,
  project,
  runUntilStopped,
  type Sink,
  withValues,
} from './operator.ts';
import type { JoinSink } from './scan.ts';

/** The inner input of a lookup join. */
export interface Lookup extends Operator {
  /** Finds the rows for each outer row, in order. Returns false if `sink` did. */
  lookUp(outerRows: Row[], sink: JoinSink, wanted: number): Steps<boolean>;
}

/** A hash join changes to lookups once the statement holds this share of its memory limit. */
const MEMORY_SHARE_MAX = 0.5;

export interface JoinInputs<Inner extends Operator> {
  readonly outer: Operator;
  readonly inner: Inner;
  /** The inner table. */
  readonly relation: Relation;
  /** The conditions that a candidate must also satisfy to be a match. */
  readonly conditions: readonly PlannedExpression[];
}

/** An equality between an expression of the outer rows and one of the inner rows. */
export interface HashKey {
  readonly outer: PlannedExpression;
  readonly inner: PlannedExpression;
  readonly conversion: Conversion;
  readonly condition: PlannedExpression;
}

abstract class Join<Inner extends Operator> extends Operator {
  readonly inputs: JoinInputs<Inner>;
  protected readonly isLeft: boolean;

  constructor(inputs: JoinInputs<Inner>) {
    super();
    this.inputs = inputs;
    this.isLeft = inputs.relation.join === 'left' || inputs.relation.join === 'full';
  }

  /** Sends the joined rows that may match, in the order of `outerRows`. */
  protected abstract findCandidates(
    outerRows: Row[],
    sink: JoinSink,
    wanted: number,
  ): Steps<boolean>;

  /** Receives the position of each match among the candidates that were sent last. */
  protected onMatch?(position: number): void;

  *run(sink: Sink, wanted: number): Steps<void> {
    yield* this.joinOuterRows(sink, wanted);
  }

  /** Returns false if `sink` did. */
  protected joinOuterRows(sink: Sink, wanted: number): Steps<boolean> {
    return runUntilStopped(this.inputs.outer, (rows) => this.joinBatch(rows, sink, wanted), wanted);
  }

  /** Joins one batch of outer rows. Returns false if `sink` did. */
  *joinBatch(outerRows: Row[], sink: Sink, wanted: number): Steps<boolean> {
    // A left join also returns each outer row that has no match. Its inner columns are still NULL.
    let firstUnmatched = 0;
    const unmatchedBefore = (owner: number): Row[] => {
      const unmatched = this.isLeft ? outerRows.slice(firstUnmatched, owner) : [];
      firstUnmatched = owner + 1;
      return unmatched;
    };
    const check: JoinSink = (rows, owners) =>
      this.#emitMatches(rows, owners, unmatchedBefore, sink);
    if (!(yield* this.findCandidates(outerRows, check, wanted))) return false;
    return yield* this.emit(unmatchedBefore(outerRows.length), sink);
  }

  *#emitMatches(
    candidates: Row[],
    owners: number[],
    unmatchedBefore: (owner: number) => Row[],
    sink: Sink,
  ): Steps<boolean> {
    const rows: Row[] = [];
    for (const match of yield* findMatches(this.inputs.conditions, candidates)) {
      rows.push(...unmatchedBefore(owners[match]!), candidates[match]!);
      this.onMatch?.(match);
    }
    return yield* this.emit(rows, sink);
  }
}

/**
 * Looks up the inner rows for a batch of outer rows. Complete keys take one round trip for the
 * whole batch. A range of an index takes one round trip for each outer row.
 */
export class LookupJoin extends Join<Lookup> {
  protected findCandidates(outerRows: Row[], sink: JoinSink, wanted: number): Steps<boolean> {
    return this.inputs.inner.lookUp(outerRows, sink, wanted);
  }

  explain(execution: Execution): PlanNode {
    const { outer, inner, conditions } = this.inputs;
    return this.planNode(execution, {
      operator: this.isLeft ? 'Lookup Left Join' : 'Lookup Join',
      detail: formatConjunction(conditions),
      inputs: [outer, inner],
      expressions: conditions,
    });
  }
}

const OPERATOR_NAMES: Record<Relation['join'], [hash: OperatorName, loop: OperatorName]> = {
  inner: ['Hash Join', 'Nested Loop'],
  cross: ['Hash Join', 'Nested Loop'],
  left: ['Hash Left Join', 'Nested Loop Left Join'],
  right: ['Hash Right Join', 'Nested Loop Right Join'],
  full: ['Hash Full Join', 'Nested Loop Full Join'],
};

/** A hash join, or a nested loop if there are no keys. */
export class HashJoin extends Join<Operator> {
  /** The same join by lookups, if that is possible. */
  fallback: LookupJoin | undefined;
  /** True once `fallback` has taken over. */
  #usesFallback = false;
  readonly #keys: readonly HashKey[];
  readonly #execution: Execution;
  readonly #memory: MemoryAccount;
  /** The inner rows by key, once they have been read. */
  #buckets: Map<string, Row[]> | undefined;
  /** In a right or full join, the inner rows that have had no match so far. */
  readonly #unmatched: Set<Row> | undefined;
  /** The inner row of each of the candidates that were sent last. */
  #candidates: Row[] = [];
  readonly #width: number;

  /** `width` is the number of values in a row of the query. */
  constructor(
    inputs: JoinInputs<Operator>,
    keys: readonly HashKey[],
    width: number,
    execution: Execution,
  ) {
    super(inputs);
    this.#width = width;
    if (inputs.relation.isPreserved) this.#unmatched = new Set();
    this.#keys = keys;
    this.#execution = execution;
    const purpose = `the join with ${inputs.relation.name || 'a subquery'}`;
    this.#memory = new MemoryAccount(execution, purpose, 'add an index on the join columns');
  }

  override *run(sink: Sink, wanted: number): Steps<void> {
    // If either input is empty, the other need not be read, so the cheaper one starts.
    const { outer, inner } = this.inputs;
    if (!this.isLeft && !this.#usesFallback && inner.estimate.cost < outer.estimate.cost)
      this.#buckets = yield* this.#readInner();
    const isEmpty = this.#buckets?.size === 0 && !this.#usesFallback;
    if ((isEmpty || (yield* this.joinOuterRows(sink, wanted))) && this.#unmatched) {
      this.#buckets ??= yield* this.#readInner();
      const { offset } = this.inputs.relation;
      const blank = nullRow(this.#width);
      const rows = Array.from(this.#unmatched, (values) => withValues(blank, offset, values));
      yield* this.emitAll(rows, sink);
    }
    this.#buckets = undefined;
    this.#unmatched?.clear();
    this.#candidates = [];
    this.#memory.release();
  }

  override *joinBatch(outerRows: Row[], sink: Sink, wanted: number): Steps<boolean> {
    // Another operator, such as a sort of the joined rows, may have come to need the memory.
    this.#usesFallback ||= this.fallback !== undefined && !this.#fits(0);
    if (!this.#usesFallback) this.#buckets ??= yield* this.#readInner();
    if (!this.#usesFallback) return yield* super.joinBatch(outerRows, sink, wanted);
    this.#buckets = undefined;
    this.#memory.release();
    return yield* this.fallback!.joinBatch(outerRows, (rows) => this.emit(rows, sink), wanted);
  }

  protected override onMatch(position: number): void {
    this.#unmatched?.delete(this.#candidates[position]!);
  }

  protected *findCandidates(outerRows: Row[], sink: JoinSink): Steps<boolean> {
    const { offset } = this.inputs.relation;
    const { isInterruptible } = this.#execution.context;
    if (isInterruptible) yield PAUSE;
    let rows: Row[] = [];
    let owners: number[] = [];
    for (const [owner, key] of (yield* this.#hashKeys('outer', outerRows)).entries()) {
      if (key === undefined) continue;
      for (const values of this.#buckets!.get(key) ?? []) {
        this.#candidates[rows.length] = values;
        rows.push(withValues(outerRows[owner]!, offset, values));
        if (owners.push(owner) < BATCH_ROWS_MAX) continue;
        if (!(yield* sink(rows, owners))) return false;
        if (isInterruptible) yield PAUSE;
        rows = [];
        owners = [];
      }
    }
    return yield* sink(rows, owners);
  }

  *#readInner(): Steps<Map<string, Row[]>> {
    const buckets = new Map<string, Row[]>();
    try {
      yield* this.inputs.inner.run((rows) => this.#addToBuckets(buckets, rows), Infinity);
    } catch (error) {
      // A filter has failed on some row, which lookups will test only if it has a match.
      if (this.fallback === undefined || !isFerrisError(error, 'FERRIS_SQL_INVALID')) throw error;
      this.#usesFallback = true;
    }
    return buckets;
  }

  *#addToBuckets(buckets: Map<string, Row[]>, rows: Row[]): Steps<boolean> {
    const { offset, columns } = this.inputs.relation;
    for (const [position, key] of (yield* this.#hashKeys('inner', rows)).entries()) {
      if (key === undefined && this.#unmatched === undefined) continue;
      const values = rows[position]!.slice(offset, offset + columns.length);
      const bytes = rowBytes(values);
      this.#usesFallback = this.fallback !== undefined && !this.#fits(bytes);
      if (this.#usesFallback) return false;
      this.#memory.add(bytes);
      this.#unmatched?.add(values);
      if (key === undefined) continue;
      const bucket = buckets.get(key);
      if (bucket === undefined) buckets.set(key, [values]);
      else bucket.push(values);
      if (bucket === undefined) this.#memory.add(hashEntryBytes(key));
    }
    return true;
  }

  #fits(bytes: number): boolean {
    const { memoryBytes, context } = this.#execution;
    return memoryBytes + bytes <= MEMORY_SHARE_MAX * context.limits.memoryBytesMax;
  }

  /** Returns each row's key, or undefined if the key contains a NULL, which equals nothing. */
  *#hashKeys(side: 'outer' | 'inner', rows: Row[]): Steps<(string | undefined)[]> {
    const expressions = this.#keys.map((key) => key[side]);
    return (yield* project(expressions, rows)).map((values) =>
      values.includes(null)
        ? undefined
        : rowHashKey(values.map((value, at) => convert(value, this.#keys[at]!.conversion))),
    );
  }

  explain(execution: Execution): PlanNode {
    const { outer, inner, conditions } = this.inputs;
    const expressions = [...this.#keys.map((key) => key.condition), ...conditions];
    const [hash, loop] = OPERATOR_NAMES[this.inputs.relation.join];
    return this.planNode(execution, {
      operator: this.#keys.length > 0 ? hash : loop,
      detail: formatConjunction(expressions),
      inputs: this.#usesFallback ? [outer, inner, this.fallback!.inputs.inner] : [outer, inner],
      expressions,
    });
  }
}
