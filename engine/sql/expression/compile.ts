// Compiles an expression to a tree of closures. Names, operators and affinities are resolved once
// per statement, so the only work for each row is the computation itself.
//
//   const { evaluate, hasSubquery } = compiled;
//   const value = hasSubquery ? yield* evaluateSteps(compiled, row) : evaluate(row);

import { invalid } from '../errors.ts';
import type { Steps } from '../requests.ts';
import type {
  Between,
  Binary,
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
import { comparisonAffinity } from '../values/affinity.ts';
import { ARITHMETIC, negate } from '../values/arithmetic.ts';
import { cast, isTrue, type Present, toInteger, toText } from '../values/convert.ts';
import type { Row, SqlValue } from '../values/value.ts';
import {
  compileBetween,
  compileComparison,
  compileInList,
  compileLogical,
  membershipTest,
  not,
  type Test,
} from './comparisons.ts';
import { compileCall, concat } from './functions.ts';
import { compileLike } from './like.ts';
import type { Evaluator, Operand, Scope, Subquery } from './scope.ts';
import { evaluateWithSubqueries, subqueryResult } from './subqueries.ts';

/** A compiled expression. If it has a subquery, it caches the result, and so serves only one run. */
export interface CompiledExpression extends Operand {
  /** If true, call `evaluateSteps` instead of `evaluate`. */
  readonly hasSubquery: boolean;
}

/** Compiles `expression`, resolving its names in `scope`. */
export function compileExpression(expression: Expression, scope: Scope): CompiledExpression {
  const compiler = new Compiler(scope);
  const { evaluate, affinity } = compiler.compile(expression);
  return { evaluate, affinity, hasSubquery: compiler.hasSubquery };
}

/** Evaluates any expression, and runs the subqueries that the evaluation reaches. */
export function evaluateSteps(expression: CompiledExpression, row: Row): Steps<SqlValue> {
  return evaluateWithSubqueries(expression.evaluate, row);
}

const UNARY: Record<Unary['operator'], (value: SqlValue) => SqlValue> = {
  '-': negate,
  // A unary plus keeps the value, but its result has no affinity.
  '+': (value) => value,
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
  readonly #scope: Scope;

  constructor(scope: Scope) {
    this.#scope = scope;
  }

  compile(node: Expression): Operand {
    switch (node.kind) {
      case 'literal':
        return constant(node.value);
      case 'parameter':
        return this.#scope.parameter(node);
      case 'column':
        return this.#adopt(this.#scope.column(node));
      case 'aggregate':
        if (this.#scope.aggregate) return this.#adopt(this.#scope.aggregate(node));
        throw invalid(`the aggregate function ${node.name}() is not allowed here`, node.span);
      case 'unary':
        return { evaluate: this.#apply(UNARY[node.operator], node.operand) };
      case 'cast': {
        const { type } = node;
        return {
          evaluate: this.#apply((value) => cast(value, type), node.operand),
          affinity: type,
        };
      }
      case 'collate':
        return { ...this.compile(node.operand), collation: node.collation };
      case 'binary':
        return { evaluate: this.#binary(node) };
      case 'between':
      case 'in-list':
      case 'in-select':
      case 'like':
        return { evaluate: this.#predicate(node) };
      case 'case':
        return { evaluate: this.#case(node) };
      case 'call':
        return compileCall(
          node,
          node.args.map((arg) => this.compile(arg)),
          this.#scope.environment,
        );
      case 'subquery': {
        const subquery = this.#subquery(node);
        const evaluate = subqueryResult(subquery, 1, (rows) => rows[0]?.[0] ?? null);
        return { evaluate, affinity: subquery.affinity };
      }
      case 'exists': {
        const subquery = this.#subquery(node);
        return { evaluate: subqueryResult(subquery, 1, (rows) => (rows.length > 0 ? 1n : 0n)) };
      }
    }
  }

  /** A name can resolve to an alias, whose expression may contain a subquery. */
  #adopt(operand: Operand | CompiledExpression): Operand {
    if ('hasSubquery' in operand && operand.hasSubquery) this.hasSubquery = true;
    return operand;
  }

  #evaluators(nodes: readonly Expression[]): Evaluator[] {
    return nodes.map((node) => this.compile(node).evaluate);
  }

  #apply(operation: (value: SqlValue) => SqlValue, node: Expression): Evaluator {
    const { evaluate } = this.compile(node);
    return (row) => operation(evaluate(row));
  }

  #binary(node: Binary): Evaluator {
    const { operator } = node;
    const { evaluate: left, affinity } = this.compile(node.left);
    const rightOperand = this.compile(node.right);
    const right = rightOperand.evaluate;
    if (operator === 'AND' || operator === 'OR') return compileLogical(operator, left, right);
    const operation = OPERATIONS[operator];
    if (!operation) {
      const test = compileComparison(operator as ComparisonOperator, affinity, rightOperand);
      return (row) => test(left(row), row);
    }
    return (row) => {
      const a = left(row);
      const b = right(row);
      return a === null || b === null ? null : operation(a, b);
    };
  }

  /** Compiles the operators that have a form with NOT. */
  #predicate(node: Between | InList | InSelect | Like): Evaluator {
    const { evaluate, affinity } = this.compile(node.operand);
    let test: Test;
    if (node.kind === 'between') {
      test = compileBetween(affinity, this.compile(node.low), this.compile(node.high));
    } else if (node.kind === 'like') {
      test = this.#like(node);
    } else if (node.kind === 'in-select') {
      const subquery = this.#subquery(node);
      const conversion = comparisonAffinity(affinity, subquery.affinity);
      const members = subqueryResult(subquery, Infinity, (rows) => {
        const values = rows.map((row) => row[0]!);
        return membershipTest(values, conversion);
      });
      test = (value, row) => members(row)(value);
    } else if (node.list.every(({ kind }) => kind === 'literal' || kind === 'parameter')) {
      const values = this.#evaluators(node.list).map((item) => item([]));
      test = membershipTest(values, comparisonAffinity(affinity, undefined));
    } else {
      test = compileInList(affinity, this.#evaluators(node.list));
    }
    if (node.negated) return (row) => not(test(evaluate(row), row));
    return (row) => test(evaluate(row), row);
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

  #case(node: Case): Evaluator {
    const operand = node.operand && this.compile(node.operand);
    const branches = node.branches.map((branch) => {
      const when = this.compile(branch.when);
      const test = operand
        ? compileComparison('=', operand.affinity, when)
        : (_: SqlValue, row: Row) => when.evaluate(row);
      return { test, result: this.compile(branch.result).evaluate };
    });
    const otherwise = node.otherwise ? this.compile(node.otherwise) : constant(null);
    return (row) => {
      const value = operand ? operand.evaluate(row) : null;
      for (const { test, result } of branches) {
        if (isTrue(test(value, row))) return result(row);
      }
      return otherwise.evaluate(row);
    };
  }

  #subquery({ kind, select, span }: ScalarSubquery | Exists | InSelect): Subquery {
    if (!this.#scope.subquery) throw invalid('a subquery is not allowed here', span);
    const subquery = this.#scope.subquery(select);
    if (kind !== 'exists' && subquery.columnCount !== 1) {
      const message = `the subquery must return one column, but it returns ${subquery.columnCount}`;
      throw invalid(message, select.span);
    }
    this.hasSubquery = true;
    return subquery;
  }
}

function constant(value: SqlValue): Operand {
  return { evaluate: () => value };
}
