// Reads a table whose rows are computed. In `FROM posts, json_each(posts.tags)`, the argument
// depends on another table, so a Lookup Join calls the function for each row of that table.

import type { PlanNode } from '../plan/explain/plan-node.ts';
import type { Relation } from '../plan/resolve/relation.ts';
import { PAUSE, type Steps } from '../requests.ts';
import type { Row } from '../values/value.ts';
import type { Execution } from './execution.ts';
import { BATCH_ROWS_MAX, nullRow, Operator, project, type Sink, withValues } from './operator.ts';
import type { JoinSink } from './scan.ts';

export class FunctionScan extends Operator {
  readonly #relation: Relation;
  readonly #width: number;
  readonly #execution: Execution;

  /** `width` is the number of values in a row of the query. */
  constructor(relation: Relation, width: number, execution: Execution) {
    super();
    this.#relation = relation;
    this.#width = width;
    this.#execution = execution;
  }

  *run(sink: Sink): Steps<void> {
    yield* this.#read([nullRow(this.#width)], (rows) => this.emit(rows, sink));
  }

  /** Computes the rows for each outer row of a join, in order. Returns false if `sink` did. */
  lookUp(outerRows: Row[], sink: JoinSink): Steps<boolean> {
    return this.#read(outerRows, (rows, owners) => {
      this.actual.rows += rows.length;
      return sink(rows, owners);
    });
  }

  *#read(outerRows: Row[], sink: JoinSink): Steps<boolean> {
    const { call, args, offset } = this.#relation;
    const { definition, name, planView } = call!;
    const rows: Row[] = [];
    const owners: number[] = [];
    for (const [owner, values] of (yield* project(args, outerRows)).entries()) {
      for (const row of yield* definition.rows(
        values,
        this.#execution.context,
        name.span,
        planView,
      )) {
        rows.push(withValues(outerRows[owner]!, offset, row));
        if (owners.push(owner) < BATCH_ROWS_MAX) continue;
        if (!(yield* sink(rows.splice(0), owners.splice(0)))) return false;
        if (this.#execution.context.isInterruptible) yield PAUSE;
      }
    }
    return yield* sink(rows, owners);
  }

  explain(execution: Execution): PlanNode {
    const { call, args } = this.#relation;
    const list = args.map((argument) => argument.format()).join(', ');
    const detail = `on ${call!.name.text}${list && `(${list})`}`;
    return this.planNode(execution, { operator: 'Function Scan', detail, expressions: args });
  }
}
