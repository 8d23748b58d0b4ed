// Finds the parts of a condition that an index can answer.
//
// Such a part is a term: a key compared with a value that does not depend on the key's own row.
// `total > 20` is a term on the column `total`. `total + 1 > 21` is a term on the expression
// `total + 1`, so an index on the column cannot answer it.

import { isFerrisError } from '../../../base/errors.ts';
import { type Conversion, conversionFor } from '../../expression/comparisons.ts';
import { computed, type PlannedExpression } from '../../query/operator.ts';
import type { Steps } from '../../requests.ts';
import type { Expression, InList, InSelect, Literal, Parameter } from '../../syntax/ast.ts';
import { formatExpression } from '../../syntax/format-expression.ts';
import { expandRows } from '../../syntax/rows.ts';
import { isConstant, withoutCollate } from '../../syntax/walk.ts';
import {
  applyAffinity,
  type ComparisonAffinity,
  comparisonAffinity,
} from '../../values/affinity.ts';
import { type Collation, collationKey } from '../../values/collation.ts';
import type { Row, SqlValue } from '../../values/value.ts';
import { positionOf } from '../resolve/columns.ts';
import { COMMUTED, type Comparison, type Condition, WHERE } from '../resolve/conditions.ts';
import { intersects, type Relation } from '../resolve/relation.ts';
import type { QueryScope } from '../resolve/scope.ts';
import { expressionId, type KeyId } from './index-keys.ts';
import { globRanges, likeRanges } from './patterns.ts';

export interface Term {
  readonly key: KeyId;
  /** The column or expression that is compared, and the collation under which it is. */
  readonly operand: PlannedExpression;
  readonly collation: Collation;
  /** The name of the column, if the operand is one. */
  readonly column: string | undefined;
  readonly operator: Comparison | 'IN';
  /** One value, or the list of IN. With `list`, it is one expression that is only displayed. */
  readonly values: readonly PlannedExpression[];
  /** The values of IN, if they come from a subquery or are all constants. */
  readonly list?: {
    /** Infinity for a subquery. */
    readonly length: number;
    estimatedLength(): number;
    read(outer: Row): Steps<SqlValue[]>;
  };
  /** The conversion that the comparison applies to the values. */
  readonly affinity: ComparisonAffinity;
  /** The relations that the values depend on. They must be read before the column's table. */
  readonly needs: number;
  /** If the term is a bound that a pattern implies, the LIKE or GLOB, which EXPLAIN shows instead. */
  readonly pattern?: () => string;
  /** Set for the range of the BLOBs in a TEXT column, which is almost always empty. */
  readonly isUnlikely?: true;
}

/** Terms that are all true. If `isExact`, nothing else is required. */
export interface Alternative {
  readonly terms: readonly Term[];
  readonly isExact: boolean;
}

/** Expanding AND over OR multiplies the alternatives, so the expansion stops at this many. */
const ALTERNATIVES_MAX = 64;
/** The approximate heap size of the key range for one value of IN. */
const RANGE_BYTES = 300;
const NO_TERMS: readonly Alternative[] = [{ terms: [], isExact: false }];

/** Returns alternatives, at least one of which holds for each row that passes the condition. */
export function alternativesOf(condition: Condition, relation: Relation): readonly Alternative[] {
  const { test, expression, scope, cacheByOffset } = condition;
  if (!intersects(test.relations, relation.bit)) return NO_TERMS;
  cacheByOffset[relation.offset] ??= new TermFinder(relation, scope).expand(expression);
  return cacheByOffset[relation.offset] as readonly Alternative[];
}

export function isEquality({ operator }: Term): boolean {
  return operator === '=' || operator === 'IS';
}

export function isBound(term: Term): boolean {
  return term.operator !== 'IN' && !isEquality(term);
}

/** Reports whether two terms make the same comparison. */
function sameTerm(a: Term, b: Term): boolean {
  if (a.key !== b.key || a.operator !== b.operator) return false;
  const [x, y] = [a.values[0], b.values[0]];
  if (a.operator !== 'IN' && x!.slot !== undefined) return x!.slot === y!.slot;
  return a.operand.node === b.operand.node && x?.node === y?.node;
}

export function includesTerms(terms: readonly Term[], wanted: readonly Term[]): boolean {
  return wanted.every((term) => terms.some((other) => sameTerm(term, other)));
}

export function sameTerms(a: readonly Term[], b: readonly Term[]): boolean {
  return a.length === b.length && includesTerms(a, b);
}

/** Reports whether the planner can evaluate an expression, given a row of the `relations`. */
export function isComputable(value: PlannedExpression, relations = 0): boolean {
  const { hasSubquery, isVolatile } = value.compiled;
  return value.relations === relations && !value.isCorrelated && !hasSubquery && !isVolatile;
}

/** Returns the result of `evaluate`, unless it fails. The query reports that, if it gets that far. */
export function unlessFailing<T>(evaluate: () => T): T | undefined {
  try {
    return evaluate();
  } catch (error) {
    if (isFerrisError(error)) return undefined;
    throw error;
  }
}

