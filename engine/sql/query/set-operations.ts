// Set operations. UNION ALL streams one input after the other. UNION, INTERSECT and EXCEPT remove
// duplicates, so they read all of their inputs before they return a row.

import type { PlanNode } from '../plan/explain/plan-node.ts';
import type { Steps } from '../requests.ts';
import type { SetOperator } from '../syntax/ast.ts';
import { ascending, type Collations, collatedHashKey, compareRows } from '../values/order.ts';
import type { Row } from '../values/value.ts';
import { type Execution, hashEntryBytes, MemoryAccount, rowBytes } from './execution.ts';
import { Operator, runUntilStopped, type Sink } from './operator.ts';

/** UNION ALL. */
export class Append extends Operator {
  readonly #inputs: readonly Operator[];

  constructor(inputs: readonly Operator[]) {
    super();
    this.#inputs = inputs;
  }

  *run(sink: Sink, wanted: number): Steps<void> {
    for (const input of this.#inputs)
      if (!(yield* runUntilStopped(input, (rows) => this.emit(rows, sink), wanted))) return;
  }

  explain(execution: Execution): PlanNode {
    return this.planNode(execution, { operator: 'Append', inputs: this.#inputs });
  }
}

/** UNION, INTERSECT or EXCEPT, applied to the inputs from left to right. NULLs are equal. */
export class SetOperation extends Operator {
  readonly #operator: SetOperator;
  readonly #inputs: readonly Operator[];
  readonly #collations: Collations;
  readonly #memory: MemoryAccount;

  constructor(
    operator: SetOperator,
    inputs: readonly Operator[],
    collations: Collations,
    execution: Execution,
  ) {
    super();
    this.#operator = operator;
    this.#inputs = inputs;
    this.#collations = collations;
    this.#memory = new MemoryAccount(execution, operator, 'select fewer rows or columns');
  }

  run(sink: Sink): Steps<void> {
    return this.#memory.releaseAfter(this.#combine(sink));
  }

  *#combine(sink: Sink): Steps<void> {
    /** Each distinct row, with the position of the last input that contained it. */
    const result = new Map<string, { row: Row; lastInput: number }>();
    for (const [position, input] of this.#inputs.entries()) {
      const operator = position === 0 ? 'UNION' : this.#operator;
      const apply = (row: Row): void => {
        const key = collatedHashKey(row, this.#collations);
        const entry = result.get(key);
        if (operator === 'EXCEPT') result.delete(key);
        else if (operator === 'INTERSECT' && entry) entry.lastInput = position;
        else if (operator === 'UNION' && entry?.lastInput !== position) {
          if (entry === undefined) this.#memory.add(hashEntryBytes(key) + rowBytes(row));
          // Of equal rows such as 1 and 1.0, SQLite returns the first one in the last input.
          result.set(key, { row, lastInput: position });
        }
      };
      yield* input.run((rows) => {
        for (const row of rows) apply(row);
        return true;
      }, Infinity);
      if (operator !== 'INTERSECT') continue;
      for (const [key, { lastInput }] of result) if (lastInput < position) result.delete(key);
    }
    // SQL promises no order here, but SQLite returns the rows sorted and queries rely on it.
    const order = ascending(this.#collations);
    const rows = Array.from(result.values(), ({ row }) => row);
    rows.sort((a, b) => compareRows(order, a, b));
    yield* this.emitAll(rows, sink);
  }

  explain(execution: Execution): PlanNode {
    return this.planNode(execution, {
      operator: 'HashSetOp',
      detail: this.#operator,
      inputs: this.#inputs,
    });
  }
}
