// Finds the part of a query that no index serves, for EXPLAIN and the SQL lab.
//
// It proposes an index by the usual rule: first the keys of equalities, and then either the sort
// keys or one key with bounds. The proposal is reported only if it would cost less than the path
// that the planner chose. That is only a guess unless the table has statistics.

import type { PlannedExpression } from '../../query/operator.ts';
import { findIndex, type Index, type KeyPart, type Table } from '../../storage/schema.ts';
import type { Expression, Span } from '../../syntax/ast.ts';
import { formatExpression } from '../../syntax/format-expression.ts';
import { quoteIfNeeded } from '../../syntax/parser.ts';
import { findNode, withoutCollate } from '../../syntax/walk.ts';
import {
  type AccessPath,
  chooseAccessPath,
  enforces,
  type PathRequest,
  pathThrough,
  termsOf,
  type UsableTerms,
  usableTerms,
} from '../optimize/access-path.ts';
import { rowsCost, shareBeforeLimit } from '../optimize/cost.ts';
import type { Estimator } from '../optimize/estimate.ts';
import { partId } from '../optimize/index-keys.ts';
import { isEquality, type Term, TermFinder } from '../optimize/terms.ts';
import { positionOf } from '../resolve/columns.ts';
import { COMMUTED, type Condition } from '../resolve/conditions.ts';
import type { OrderRequest } from '../resolve/relation.ts';
import type { IndexAdvice } from './plan-node.ts';

/** A scan, and the use that its query makes of it. */
interface ScanUse {
  readonly current: AccessPath;
  readonly estimator: Estimator;
  /** The number of rows for which a join could make lookups instead. */
  readonly outerRows: number;
  /** The number of rows that the query needs, or Infinity. */
  readonly limit: number;
}

/** Returns advice for a scan, if there is something to improve or explain. */
export function adviseIndex(request: PathRequest, use: ScanUse): IndexAdvice | undefined {
  const { current } = use;
  if (current.isLookup) return undefined;
  const { relation, conditions, available, order, scope } = request;
  const table = relation.table!;
  const finder = new TermFinder(relation, scope, true);
  const alternatives = conditions.map(({ expression }) => finder.expand(expression));
  const usable = usableTerms(alternatives, available);
  const unserved = conditions.filter(
    (condition) =>
      condition.test.relations & relation.bit && !enforces(current, relation, condition),
  );

  let best = current;
  let isTooCommon = false;
  for (const parts of proposeKeys(usable, request)) {
    const path = pathThrough(
      { ...table.primaryKey, id: -1, unique: false, parts },
      usable,
      request,
    );
    if (path.rank <= best.rank && (best.isOrdered || !path.isOrdered)) continue;
    if (costOf(path, request, use) < costOf(best, request, use)) best = path;
    else isTooCommon = true;
  }
  if (best === current) {
    if (current.rank > 0 || current.index.whereSql !== undefined || unserved.length === 0)
      return undefined;
    return {
      table: table.name,
      expressions: [locateCondition(unserved[0]!)],
      reason: isTooCommon ? TOO_COMMON : whyNoIndex(unserved[0]!.expression),
    };
  }

  const used = termsOf(best);
  const expressions = unserved
    .filter((condition) =>
      alternatives[conditions.indexOf(condition)]!.some(({ terms }) =>
        terms.some((term) => used.includes(term)),
      ),
    )
    .map(locateCondition);
  const isForOrder = expressions.length === 0;
  if (best.isOrdered && !current.isOrdered)
    for (const { expression } of order)
      expressions.push(locate(expression, scope.isInView ? undefined : expression.node?.span));
  if (expressions.length === 0) return undefined;
  const keys = best.storedIndex.parts.map((part) => formatPart(table, part)).join(', ');
  const consequence = isForOrder
    ? 'reads every matching row to find the first ones'
    : current.rank > 0
      ? 'reads rows that it then discards'
      : 'reads every row';
  return {
    table: table.name,
    expressions,
    reason: `No usable index on ${table.name} starts with (${keys}), so the query ${consequence}.`,
    createIndex: `CREATE INDEX ${nameFor(table, best.storedIndex)} ON ${quoteIfNeeded(table.name)} (${keys})`,
  };
}

const TOO_COMMON =
  'The planner expects this condition to match so many of the rows that a scan costs less than an index would.';

function costOf(path: AccessPath, request: PathRequest, use: ScanUse): number {
  const { relation, conditions, order } = request;
  const { estimator, outerRows, limit } = use;
  const runs = path.usesOuterRow ? outerRows : 1;
  const { rows, cost } = chooseAccessPath([path], relation, estimator, runs)!;
  if (order.length === 0) return cost;
  if (!path.isOrdered) return cost + rowsCost(rows);
  const own = conditions.filter(({ test }) => test.relations === relation.bit);
  const matches = estimator.rows(relation) * estimator.selectivity(relation, own);
  return cost * shareBeforeLimit(limit, matches);
}