/** Returns a term's values as an index would hold them, if they are known before the query runs. */
export function fixedValuesOf(term: Term): SqlValue[] | undefined {
  const { values, list, affinity, collation } = term;
  if (!values.every((value) => isComputable(value))) return undefined;
  const given = list
    ? (list.read([]).next().value as SqlValue[])
    : unlessFailing(() => values.map(({ compiled }) => compiled.evaluate([])));
  return given?.map((value) => collationKey(applyAffinity(value, affinity), collation));
}

/** Finds the terms on one stored table. */
export class TermFinder {
  readonly #relation: Relation;
  readonly #scope: QueryScope;
  readonly #findsExpressions: boolean;

  /** @param findsExpressions by default, true only if the table has an index on an expression */
  constructor(relation: Relation, scope: QueryScope, findsExpressions?: boolean) {
    this.#relation = relation;
    this.#scope = scope;
    this.#findsExpressions =
      findsExpressions ??
      relation.table!.indexes.some(({ parts }) => parts.some(({ column }) => column < 0));
  }

  /** Rewrites an expression as an OR of ANDs of terms, leaving out whatever is not a term. */
  expand(expression: Expression): readonly Alternative[] {
    const node = expandRows(expression);
    if (node.kind === 'between' && !node.negated)
      return both(
        this.#compare(node.operand, '>=', node.low),
        this.#compare(node.operand, '<=', node.high),
      );
    if (node.kind === 'in-list' && !node.negated) return only(this.#inList(node));
    if (node.kind === 'in-select' && !node.negated) return this.#inSelect(node);
    if (node.kind === 'like' && !node.negated)
      return this.#pattern(node, node.operand, node.pattern, node.escape);
    if (node.kind === 'call' && node.name === 'glob')
      return this.#pattern(node, node.args[1]!, node.args[0]!);
    if (node.kind !== 'binary') return NO_TERMS;
    if (COMMUTED[node.operator])
      return this.#compare(node.left, node.operator as Comparison, node.right);
    if (node.operator !== 'AND' && node.operator !== 'OR') return NO_TERMS;

    const left = this.expand(node.left);
    const right = this.expand(node.right);
    return node.operator === 'AND' ? both(left, right) : either(left, right);
  }

  #compare(
    leftNode: Expression,
    operator: Comparison,
    rightNode: Expression,
  ): readonly Alternative[] {
    if (!this.#mayBeKey(leftNode) && !this.#mayBeKey(rightNode)) return NO_TERMS;
    const left = this.#scope.plan(leftNode, WHERE);
    const right = this.#scope.plan(rightNode, WHERE);
    const conversion = conversionFor(left.compiled, right.compiled);
    return only(
      this.#term(left, operator, [right], conversion) ??
        this.#term(right, COMMUTED[operator]!, [left], conversion),
    );
  }

  #inList({ operand: node, list, span }: InList): Term | undefined {
    if (!this.#mayBeKey(node)) return undefined;
    const scope = this.#scope;
    const operand = scope.plan(node, WHERE);
    // SQLite ignores the affinity of the values in a list.
    const conversion = conversionFor(operand.compiled);
    if (!list.every(isConstant)) {
      const values = list.map((value) => scope.plan(value, WHERE));
      if (values.some(({ compiled }) => compiled.hasCollate)) return undefined;
      return this.#term(operand, 'IN', values, conversion);
    }
    // A list can be very long, so its constants do not each become an expression.
    scope.execution.planMemory.add(RANGE_BYTES * list.length);
    const format = (): string => formatExpression({ kind: 'row', elements: list, span }, scope);
    const term = this.#term(operand, 'IN', [computed(format, () => null)], conversion);
    const { length } = list;
    const read = (): Steps<SqlValue[]> => constantValues(list, scope.parameters);
    return term && { ...term, list: { length, estimatedLength: () => length, read } };
  }

  /** Finds the ranges that contain the matches of LIKE or GLOB on a TEXT column (patterns.ts). */
  #pattern(
    node: Expression,
    operandNode: Expression,
    patternNode: Expression,
    escapeNode?: Expression,
  ): readonly Alternative[] {
    const scope = this.#scope;
    const { columns, primaryKey, indexes } = this.#relation.table!;
    const position = positionOf(operandNode, this.#relation, scope) ?? -1;
    if (columns[position]?.type !== 'TEXT') return NO_TERMS;
    const parts = [primaryKey, ...indexes].flatMap((index) => index.parts);
    const indexed = parts.filter(({ column }) => column === position);
    // A plan that has read a parameter cannot be reused, so that is done only if it may help.
    const textOf = (value: Expression): string | undefined => {
      if (!isConstant(value)) return undefined;
      const mayRead = indexed.length > 0 || scope.execution.isExplained;
      const text =
        value.kind === 'literal' ? value.value : mayRead && scope.parameters[value.index];
      return typeof text === 'string' ? text : undefined;
    };
    const text = textOf(patternNode);
    const escapeCharacter = escapeNode && textOf(escapeNode);
    if (text === undefined || (escapeNode && escapeCharacter?.length !== 1)) return NO_TERMS;

    const isLike = node.kind === 'like';
    const hasOnlyBinary = indexed.length > 0 && indexed.every((part) => !part.collation);
    const collation = isLike && !hasOnlyBinary ? 'NOCASE' : 'BINARY';
    const ranges = isLike ? likeRanges(text, escapeCharacter, collation) : globRanges(text);
    if (ranges.length === 0) return NO_TERMS;
    const operand = scope.plan(operandNode, WHERE);
    const bound = (operator: Comparison, value: SqlValue): Term => {
      const limit = scope.plan({ kind: 'literal', value, span: node.span }, WHERE);
      const term = this.#term(operand, operator, [limit], { affinity: undefined, collation })!;
      return { ...term, pattern: () => formatExpression(node, scope) };
    };
    const alternatives = ranges.map(({ start, end }) => [bound('>=', start), bound('<', end)]);
    // A pattern also matches the bytes of a BLOB, and BLOBs sort after all text.
    if (columns[position].flexible)
      alternatives.push([{ ...bound('>=', new Uint8Array(0)), isUnlikely: true }]);
    return alternatives.map((terms) => ({ terms, isExact: false }));
  }

  /** For `(a, b) IN (SELECT x, y ...)`, `a` must be some `x` and `b` some `y`, but that is not enough. */
  #inSelect({ operand, select, span }: InSelect): readonly Alternative[] {
    const scope = this.#scope;
    const { subquery, subplan } = scope.planSubquery(select, WHERE);
    const elements = operand.kind === 'row' ? operand.elements : [operand];
    const width = elements.length;
    const terms = elements.flatMap((node, position) => {
      if (!this.#mayBeKey(node)) return [];
      const key = scope.plan(node, WHERE);
      const whole = { kind: 'subquery', select, span } as const;
      const shown = scope.plan(
        width > 1 ? { ...whole, element: { position, width } } : whole,
        WHERE,
      );
      const term = this.#term(
        key,
        'IN',
        [shown],
        conversionFor(key.compiled, subquery.columns[position]),
      );
      const read = (outer: Row): Steps<SqlValue[]> =>
        columnOf(subquery.run(outer, Infinity), position);
      const estimatedLength = (): number => subplan.estimate.rows;
      return term ? { ...term, list: { length: Infinity, estimatedLength, read } } : [];
    });
    return [{ terms, isExact: width === 1 && terms.length === 1 }];
  }

