// Plans the queries that have names: views, and the common tables of WITH.
//
// A reference is planned as if the query were written in its place. A common table is instead
// computed once and stored if it is declared MATERIALIZED, has several references, or is read by a
// subquery in an expression, which may run for every row.

import { invalid, problemOf, SqlError, unsupported } from '../errors.ts';
import {
  CommonTableScan,
  RecursiveUnion,
  type StoredResult,
  WorkTableScan,
} from '../query/common-tables.ts';
import { Execution, MemoryAccount } from '../query/execution.ts';
import { BATCH_ROWS_MAX, type Operator } from '../query/operator.ts';
import { finished, type Steps } from '../requests.ts';
import { isView } from '../storage/catalog.ts';
import { foldName, type View } from '../storage/schema.ts';
import type { CommonTable, Name, Select, TableReference } from '../syntax/ast.ts';
import { checkLimit, SYNTAX_LIMITS } from '../syntax/parser.ts';
import type { ViewPlanner } from '../table-function.ts';
import {
  combineColumns,
  firstCollations,
  firstParts,
  planCompoundOrder,
  resolveLimit,
  totalEstimate,
} from './compound.ts';
import { rowsCost } from './optimize/cost.ts';
import type { RelationContent } from './resolve/from.ts';
import type { ResolvedQuery } from './resolve/relation.ts';
import { QueryScope } from './resolve/scope.ts';
import { findTableFunction, readTables } from './resolve/tables.ts';

/** A reference needs about as much stack as this many levels of an expression. */
const REFERENCE_HEIGHT = 5;

/** A recursion is assumed to take this many steps, with this many rows in each. */
const RECURSION_GUESS = 10;

/** The types that SQLite reports for computed columns. */
export const TYPE_NAMES = {
  INTEGER: 'INT',
  REAL: 'REAL',
  NUMERIC: 'NUM',
  TEXT: 'TEXT',
  BLOB: 'BLOB',
};

/** For each statement: its stored common tables, and the work table of each recursive reference. */
const knownQueries = new WeakMap<Execution, Map<CommonTable | TableReference, ResolvedQuery>>();

function knownIn(execution: Execution): Map<CommonTable | TableReference, ResolvedQuery> {
  if (!knownQueries.has(execution)) knownQueries.set(execution, new Map());
  return knownQueries.get(execution)!;
}

/** Resolves a name in FROM to a common table, a view, a stored table or a table-valued function. */
export function resolveName(reference: TableReference, scope: QueryScope): RelationContent {
  const { name, args, common } = reference;
  if (common) return { query: resolveCommonTable(reference, scope) };
  const stored = args ? undefined : scope.execution.tables.get(name.key);
  if (stored)
    return isView(stored) ? { query: resolveView(stored, name, scope) } : { table: stored };

  const definition = findTableFunction(name.key);
  if (definition === undefined) {
    if (args) throw unsupported(`the table-valued function ${name.text}()`, name.span);
    if (/^(sqlite|pragma)_/.test(name.key)) throw unsupported(`the table ${name.text}`, name.span);
    throw invalid(`no such table: ${name.text}`, name.span);
  }
  const count = args?.length ?? 0;
  if (count < definition.argumentsMin || count > definition.argumentsMax)
    throw invalid(`wrong number of arguments to ${name.text}()`, name.span);
  return { call: { name, definition, planView: (view) => viewColumns(view, name, scope) } };
}

function resolveView(
  view: View,
  name: Name,
  { execution, resolveQuery }: QueryScope,
): ResolvedQuery {
  const query = expand(view, name, execution, () => {
    try {
      return resolveQuery(view.select, execution, undefined);
    } catch (error) {
      // The error's position is in the text of the view, which the caller does not have.
      if (!(error instanceof SqlError)) throw error;
      const place = error.code === 'FERRIS_TOO_LARGE' ? '' : `in view ${view.name}: `;
      throw new SqlError(error.code, `${place}${problemOf(error)}`, name.span);
    }
  });
  return renameColumns(query, view.columnNames, name);
}

/** Describes the columns of a view that the statement does not read, for `pragma_table_info`. */
export function* viewColumns(
  view: View,
  { span }: Name,
  caller: QueryScope,
): ReturnType<ViewPlanner> {
  const execution = new Execution(caller.execution.context, []);
  yield* readTables([view.select], execution);
  const scope = new QueryScope(execution, undefined, caller.resolveQuery);
  const query = resolveView(view, { text: view.name, key: foldName(view.name), span }, scope);
  const { columns } = scope.addRelation({ name: view.name, join: 'inner', query });
  return columns.map(({ name, declaredType, affinity }) => ({
    name,
    declaredType: declaredType || (affinity ? TYPE_NAMES[affinity] : ''),
  }));
}

function resolveCommonTable(reference: TableReference, scope: QueryScope): ResolvedQuery {
  const { execution, outer } = scope;
  const table = reference.common!;
  const known = knownIn(execution).get(reference) ?? knownIn(execution).get(table);
  if (known !== undefined) return known;

  const steps = recursiveSteps(table);
  const query = expand(table, reference.name, execution, () =>
    steps.length > 0
      ? resolveRecursion(table, steps, scope)
      : resolvePart(table, table.select, scope),
  );
  // A recursion may end only because its reader stops, so one reader alone does not store it.
  const mayRepeat = table.references > 1 || (outer !== undefined && steps.length === 0);
  return (table.materialized ?? mayRepeat) && !query.correlated
    ? store(table, query, execution)
    : query;
}

