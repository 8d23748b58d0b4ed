// Turns stored entries into rows of a query. Most of the cost of a row is in decoding it, so each
// column is decoded only when it is needed:
//
//     SELECT name FROM users WHERE score = 7 AND city = 'Oslo'
//
//     decode score ──> score = 7? ──> decode city ──> city = 'Oslo'? ──> decode name
//
// The conditions are tested on one reused row, which is copied only if it passes all of them.

import type { ByteRange } from '../../base/bytes.ts';
import { isValueError } from '../errors.ts';
import type { Evaluator } from '../expression/scope.ts';
import type { AccessPath } from '../plan/optimize/access-path.ts';
import type { Relation } from '../plan/resolve/relation.ts';
import { ColumnReader } from '../storage/rows.ts';
import { isTrue } from '../values/convert.ts';
import type { Row } from '../values/value.ts';
import { nullRow, type PlannedExpression } from './operator.ts';

/** A condition, and the reader of those of its columns that no earlier condition uses. */
interface Stage {
  readonly columns: ColumnReader | undefined;
  readonly evaluate: Evaluator;
}

export class RowBuilder {
  /** True once a condition has raised an error. The row is kept, for the Filter to test again. */
  hasFailed = false;
  readonly #stages: readonly Stage[];
  readonly #rest: ColumnReader | undefined;
  readonly #tested: Row;

  /** @param conditions if there are any, the rows must not extend the rows of another table */
  constructor(
    { table, offset, usedColumns }: Relation,
    path: AccessPath,
    width: number,
    conditions: readonly PlannedExpression[],
  ) {
    const index = path.kind === 'covering index' ? path.storedIndex : table!.primaryKey;
    const undecoded = new Set(usedColumns);
    const readerOf = (columns: readonly number[]): ColumnReader | undefined => {
      const needed = columns.filter((column) => undecoded.delete(column));
      return needed.length > 0 ? new ColumnReader(table!, index, needed, offset) : undefined;
    };
    this.#stages = conditions.map(({ compiled, slots }) => ({
      columns: readerOf(slots!.map((slot) => slot - offset)),
      evaluate: compiled.evaluate,
    }));
    this.#rest = readerOf([...undecoded]);
    this.#tested = conditions.length > 0 ? nullRow(width) : [];
  }

  /** Returns a copy of `outer` with the entry's columns, or undefined if a condition is not true. */
  build(key: Uint8Array, value: ByteRange, outer: Row): Row | undefined {
    const stages = this.#stages;
    const tested = stages.length > 0 ? this.#tested : outer;
    for (let i = 0; i < stages.length; i++) {
      const { columns, evaluate } = stages[i]!;
      columns?.read(key, value, tested);
      try {
        if (!isTrue(evaluate(tested))) return undefined;
      } catch (error) {
        if (!isValueError(error)) throw error;
        this.hasFailed = true;
      }
    }
    const row = tested.slice();
    this.#rest?.read(key, value, row);
    return row;
  }
}