/** Returns the keys of the indexes that are worth trying, shortest first. */
function proposeKeys({ terms, disjunctions }: UsableTerms, request: PathRequest): KeyPart[][] {
  const table = request.relation.table!;
  const partsOf = (list: readonly Term[]): KeyPart[] =>
    list.flatMap(
      ({ operand, collation }) =>
        keyPart({ expression: operand, collation, descending: false }, request) ?? [],
    );
  const equal = partsOf([
    ...terms.filter(isEquality),
    ...terms.filter(({ operator }) => operator === 'IN'),
  ]);
  // An index can be read backward, so only the directions relative to the first key matter.
  const sorted = request.order.flatMap(
    (key) =>
      keyPart({ ...key, descending: key.descending !== request.order[0]!.descending }, request) ??
      [],
  );
  const endings = [
    [],
    ...partsOf(terms).map((part) => [part]),
    ...disjunctions.map((branches) => partsOf(branches.flat())),
    sorted,
  ];
  return endings
    .map((ending) => [
      ...new Map([...equal, ...ending].map((part) => [partId(table, part), part])).values(),
    ])
    .filter((parts) => parts.length > 0);
}

/** Returns the key for an expression, unless an index cannot contain that expression. */
function keyPart(
  { expression, collation, descending }: Omit<OrderRequest, 'nullsFirst'>,
  { relation, scope }: PathRequest,
): KeyPart | undefined {
  const { relations, compiled } = expression;
  if (relations !== relation.bit || compiled.hasSubquery || compiled.isVolatile) return undefined;
  const node = withoutCollate(expression.node!);
  const column = positionOf(node, relation, scope) ?? -1;
  const nameOf = (part: Expression): string | undefined => {
    const found = relation.table!.columns[positionOf(part, relation, scope) ?? -1];
    return found?.hidden ? undefined : found?.name;
  };
  if (findNode(node, (part) => part.kind === 'column' && nameOf(part) === undefined))
    return undefined;
  const part: KeyPart = { column, type: 'ANY', descending, collation: collation ?? 'BINARY' };
  if (column >= 0) return part;
  const expressionSql = formatExpression(node, {
    parameters: scope.parameters,
    subqueryLabel: () => '',
    hasColumn: (reference) => scope.hasColumn(reference),
    formatColumn: (reference) => quoteIfNeeded(nameOf(reference)!),
  });
  return USES_CLOCK.test(expressionSql) ? undefined : { ...part, expressionSql };
}

/** An index cannot contain an expression that depends on the current time or the time zone. */
const USES_CLOCK = /'(now|localtime|utc)'|\w\(\)/i;

function formatPart(
  { columns }: Table,
  { column, expressionSql, collation, descending }: KeyPart,
): string {
  let text = expressionSql ?? quoteIfNeeded(columns[column]!.name);
  if (collation !== (columns[column]?.collation ?? 'BINARY'))
    text = `${expressionSql ? `(${text})` : text} COLLATE ${collation}`;
  return descending ? `${text} DESC` : text;
}

/** Names an index as PostgreSQL does. */
function nameFor(table: Table, { parts }: Index): string {
  const keys = parts.map(({ column }) => table.columns[column]?.name ?? 'expr');
  const stem = [table.name, ...keys, 'idx'].join('_');
  let name = stem;
  for (let count = 1; findIndex(table, name); count++) name = `${stem}${count}`;
  return quoteIfNeeded(name);
}

function whyNoIndex(node: Expression): string {
  const operator = node.kind === 'binary' || node.kind === 'unary' ? node.operator : '';
  if (('negated' in node && node.negated) || ['<>', 'IS NOT', 'NOT'].includes(operator))
    return 'An index finds the values that a condition names, but this condition only excludes values.';
  if (node.kind === 'like' || (node.kind === 'call' && node.name === 'glob'))
    return "An index serves a pattern only if it starts with fixed text, as in 'ab%', and the column is declared as text. Text in the middle of a value always needs a scan.";
  if (operator === 'OR') return 'Indexes serve an OR only if there is one for each of its sides.';
  if (COMMUTED[operator])
    return 'An index needs a column on one side of the comparison, and on the other side a value of the same type that does not depend on the row.';
  return 'An index serves only a comparison with a value, such as =, <, BETWEEN or IN, so this condition is tested on every row.';
}

function locateCondition({ test, span }: Condition): IndexAdvice['expressions'][number] {
  return locate(test, span);
}

function locate(
  expression: PlannedExpression,
  span: Span | undefined,
): IndexAdvice['expressions'][number] {
  const text = expression.format();
  return span ? { text, range: { offset: span.offset, end: span.end } } : { text };
}