/** Calls `resolve`, unless the query refers to itself or is nested too deeply for the stack. */
function expand(
  named: View | CommonTable,
  { text, span }: Name,
  { expanding }: Execution,
  resolve: () => ResolvedQuery,
): ResolvedQuery {
  if (expanding.includes(named)) {
    const rule =
      'sql' in named ? '' : '; it can refer to itself only once in each FROM after UNION';
    throw invalid(`circular reference: ${text}${rule}`, span);
  }
  expanding.push(named);
  const height = expanding.reduce((sum, { select }) => sum + select.height + REFERENCE_HEIGHT, 0);
  checkLimit(height, SYNTAX_LIMITS.height, 'levels in nested views and common tables', span);
  const query = resolve();
  expanding.pop();
  return query;
}

/** Resolves a common table's query, or its initial part, with the table's column names. */
function resolvePart(
  { name, columns }: CommonTable,
  part: Select,
  scope: QueryScope,
): ResolvedQuery {
  const names = columns?.map(({ text }) => text);
  return renameColumns(scope.resolveQuery(part, scope.execution, scope.outer), names, name);
}

function renameColumns(
  query: ResolvedQuery,
  names: readonly string[] | undefined,
  { text, span }: Name,
): ResolvedQuery {
  if (names === undefined) return query;
  const { columns, correlated } = query;
  if (names.length !== columns.length)
    throw invalid(
      `${text} names ${names.length} columns, but its query returns ${columns.length}`,
      span,
    );
  return {
    columns: columns.map((column, at) => ({ ...column, name: names[at]!, nameInFrom: undefined })),
    correlated,
    findOutput: (expression) => query.findOutput?.(expression) ?? -1,
    plan: (request) => query.plan(request),
  };
}

function store(table: CommonTable, query: ResolvedQuery, execution: Execution): ResolvedQuery {
  const name = table.name.text;
  const memory = new MemoryAccount(
    execution,
    `the result of ${name}`,
    'declare it AS NOT MATERIALIZED',
  );
  const stored: StoredResult = { name, execution, memory };
  const shared: ResolvedQuery = {
    columns: query.columns,
    correlated: false,
    *plan(request) {
      stored.input ??= yield* query.plan({ isCompared: request?.isCompared });
      const { rows } = stored.input.estimate;
      return new CommonTableScan(stored).expect(rows, rowsCost(rows));
    },
  };
  execution.onReset(() => {
    stored.rows = undefined;
    memory.release();
  });
  knownIn(execution).set(table, shared);
  return shared;
}

/** Returns the queries at the end of a UNION or UNION ALL that read the table itself. */
function recursiveSteps(table: CommonTable): Select['compound'] {
  const { compound } = table.select;
  const last = compound.at(-1)?.operator;
  if (last !== 'UNION' && last !== 'UNION ALL') return [];
  const end = compound.findLastIndex(
    ({ operator, select }) => operator !== last || !selfReference(table, select),
  );
  return compound.slice(end + 1);
}

function selfReference(table: CommonTable, { from }: Select): TableReference | undefined {
  for (const { source } of from)
    if (source.kind === 'table' && source.common === table) return source;
  return undefined;
}

function resolveRecursion(
  table: CommonTable,
  steps: Select['compound'],
  scope: QueryScope,
): ResolvedQuery {
  const { select } = table;
  const { execution } = scope;
  const initial = resolvePart(
    table,
    firstParts(select, select.compound.length + 1 - steps.length),
    scope,
  );
  execution.resolved.recursions++;
  const workTable = new WorkTableScan().expect(RECURSION_GUESS, 0);
  const self = {
    columns: initial.columns,
    correlated: false,
    isWorkTable: true,
    plan: () => finished(workTable),
  };
  const stepQueries = steps.map((step) => {
    knownIn(execution).set(selfReference(table, step.select)!, self);
    const query = scope.resolveQuery(step.select, execution, scope.outer);
    if (!query.summarizes) return query;
    throw invalid(
      'the recursive part of a query cannot use grouping or window functions',
      step.select.span,
    );
  });
  const queries = [initial, ...stepQueries];
  const columns = combineColumns(queries, steps);
  const collations = firstCollations(queries);
  const order = planCompoundOrder(select, queries, collations);
  const limit = resolveLimit(select, scope);

  function* plan(): Steps<Operator> {
    const inputs: Operator[] = [];
    for (const query of queries) inputs.push(yield* query.plan());
    const recursion = new RecursiveUnion(
      {
        name: table.name.text,
        initial: inputs[0]!,
        steps: inputs.slice(1),
        workTable,
        distinct: steps[0]!.operator === 'UNION' ? collations : undefined,
        order,
        batchRows: order.length === 0 && canBatch(steps) ? BATCH_ROWS_MAX : 1,
      },
      execution,
    );
    const { rows, cost } = totalEstimate(inputs);
    return limit.apply(recursion.expect(RECURSION_GUESS * rows, RECURSION_GUESS * cost));
  }
  return { columns, correlated: queries.some(({ correlated }) => correlated), plan };
}

/** SQLite steps from one row at a time. Batches save round trips, if they give the same result. */
function canBatch(steps: Select['compound']): boolean {
  const { distinct, from } = steps[0]!.select;
  return steps.length === 1 && !distinct && from.every(({ join }) => join === 'inner');
}
