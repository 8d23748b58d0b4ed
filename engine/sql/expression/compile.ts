// Compiles an expression to a closure. For a row:
//
//   const value = compiled.hasSubquery ? yield* evaluateSteps(compiled, row) : compiled.evaluate(row);
//   if (isTrue(value)) ...

import { unsupported } from '../errors.ts';
import type { Steps } from '../requests.ts';
import type { Expression } from '../syntax/ast.ts';
import type { Row, SqlValue } from '../values/value.ts';
import type { Operand, Scope } from './scope.ts';

/** A compiled expression. It caches subquery results, so it serves one execution of a statement. */
export interface CompiledExpression extends Operand {
  /** If true, call `evaluateSteps` instead of `evaluate`. */
  readonly hasSubquery: boolean;
}

/** Compiles `expression`, resolving its names in `scope`. */
export function compileExpression(expression: Expression, _scope: Scope): CompiledExpression {
  throw unsupported('expressions', expression.span);
}

/** Evaluates any expression, and runs the subqueries that the evaluation reaches. */
// biome-ignore lint/correctness/useYield: signature
export function* evaluateSteps(expression: CompiledExpression, row: Row): Steps<SqlValue> {
  return expression.evaluate(row);
}
