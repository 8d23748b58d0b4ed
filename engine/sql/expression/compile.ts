// Compiles an expression to a tree of closures. Names, operators and affinities are resolved once
// per statement, so the only work for each row is the computation itself.
//
//   const { evaluate, hasSubquery } = compiled;
//   const value = hasSubquery ? yield* evaluateSteps(compiled, row) : evaluate(row);

import { invalid, SqlError } from '../errors.ts';
import { DEFAULT_LIMITS } from '../limits.ts';
import type { Steps } from '../requests.ts';
import type {
  Between,
  Binary,
  Call,
  Case,
  ComparisonOperator,
  Exists,
  Expression,
  InList,
  InSelect,
  Like,
  ScalarSubquery,
  Unary,
} from '../syntax/ast.ts';
import { binary } from '../syntax/build.ts';
import { expandRows, rowElements, rowWidth } from '../syntax/rows.ts';
import { findNode, isConstant } from '../syntax/walk.ts';
import { ARITHMETIC, negate } from '../values/arithmetic.ts';
import type { Collation } from '../values/collation.ts';
import { cast, isTrue, type Present, toInteger, toText } from '../values/convert.ts';
import type { Row, SqlValue } from '../values/value.ts';
import {
  compileBetween,
  compileComparison,
  compileConjunction,
  compileInList,
  compileLogical,
  conversionFor,
  membershipTest,
  not,
  rowMembershipTest,
  type Test,
  type Truth,
} from './comparisons.ts';
import { concat } from './functions/text.ts';
import { compileCall, isVolatile } from './functions.ts';
import { compileLike } from './like.ts';
import type { Evaluator, Operand, Scope, Subquery } from './scope.ts';
import { evaluateWithSubqueries, subqueryResult } from './subqueries.ts';
import { WINDOW_FUNCTIONS } from './window-functions.ts';

/** A compiled expression. It keeps the results of subqueries until `Scope.onReset` fires. */
export interface CompiledExpression extends Operand {
  /** If true, call `evaluateSteps` instead of `evaluate`. */
  readonly hasSubquery: boolean;
  /** True if it calls a function such as `random`, so that two evaluations can differ. */
  readonly isVolatile?: boolean;
  /** True if it calls a function, which may reject its arguments. */
  readonly hasCall?: boolean;
}

/** The approximate heap size of a node with its closure, and of a constant in the list of IN. */
const NODE_BYTES = 400;
const LIST_ITEM_BYTES = 200;

/**
 * Compiles `expression`, resolving its names in `scope`.
 * @param isCondition true if the caller only tests whether the result is true
 */
export function compileExpression(
  expression: Expression,
  scope: Scope,
  isCondition = false,
): CompiledExpression {
  const compiler = new Compiler(scope);
  const { evaluate, affinity, collation, hasCollate, isJson } = compiler.compile(
    expression,
    isCondition,
  );
  const { hasSubquery, isVolatile, hasCall } = compiler;
  return { evaluate, affinity, collation, hasCollate, isJson, hasSubquery, isVolatile, hasCall };
}

/** Evaluates any expression, and runs the subqueries that the evaluation reaches. */
export function evaluateSteps(expression: CompiledExpression, row: Row): Steps<SqlValue> {
  return evaluateWithSubqueries(expression.evaluate, row);
}

const UNARY: Record<Exclude<Unary['operator'], '+'>, (value: SqlValue) => SqlValue> = {
  '-': negate,
  '~': (value) => (value === null ? null : ~toInteger(value)),
  NOT: not,
  'IS TRUE': (value) => (isTrue(value) ? 1n : 0n),
  'IS FALSE': (value) => not(value) ?? 0n,
};

/** The binary operators whose result is NULL if either operand is NULL, apart from comparisons. */
const OPERATIONS: Partial<Record<Binary['operator'], (a: Present, b: Present) => SqlValue>> = {
  ...ARITHMETIC,
  '||': (a, b) => concat([a, b]),
};

class Compiler {
  hasSubquery = false;
  isVolatile = false;
  hasCall = false;
  readonly #scope: Scope;
  /** The first COLLATE among the operands of the current node. */
  #collate: Collation | undefined;
  #sizeBytes = 0;

  constructor(scope: Scope) {
    this.#scope = scope;
  }

  /** Compiles a node. A COLLATE in any of its operands also applies to the node itself. */
  compile(node: Expression, isCondition = false): Operand {
    this.#reserve(NODE_BYTES);
    if (isConstant(node)) return this.#node(node);
    const earlier = this.#collate;
    this.#collate = undefined;
    const operand = this.#node(expandRows(node, this.#widthOf), isCondition);
    const collation = operand.hasCollate ? operand.collation : this.#collate;
    this.#collate = earlier ?? collation;
    return collation === undefined ? operand : { ...operand, collation, hasCollate: true };
  }

