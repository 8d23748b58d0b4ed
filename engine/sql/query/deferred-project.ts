// The select list of a query with a top-N sort. Result columns with a function or a subquery can be
// slow or fail, so they are computed only for the rows that pass LIMIT:
//
//     SELECT id, json(body) FROM jobs ORDER BY created LIMIT 1
//
//     into the sort     id, NULL, created, followed by the input row
//     after LIMIT       id, json(body)
//
// An input row can be far larger than its results, as in `length(body)`. If the sort has no room for
// such rows, their results are computed before it.

import type { PlanNode } from '../plan/explain/plan-node.ts';
import type { Steps } from '../requests.ts';
import type { Row, SqlValue } from '../values/value.ts';
import { type Execution, rowBytes } from './execution.ts';
import {
  computed,
  explainSubplans,
  Operator,
  type PlannedExpression,
  project,
  type Sink,
} from './operator.ts';
import { Sort, type SortKey } from './sort.ts';

/** The input rows in a sort may take this share of the memory limit. */
const MEMORY_SHARE_MAX = 1 / 8;

const PLACEHOLDER = /* @__PURE__ */ computed(
  () => 'NULL',
  () => null,
);

/** Reports whether the value at position `column` of the sorted rows is worth deferring. */
export function isDeferrable(
  { compiled }: PlannedExpression,
  column: number,
  keys: readonly SortKey[],
): boolean {
  return (compiled.hasCall || compiled.hasSubquery) && !keys.some((key) => key.column === column);
}

export class DeferredProject extends Operator {
  /** The top-N sort of this operator's rows. */
  readonly sort: Sort;
  readonly #input: Operator;
  readonly #values: readonly PlannedExpression[];
  /** The values with a placeholder for each deferred one. */
  readonly #early: readonly PlannedExpression[];
  readonly #execution: Execution;

  /** @param values the result columns, followed by the sort keys that are not among them */
  constructor(
    input: Operator,
    values: readonly PlannedExpression[],
    keys: readonly SortKey[],
    execution: Execution,
  ) {
    super();
    this.sort = new Sort(this, keys, true, execution);
    this.#input = input;
    this.#values = values;
    this.#early = values.map((value, at) => (isDeferrable(value, at, keys) ? PLACEHOLDER : value));
    this.#execution = execution;
  }

  /** Returns the expression that computes a column from a sorted row, if the column is deferred. */
  completion(column: number): PlannedExpression | undefined {
    if (this.#early[column] !== PLACEHOLDER) return undefined;
    const { length } = this.#values;
    const { compiled, subplans, format } = this.#values[column]!;
    const evaluate = (row: Row): SqlValue =>
      row.length > length ? compiled.evaluate(row.slice(length)) : row[column]!;
    // A sort key shares the subqueries of an alias that it uses, and EXPLAIN lists them once.
    const own = subplans.filter((plan) => !this.#early.some((e) => e.subplans.includes(plan)));
    return { ...computed(format, evaluate), compiled: { ...compiled, evaluate }, subplans: own };
  }

  run(sink: Sink, wanted: number): Steps<void> {
    return this.#input.run((rows) => this.#compute(rows, sink), wanted);
  }

  *#compute(rows: Row[], sink: Sink): Steps<boolean> {
    const { memoryBytesMax } = this.#execution.context.limits;
    const rowBytesMax = (MEMORY_SHARE_MAX * memoryBytesMax) / this.sort.heldRowsMax;
    const hasRoom = rows.every((row) => rowBytes(row) <= rowBytesMax);
    const results = yield* project(hasRoom ? this.#early : this.#values, rows);
    if (hasRoom) for (let at = 0; at < rows.length; at++) results[at]!.push(...rows[at]!);
    return yield* this.emit(results, sink);
  }

  explain(execution: Execution): PlanNode {
    const node = this.#input.explain(execution);
    node.children.push(...explainSubplans(this.#early, execution));
    return node;
  }
}
