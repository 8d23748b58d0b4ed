// Plans a SELECT. The operators follow the order in which SQL defines the clauses:
//
//     FROM and WHERE  ->  GROUP BY  ->  HAVING  ->  select list  ->  DISTINCT  ->  ORDER BY  ->  LIMIT
//     joins.ts            Aggregate     Filter      Project          Distinct      Sort          Limit
//
// All names are resolved first, because the choice of an index depends on the columns that the
// query uses and on the order that it needs.

import { invalid, SqlError } from '../errors.ts';
import { COLUMNS_MAX } from '../limits.ts';
import { Aggregate, isMinOrMax } from '../query/aggregate.ts';
import type { Execution } from '../query/execution.ts';
import type { Operator, PlannedExpression } from '../query/operator.ts';
import { Sort, type SortKey } from '../query/sort.ts';
import { Distinct, Filter, Limit, Project, type RowCount } from '../query/streaming.ts';
import { foldName } from '../storage/schema.ts';
import type { Expression, ResultColumn, Select } from '../syntax/ast.ts';
import type { OrderRequest } from './access-path.ts';
import { type Condition, splitConditions } from './conditions.ts';
import { type PlannedFrom, planFrom } from './joins.ts';
import {
  type Clause,
  type ExpressionScope,
  type PlannedQuery,
  QueryScope,
  type RelationColumn,
} from './scope.ts';

/** A set of relations is a bit mask, and JavaScript's bitwise operators have 32 bits. */
const RELATIONS_MAX = 30;

const SELECT_LIST: Clause = { name: 'SELECT', allowsAliases: false, allowsAggregates: true };
const GROUP_BY: Clause = { name: 'GROUP BY', allowsAliases: true, allowsAggregates: false };
const AFTER_GROUPING: Clause = { name: 'HAVING', allowsAliases: true, allowsAggregates: true };
const LIMIT: Clause = { name: 'LIMIT', allowsAliases: false, allowsAggregates: false };
const UNGROUPED_ORDER_BY: Clause = {
  name: 'the ORDER BY of a query without grouping',
  allowsAliases: true,
  allowsAggregates: false,
};

/** One column of the result, after `*` has been expanded. */
interface Output {
  readonly name: string;
  /** The folded name by which ORDER BY can refer to the column. */
  readonly alias: string | undefined;
  readonly value: PlannedExpression;
  /** Undefined for a column of `*`. */
  readonly source: Expression | undefined;
}

/** Plans `select`. The descriptors of its tables must be in `execution.tables`. */
export function planQuery(
  select: Select,
  execution: Execution,
  outer: ExpressionScope | undefined,
): PlannedQuery {
  const scope = new QueryScope(execution, outer, planQuery);
  addRelations(select, scope);
  const outputs = planSelectList(select, scope);
  const isGrouped = select.groupBy.length > 0 || scope.aggregates.length > 0;
  if (select.having && !isGrouped)
    throw invalid(
      'HAVING requires GROUP BY or an aggregate in the select list',
      select.having.span,
    );

  const conditions = planConditions(select, scope);
  // A sort key that is not in the select list is computed as an extra column, and removed later.
  const values = outputs.map(({ value }) => value);
  const sortKeys = planSortKeys(select, outputs, values, scope, isGrouped);
  const order = sortKeys.map(({ expression, descending, nullsFirst }) => ({
    slot: expression.slot,
    descending,
    nullsFirst,
  }));
  const input = isGrouped
    ? planGroups(select, outputs, conditions, scope)
    : planFrom(scope, conditions, order);

  const needsSort = sortKeys.length > 0 && !input.isOrdered;
  if (!needsSort) values.splice(outputs.length);
  let root: Operator = new Project(input.root, values);
  if (select.distinct) root = new Distinct(root, outputs.length, execution);
  if (needsSort) root = new Sort(root, sortKeys, select.limit !== undefined, execution);
  if (select.limit) {
    const offset = select.offset && planRowCount(select.offset, execution);
    root = new Limit(root, planRowCount(select.limit, execution), offset);
  }
  if (values.length > outputs.length) root = new Project(root, outputs.map(readOutput));

  const columns = outputs.map(({ name, value }) => ({
    name,
    key: undefined,
    affinity: value.compiled.affinity,
  }));
  return { root, columns, correlated: scope.correlated };
}