  /** An expression in a schema belongs to no statement, so it has the default limit to itself. */
  #reserve(bytes: number): void {
    this.#sizeBytes += bytes;
    if (this.#scope.memory) this.#scope.memory.add(bytes);
    else if (this.#sizeBytes > DEFAULT_LIMITS.memoryBytesMax)
      throw new SqlError('FERRIS_TOO_LARGE', 'the expression is too complex; simplify it');
  }

  #node(node: Expression, isCondition = false): Operand {
    const scope = this.#scope;
    switch (node.kind) {
      case 'literal':
        return node.unless && scope.hasColumn?.(node.unless)
          ? this.compile(node.unless)
          : constant(node.value);
      case 'parameter':
        return scope.parameter(node);
      case 'column':
        return this.#adopt(scope.column(node));
      case 'aggregate':
        if (scope.aggregate) return scope.aggregate(node);
        throw invalid(`the aggregate function ${node.name}() is not allowed here`, node.span);
      case 'window':
        if (scope.window) return scope.window(node);
        throw invalid(`the window function ${node.call.name}() is not allowed here`, node.span);
      case 'row':
        throw invalid('a row value can only be compared with another row', node.span);
      case 'unary':
        return this.#unary(node);
      case 'cast': {
        const { type } = node;
        const { evaluate, collation, isJson } = this.compile(node.operand);
        return {
          evaluate: (row) => cast(evaluate(row), type),
          affinity: type,
          collation,
          isJson: type === 'TEXT' ? isJson : undefined,
        };
      }
      case 'collate':
        return { ...this.compile(node.operand), collation: node.collation, hasCollate: true };
      case 'binary':
        return { evaluate: this.#binary(node, isCondition) };
      case 'between':
      case 'in-list':
      case 'in-select':
      case 'like': {
        const evaluate = this.#predicate(node);
        return { evaluate: node.negated ? (row) => not(evaluate(row)) : evaluate };
      }
      case 'case':
        return this.#case(node);
      case 'call':
        return this.#call(node);
      case 'subquery':
        return this.#scalarSubquery(node);
      case 'exists': {
        const subquery = this.#subquery(node);
        return {
          evaluate: subqueryResult(this.#scope, subquery, 1, (rows) => (rows.length > 0 ? 1n : 0n)),
        };
      }
    }
  }

  readonly #widthOf = (node: Expression): number =>
    node.kind === 'subquery' && !node.element
      ? this.#subquery(node).columns.length
      : rowWidth(node);

  /** A name can resolve to an alias, whose expression may contain a subquery. */
  #adopt(operand: Operand & Partial<CompiledExpression>): Operand {
    if (operand.hasSubquery) this.hasSubquery = true;
    if (operand.isVolatile) this.isVolatile = true;
    if (operand.hasCall) this.hasCall = true;
    return operand;
  }

  #unary({ operator, operand, unless, span }: Unary): Operand {
    if (unless && this.#scope.hasColumn?.(unless))
      return this.compile(binary(operand, 'IS', unless, span));
    const { evaluate, collation, isJson } = this.compile(operand);
    // A unary plus keeps the value, but its result has no affinity.
    if (operator === '+') return { evaluate, collation, isJson };
    const operation = UNARY[operator];
    return { evaluate: (row) => operation(evaluate(row)) };
  }

  #binary(node: Binary, isCondition: boolean): Evaluator {
    const { operator } = node;
    const isLogical = operator === 'AND' || operator === 'OR';
    const leftOperand = this.compile(node.left, isCondition && isLogical);
    const rightOperand = this.compile(node.right, isCondition && isLogical);
    const left = leftOperand.evaluate;
    const right = rightOperand.evaluate;
    if (isCondition && operator === 'AND') return compileConjunction(left, right);
    if (isLogical) return compileLogical(operator, left, right);
    const operation = OPERATIONS[operator];
    if (!operation) {
      const test = compileComparison(operator as ComparisonOperator, leftOperand, rightOperand);
      return (row) => test(left(row), row);
    }
    return (row) => {
      const a = left(row);
      const b = right(row);
      return a === null || b === null ? null : operation(a, b);
    };
  }

  #call(node: Call): Operand {
    const { name, span } = node;
    if (WINDOW_FUNCTIONS.has(name))
      throw invalid(`the window function ${name}() requires OVER`, span);
    this.hasCall = true;
    if (isVolatile(node)) this.isVolatile = true;
    const args = node.args.map((argument) => this.compile(argument));
    return compileCall(node, args, this.#scope.environment);
  }

