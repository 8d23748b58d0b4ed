// Decides what happens when a key cannot be computed. A lookup or a hash join computes its key before
// it tests any condition, including one that was written to protect the key:
//
//     ON u.code = e.code OR (json_valid(e.body) AND u.id = e.body ->> 'user')
//                            ^ the guard                   ^ the key
//
// If a guard that needs only the same row is not true, the key matches nothing. Otherwise, the
// operator reads the rows without the key, and tests the conditions as they are written.

import { isValueError } from '../../errors.ts';
import { findMatches, type PlannedExpression } from '../../query/operator.ts';
import type { Steps } from '../../requests.ts';
import type { Expression } from '../../syntax/ast.ts';
import { findNode, splitAt } from '../../syntax/walk.ts';
import type { Row } from '../../values/value.ts';
import { CONDITION, type Condition, testsOf } from '../resolve/conditions.ts';
import type { QueryScope } from '../resolve/scope.ts';

/** The conditions of one step of a join, as guards of the keys that they contain. */
export class Guards {
  readonly #conditions: readonly Condition[];
  readonly #scope: QueryScope;
  /** Most keys never fail, so their guards are compiled on first use. */
  #inBranches: Map<PlannedExpression, PlannedExpression[]> | undefined;

  constructor(conditions: readonly Condition[], scope: QueryScope) {
    this.#conditions = conditions;
    this.#scope = scope;
  }

  /** Returns the rows that pass all of the conditions. */
  *filter(rows: Row[]): Steps<Row[]> {
    return (yield* findMatches(testsOf(this.#conditions), rows)).map((at) => rows[at]!);
  }

  /**
   * Reports whether a guard is not true for `row`.
   * @param missing the relations whose columns the row does not have
   * @param key if it is in a branch of an OR, the other parts of that branch are guards too
   */
  *exclude(row: Row, missing: number, key?: PlannedExpression): Steps<boolean> {
    const all = [...testsOf(this.#conditions), ...(key ? this.#branchGuards(key) : [])];
    const guards = all.filter(({ relations }) => (relations & missing) === 0);
    try {
      return (yield* findMatches(guards, [row])).length === 0;
    } catch (error) {
      if (isValueError(error)) return false;
      throw error;
    }
  }

  #branchGuards(key: PlannedExpression): PlannedExpression[] {
    this.#inBranches ??= new Map();
    const guards =
      this.#inBranches.get(key) ??
      this.#conditions
        .flatMap(({ expression }) => conjunctsAround(key, expression))
        .map((node) => this.#scope.plan(node, CONDITION));
    this.#inBranches.set(key, guards);
    return guards;
  }
}

/** Returns the other operands of every AND within `root` that contains `key`. */
function conjunctsAround(key: PlannedExpression, root: Expression): Expression[] {
  if (root.kind !== 'binary' || (root.operator !== 'AND' && root.operator !== 'OR')) return [];
  const operands = splitAt(root.operator, root);
  const own = operands.find((operand) => findNode(operand, (node) => node === key.node));
  if (own === undefined) return [];
  const others = root.operator === 'AND' ? operands.filter((operand) => operand !== own) : [];
  return [...others, ...conjunctsAround(key, own)];
}