function addRelations({ from }: Select, scope: QueryScope): void {
  const { execution } = scope;
  if (from.length > RELATIONS_MAX) {
    const message = `a query can join at most ${RELATIONS_MAX} tables`;
    throw new SqlError('FERRIS_TOO_LARGE', message, from[RELATIONS_MAX]!.span);
  }
  for (const { source, alias, join } of from) {
    if (source.kind === 'table') {
      const table = execution.tables.get(source.name.key)!;
      scope.addRelation({ name: (alias ?? source.name).text, join, table });
      continue;
    }
    // A subquery in FROM can refer to enclosing queries, but not to the other items of this FROM.
    const { root, columns, correlated } = planQuery(source, execution, scope.outer);
    scope.correlated ||= correlated;
    const query = { root, columns: withUniqueNames(columns), correlated };
    scope.addRelation({ name: alias?.text ?? '', join, query });
  }
}

/** Makes the columns of a subquery in FROM addressable. As in SQLite, a second `id` is `id:1`. */
function withUniqueNames(columns: readonly RelationColumn[]): RelationColumn[] {
  const taken = new Set<string>();
  return columns.map((column) => {
    let { name } = column;
    for (let count = 1; taken.has(foldName(name)); count++) name = `${column.name}:${count}`;
    taken.add(foldName(name));
    return { name, key: foldName(name), affinity: column.affinity };
  });
}

function planSelectList({ columns }: Select, scope: QueryScope): Output[] {
  const outputs: Output[] = [];
  for (const column of columns) {
    for (const output of planOutputs(column, scope)) outputs.push(output);
    if (outputs.length <= COLUMNS_MAX) continue;
    const message = `a query can return at most ${COLUMNS_MAX} columns`;
    throw new SqlError('FERRIS_TOO_LARGE', message, column.span);
  }
  return outputs;
}

function planOutputs(column: ResultColumn, scope: QueryScope): Output[] {
  if (column.kind === 'expression') {
    const { expression, alias, text } = column;
    const value = scope.plan(expression, SELECT_LIST);
    if (alias && !scope.aliases.has(alias.key)) scope.aliases.set(alias.key, expression);
    const found = expression.kind === 'column' ? scope.findColumn(expression) : undefined;
    const name = alias?.text ?? found?.relation.columns[found.position]?.name ?? text;
    return [{ name, alias: alias?.key, value, source: expression }];
  }

  const { table, span } = column;
  const relations = scope.relations.filter(({ key }) => table === undefined || key === table.key);
  if (relations.length === 0)
    throw invalid(table ? `no such table: ${table.text}` : '* requires a FROM clause', span);
  const outputs: Output[] = [];
  for (const relation of relations) {
    const namesakes = relations.filter((other) => other !== relation && other.key === relation.key);
    for (const [position, { name, key }] of relation.columns.entries()) {
      if (key === undefined) continue;
      if (relation.key && namesakes.some(({ columns }) => columns.some((c) => c.key === key)))
        throw invalid(`ambiguous column name: ${relation.name}.${name}`, span);
      const value = scope.planColumn(relation, position);
      outputs.push({ name, alias: key, value, source: undefined });
    }
  }
  return outputs;
}

/** The ON clause of an inner join means the same as WHERE. That of a left join does not. */
function planConditions({ from, where }: Select, scope: QueryScope): Condition[] {
  const conditions: Condition[] = [];
  for (const [position, { on, join }] of from.entries()) {
    const relation = scope.relations[position]!;
    for (const condition of splitConditions(on, scope, join === 'left' ? relation : undefined)) {
      if (join === 'left' && condition.test.relations >= 2 * relation.bit)
        throw invalid('ON refers to a table to its right', condition.expression.span);
      conditions.push(condition);
    }
  }
  return conditions.concat(splitConditions(where, scope));
}