  /** Compiles the operators that have a form with NOT, without the negation. */
  #predicate(node: Between | InList | InSelect | Like): Evaluator {
    const width = this.#widthOf(node.operand);
    if (width > 1 && node.kind === 'in-select') return this.#rowInSelect(node, width);
    if (width > 1 && node.kind === 'in-list' && node.list.length === 0) return () => 0n;
    const left = this.compile(node.operand);
    let test: Test;
    if (node.kind === 'between')
      test = compileBetween(left, this.compile(node.low), this.compile(node.high));
    else if (node.kind === 'like') test = this.#like(node);
    else if (node.kind === 'in-select') test = this.#inSelect(node, left);
    else test = this.#inList(node, left);
    const { evaluate } = left;
    return (row) => test(evaluate(row), row);
  }

  #inList({ list }: InList, left: Operand): Test {
    if (list.every(isConstant)) {
      this.#reserve(LIST_ITEM_BYTES * list.length);
      const readValues = (): SqlValue[] => list.map((item) => this.#node(item).evaluate([]));
      // The set is built when a row first needs it, which is never if an index answers the list.
      let test: ((value: SqlValue) => Truth) | undefined;
      this.#scope.onReset?.(() => {
        test = undefined;
      });
      return (value) => {
        test ??= membershipTest(readValues(), conversionFor(left));
        return test(value);
      };
    }
    const items = list.map((item) => this.compile(item));
    // SQLite reads a list of one constant as `=`, so only then does the item's COLLATE apply.
    if (
      list.length === 1 &&
      !findNode(list[0]!, (node) => node.kind === 'column' || 'select' in node)
    )
      return compileComparison('=', left, { ...items[0]!, affinity: undefined });
    return compileInList(
      left,
      items.map(({ evaluate }) => evaluate),
    );
  }

  #inSelect(node: InSelect, left: Operand): Test {
    const subquery = this.#subquery(node, 1);
    const conversion = conversionFor(left, subquery.columns[0]);
    const members = subqueryResult(this.#scope, subquery, Infinity, (rows) => {
      const values = rows.map((row) => row[0]!);
      return membershipTest(values, conversion);
    });
    return (value, row) => members(row)(value);
  }

  #rowInSelect(node: InSelect, width: number): Evaluator {
    const elements = rowElements(node.operand, width).map((element) => this.compile(element));
    const subquery = this.#subquery(node, width);
    const conversions = elements.map((element, at) => conversionFor(element, subquery.columns[at]));
    const members = subqueryResult(this.#scope, subquery, Infinity, (rows) =>
      rowMembershipTest(rows, conversions),
    );
    return (row) => members(row)(elements.map(({ evaluate }) => evaluate(row)));
  }

  #like(node: Like): Test {
    const patternOf = this.compile(node.pattern).evaluate;
    const escapeOf = node.escape && this.compile(node.escape).evaluate;
    // The pattern is usually the same for every row, so the last matcher is kept.
    let matches: (text: string) => boolean;
    let lastPattern: SqlValue = null;
    let lastEscape: SqlValue | undefined;
    return (value, row) => {
      const pattern = patternOf(row);
      const escaped = escapeOf?.(row);
      if (pattern === null || escaped === null) return null;
      if (pattern !== lastPattern || escaped !== lastEscape) {
        const escapeCharacter = escaped === undefined ? undefined : toText(escaped);
        matches = compileLike(toText(pattern), escapeCharacter, node.span);
        lastPattern = pattern;
        lastEscape = escaped;
      }
      if (value === null) return null;
      return matches(toText(value)) ? 1n : 0n;
    };
  }

  #case(node: Case): Operand {
    const operand = node.operand && this.compile(node.operand);
    const branches = node.branches.map((branch) => {
      const when = this.compile(branch.when);
      const test = operand
        ? compileComparison('=', operand, when)
        : (_: SqlValue, row: Row) => when.evaluate(row);
      return { test, result: this.compile(branch.result) };
    });
    const otherwise = node.otherwise ? this.compile(node.otherwise) : constant(null);
    const choose = (row: Row): Operand => {
      const value = operand ? operand.evaluate(row) : null;
      for (const { test, result } of branches) if (isTrue(test(value, row))) return result;
      return otherwise;
    };
    let chosen = otherwise;
    const evaluate: Evaluator = (row) => {
      chosen = choose(row);
      return chosen.evaluate(row);
    };
    return { evaluate, isJson: (row) => chosen.isJson?.(row) ?? false };
  }

  #scalarSubquery(node: ScalarSubquery): Operand {
    const { position = 0, width = 1 } = node.element ?? {};
    const subquery = this.#subquery(node, width);
    const firstRow = subqueryResult(this.#scope, subquery, 1, (rows) => rows[0]);
    const evaluate: Evaluator = (row) => firstRow(row)?.[position] ?? null;
    const { affinity, collation } = subquery.columns[position]!;
    // As in SQLite, only a subquery that is a row value passes on its collations.
    if (width > 1) return { evaluate, affinity, collation };
    return { evaluate, affinity, isJson: (row) => firstRow(row)?.[1] === 1n };
  }

  /** @param width the number of columns that the subquery must return, if that matters */
  #subquery({ kind, select, span }: ScalarSubquery | Exists | InSelect, width?: number): Subquery {
    if (!this.#scope.subquery) throw invalid('a subquery is not allowed here', span);
    const subquery = this.#scope.subquery(select, kind !== 'in-select');
    const { length } = subquery.columns;
    if (width !== undefined && length !== width) {
      const expected = width === 1 ? 'one column' : `${width} columns`;
      throw invalid(`the subquery must return ${expected}, but it returns ${length}`, select.span);
    }
    this.hasSubquery = true;
    return subquery;
  }
}

function constant(value: SqlValue): Operand {
  return { evaluate: () => value };
}