  #mayBeKey(node: Expression): boolean {
    const { kind } = withoutCollate(node);
    return kind === 'column' || (this.#findsExpressions && kind !== 'row' && kind !== 'subquery');
  }

  #term(
    operand: PlannedExpression,
    operator: Term['operator'],
    values: readonly PlannedExpression[],
    { affinity, collation }: Conversion,
  ): Term | undefined {
    const relation = this.#relation;
    const needs = values.reduce((union, value) => union | value.relations, 0);
    if (needs & relation.bit || !this.#mayBeKey(operand.node!)) return undefined;
    const key = expressionId(operand, collation, relation, this.#scope);
    if (key === undefined) return undefined;
    const column =
      operand.slot === undefined
        ? undefined
        : relation.table!.columns[operand.slot - relation.offset];
    // The comparison must not convert the key. As numbers, '7' and '07' are equal, but they are far
    // apart in an index of text.
    const holdsOnlyBlobs = column?.type === 'BLOB' && !column.flexible;
    const own = comparisonAffinity(operand.compiled.affinity, undefined);
    if (affinity !== undefined && affinity !== own && !holdsOnlyBlobs) return undefined;
    return { key, operand, collation, column: column?.name, operator, values, affinity, needs };
  }
}

function* constantValues(
  list: readonly (Literal | Parameter)[],
  parameters: readonly SqlValue[],
): Steps<SqlValue[]> {
  return list.map((item) =>
    item.kind === 'literal' ? item.value : (parameters[item.index] ?? null),
  );
}

function* columnOf(rows: Steps<Row[]>, position: number): Steps<SqlValue[]> {
  return (yield* rows).map((row) => row[position]!);
}

function only(term: Term | undefined): readonly Alternative[] {
  return term ? [{ terms: [term], isExact: true }] : NO_TERMS;
}

function both(left: readonly Alternative[], right: readonly Alternative[]): readonly Alternative[] {
  if (left.length * right.length > ALTERNATIVES_MAX) return both(left, NO_TERMS);
  return left.flatMap((a) =>
    right.map((b) => ({ terms: [...a.terms, ...b.terms], isExact: a.isExact && b.isExact })),
  );
}

function either(
  left: readonly Alternative[],
  right: readonly Alternative[],
): readonly Alternative[] {
  const all = [...left, ...right];
  const isUseful = all.length <= ALTERNATIVES_MAX && all.every(({ terms }) => terms.length > 0);
  return isUseful ? all : NO_TERMS;
}