/** Resolves ORDER BY, and appends to `values` the keys that are not result columns. */
function planSortKeys(
  { orderBy }: Select,
  outputs: readonly Output[],
  values: PlannedExpression[],
  scope: QueryScope,
  isGrouped: boolean,
): SortKey[] {
  const clause = isGrouped ? AFTER_GROUPING : UNGROUPED_ORDER_BY;
  return orderBy.map(({ expression, descending, nullsFirst }) => {
    // Only here does an alias take precedence over a column of the same name.
    const isName = expression.kind === 'column' && expression.table === undefined;
    let column = isName ? outputs.findIndex(({ alias }) => alias === expression.column.key) : -1;
    if (column < 0) column = ordinalPosition(expression, outputs, 'ORDER BY');
    if (column < 0) column = values.push(scope.plan(expression, clause)) - 1;
    return { expression: values[column]!, column, descending, nullsFirst };
  });
}

/** Returns the position of the result column that a number such as `ORDER BY 2` means, or -1. */
function ordinalPosition(node: Expression, outputs: readonly Output[], clause: string): number {
  const ordinal = smallInteger(node);
  if (ordinal === undefined) return -1;
  if (ordinal >= 1 && ordinal <= outputs.length) return ordinal - 1;
  throw invalid(`${clause} position ${ordinal} must be from 1 to ${outputs.length}`, node.span);
}

/** SQLite reads only a signed 32-bit literal as a position. A larger one is a constant. */
function smallInteger(node: Expression): number | undefined {
  if (node.kind === 'unary' && (node.operator === '+' || node.operator === '-')) {
    const operand = smallInteger(node.operand);
    return operand !== undefined && node.operator === '-' ? -operand : operand;
  }
  if (node.kind !== 'literal' || typeof node.value !== 'bigint') return undefined;
  return Math.abs(Number(node.value)) < 2 ** 31 ? Number(node.value) : undefined;
}

/** Plans everything up to and including HAVING, for a query with GROUP BY or aggregates. */
function planGroups(
  select: Select,
  outputs: readonly Output[],
  conditions: readonly Condition[],
  scope: QueryScope,
): PlannedFrom {
  const keys = select.groupBy.map((expression) => {
    const output = outputs[ordinalPosition(expression, outputs, 'GROUP BY')];
    if (output === undefined) return scope.plan(expression, GROUP_BY);
    return output.source ? scope.plan(output.source, GROUP_BY) : output.value;
  });
  const having = select.having && scope.plan(select.having, AFTER_GROUPING);

  // A lone min or max of a column is the first value in that column's order.
  const { aggregates, width } = scope;
  const order: OrderRequest[] = [];
  if (keys.length === 0 && aggregates.length === 1 && isMinOrMax(aggregates[0]!.call)) {
    const { call, args } = aggregates[0]!;
    order.push({ slot: args[0]!.slot, descending: call.name === 'max', nullsFirst: undefined });
  }
  const input = planFrom(scope, conditions, order);
  const stopsAtFirstValue = order.length > 0 && input.isOrdered;
  const grouping = { keys, aggregates, width, stopsAtFirstValue };
  const groups = new Aggregate(input.root, grouping, scope.execution);
  return { root: having ? new Filter(groups, [having]) : groups, isOrdered: keys.length === 0 };
}

/** LIMIT and OFFSET cannot refer to any column, so they get an empty scope. */
function planRowCount(expression: Expression, execution: Execution): RowCount {
  const scope = new QueryScope(execution, undefined, planQuery);
  return { expression: scope.plan(expression, LIMIT), position: expression.span };
}

/** Returns an expression that reads a result column that has already been computed. */
function readOutput({ name }: Output, position: number): PlannedExpression {
  return {
    compiled: { evaluate: (row) => row[position]!, hasSubquery: false },
    relations: 0,
    slot: undefined,
    subplans: [],
    format: () => name,
  };
}
