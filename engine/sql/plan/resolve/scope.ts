// Name resolution. A row of a query holds the columns of all of its FROM items side by side, so a
// column reference resolves to a fixed position, called a slot:
//
//     FROM customers c JOIN orders o      slot    0     1       2     3              4
//                                         column  c.id  c.name  o.id  o.customer_id  o.total
//
// As in SQLite, a name is looked up among the FROM items, then among the aliases of the select
// list, and then in the same way in each enclosing query.

import { invalid, unsupported } from '../../errors.ts';
import { argumentsOf, returnsJson } from '../../expression/aggregates.ts';
import { type CompiledExpression, compileExpression } from '../../expression/compile.ts';
import type { Operand, Scope, Subquery } from '../../expression/scope.ts';
import type { PlannedAggregate } from '../../query/aggregate.ts';
import type { Execution, MemoryAccount } from '../../query/execution.ts';
import type { PlannedExpression } from '../../query/operator.ts';
import type { SortKey } from '../../query/sort.ts';
import { SubPlan } from '../../query/subplan.ts';
import type {
  AggregateCall,
  ColumnReference,
  Expression,
  OrderTerm,
  Parameter,
  Select,
  WindowCall,
} from '../../syntax/ast.ts';
import { type FormatContext, formatExpression } from '../../syntax/format-expression.ts';
import { checkLimit, SYNTAX_LIMITS } from '../../syntax/parser.ts';
import { findNode, fingerprint } from '../../syntax/walk.ts';
import type { Row, SqlValue } from '../../values/value.ts';
import {
  boundValues,
  type ColumnMatch,
  findColumns,
  readColumn,
  slotOf,
  unknownColumn,
} from './columns.ts';
import { Relation, type RelationSource, type ResolvedQuery } from './relation.ts';

/** The approximate heap sizes of a planned expression without its nodes, and of a relation. */
const EXPRESSION_BYTES = 500;
const RELATION_BYTES = 4000;
const COLUMN_BYTES = 150;

/** Resolves a query, and looks up in `outer` the names that it does not define. */
export type QueryResolver = (
  select: Select,
  execution: Execution,
  outer: ExpressionScope | undefined,
) => ResolvedQuery;

/** The clause in which an expression appears, which determines what it may contain. */
export interface Clause {
  readonly name: string;
  readonly allowsAliases: boolean;
  readonly allowsAggregates: boolean;
  /** If true, the columns of `SET (a, b) = (SELECT ...)` share one run of their subquery. */
  readonly runsOncePerRow?: boolean;
  readonly allowsWindows?: boolean;
  /** True if the only use of the result is to test whether it is true. */
  readonly isCondition?: boolean;
}

interface PlannedSubquery {
  readonly subquery: Subquery;
  readonly subplan: SubPlan;
  /** The subquery's references to the query that contains it. */
  readonly references: ExpressionScope;
}

/** The names of one SELECT. */
export class QueryScope implements FormatContext {
  readonly execution: Execution;
  readonly outer: ExpressionScope | undefined;
  readonly relations: Relation[] = [];
  readonly aliases = new Map<string, Expression>();
  /** The distinct aggregate calls. Their results follow the columns in the row of a group. */
  readonly aggregates: PlannedAggregate[] = [];
  /** The window calls. Their results follow those of the aggregates. */
  readonly windowCalls: { readonly node: WindowCall; readonly clause: Clause }[] = [];
  /** True if the spans of the query's nodes refer to the text of a view. */
  readonly isInView: boolean;
  /** It is passed in because queries and expressions contain each other. */
  readonly resolveQuery: QueryResolver;
  /** The number of slots. */
  width = 0;
  correlated = false;
  /** An expression can be compiled more than once, but its subqueries are planned only once. */
  #subqueries: Map<Select, PlannedSubquery> | undefined;
  /** The position in `aggregates` of each call, by its fingerprint. */
  #aggregatePositions: Map<string, number> | undefined;

  constructor(
    execution: Execution,
    outer: ExpressionScope | undefined,
    resolveQuery: QueryResolver,
  ) {
    this.execution = execution;
    this.outer = outer;
    this.resolveQuery = resolveQuery;
    this.isInView = execution.expanding.some((named) => 'sql' in named);
  }

  get parameters(): readonly SqlValue[] {
    return this.execution.parameters;
  }

  addRelation(source: RelationSource): Relation {
    const relation = new Relation(source, this.width, 1 << this.relations.length);
    this.execution.planMemory.add(RELATION_BYTES + COLUMN_BYTES * relation.columns.length);
    this.relations.push(relation);
    this.width += relation.columns.length;
    return relation;
  }

  plan(expression: Expression, clause: Clause): PlannedExpression {
    if (expression.kind === 'column') {
      const matches = this.findColumns(expression);
      if (matches.length === 1) return this.planColumn(expression, matches[0]!);
    }
    return new ExpressionScope(this, clause).plan(expression);
  }

  /** Plans a reference to one column of a FROM item, which needs no compiler. */
  planColumn(node: ColumnReference, match: ColumnMatch): PlannedExpression {
    this.execution.planMemory.add(EXPRESSION_BYTES);
    const slot = slotOf(match);
    return {
      compiled: readColumn(match),
      node,
      relations: match.relation.bit,
      slot,
      slots: [slot],
      subplans: [],
      format: () => formatExpression(node, this),
    };
  }

  /** Plans an expression that cannot refer to any column, such as that of LIMIT. */
  planConstant(expression: Expression, name: string): PlannedExpression {
    const empty = new QueryScope(this.execution, undefined, this.resolveQuery);
    return empty.plan(expression, { name, allowsAliases: false, allowsAggregates: false });
  }

  findColumns(reference: ColumnReference): ColumnMatch[] {
    const matches = findColumns(this.relations, reference);
    const table = matches[0]?.relation.table;
    if (table) this.execution.onColumn?.(reference, table);
    return matches;
  }

  /** Reports whether a FROM item has the column. */
  hasColumn(reference: ColumnReference): boolean {
    return findColumns(this.relations, reference).length > 0;
  }

  /** Returns text that two parts of this query share only if they compute the same values. */
  fingerprint(part: object): string {
    return fingerprint(part, (node) => {
      const reference = node.kind === 'literal' ? node.unless : node;
      if (reference?.kind !== 'column') return undefined;
      const slots = this.findColumns(reference).map(slotOf);
      return slots.length > 0 ? `slot ${slots}` : undefined;
    });
  }

  /** Adds a call, unless the query has an equal one. Returns the slot of its result. */
  addAggregate(aggregate: PlannedAggregate): number {
    this.#aggregatePositions ??= new Map();
    const key = this.fingerprint(aggregate.call);
    const position = this.#aggregatePositions.get(key) ?? this.aggregates.push(aggregate) - 1;
    this.#aggregatePositions.set(key, position);
    return this.width + position;
  }

  /** Returns the slot of a window call's result. It is final once all aggregates are known. */
  windowSlot(position: number): number {
    return this.width + this.aggregates.length + position;
  }

  planSubquery(select: Select, clause: Clause, needsOneRow = false): PlannedSubquery {
    this.#subqueries ??= new Map();
    const known = this.#subqueries.get(select);
    if (known !== undefined) return known;
    const references = new ExpressionScope(this, clause);
    const limited = needsOneRow ? withFirstRowOnly(select) : select;
    const query = this.resolveQuery(limited, this.execution, references);
    const { correlated } = query;
    const subplan = new SubPlan(correlated, this.execution);
    const prefersIndexes = needsOneRow && !query.summarizes;
    this.execution.unplanned.push(subplan.plan(query.plan({ reportsJson: true, prefersIndexes })));
    const subquery: Subquery = {
      columns: query.operands ?? query.columns,
      correlated,
      isRacing: () => this.execution.isRacing,
      run: (row, limit) => {
        const isRepeated = clause.runsOncePerRow && references.currentRow === row;
        references.currentRow = row;
        return subplan.firstRows(limit, isRepeated);
      },
    };
    const planned = { subquery, subplan, references };
    this.#subqueries.set(select, planned);
    return planned;
  }

  subqueryLabel(select: Select): string {
    return `SubPlan ${this.#subqueries!.get(select)!.subplan.id}`;
  }
}

/** Resolves the names in one expression, and records what they refer to. */
export class ExpressionScope implements Scope {
  /** While a subquery runs, the row of this query that its outer references read. */
  currentRow: Row = [];
  readonly #query: QueryScope;
  #clause: Clause;
  #relations = 0;
  #usesOuterQuery = false;
  #usesBoundRow = false;
  #lastSlot: number | undefined;
  #lastAlias: Expression | undefined;
  readonly #slots: number[] = [];
  readonly #subplans: SubPlan[] = [];

  constructor(query: QueryScope, clause: Clause) {
    this.#query = query;
    this.#clause = clause;
  }

  get environment(): Execution {
    return this.#query.execution;
  }

  onReset(discard: () => void): void {
    this.#query.execution.onReset(discard);
  }

  get memory(): MemoryAccount {
    return this.#query.execution.planMemory;
  }

  plan(expression: Expression): PlannedExpression {
    this.memory.add(EXPRESSION_BYTES);
    const compiled = compileExpression(expression, this, this.#clause.isCondition);
    if (compiled.isVolatile) this.environment.resolved.volatile++;
    return {
      compiled,
      node: (expression.kind === 'column' && this.#lastAlias) || expression,
      relations: this.#relations,
      isCorrelated: this.#usesOuterQuery || this.#usesBoundRow,
      slot: expression.kind === 'column' ? this.#lastSlot : undefined,
      slots: this.#slots,
      subplans: this.#subplans,
      format: () => formatExpression(expression, this.#query),
    };
  }

  hasColumn(reference: ColumnReference): boolean {
    const query = this.#query;
    if (query.hasColumn(reference) || this.#findAlias(reference) !== undefined) return true;
    return query.outer?.hasColumn(reference) ?? false;
  }

  column(reference: ColumnReference): Operand {
    const query = this.#query;
    const matches = query.findColumns(reference);
    if (matches.length === 1) return this.#read(matches[0]!);
    if (matches.length > 1) return this.#coalesce(matches);
    if (reference.slots) return this.#bound(boundValues.get(reference)!);
    const aliased = this.#findAlias(reference);
    if (aliased !== undefined) return this.#alias(aliased);
    if (query.outer === undefined) throw unknownColumn(reference);
    query.correlated = true;
    this.#usesOuterQuery = true;
    return query.outer.#columnForSubquery(reference);
  }

  #read(match: ColumnMatch): Operand {
    this.#relations |= match.relation.bit;
    this.#lastSlot = slotOf(match);
    this.#slots.push(this.#lastSlot);
    return readColumn(match);
  }

  #bound({ compiled, relations, isCorrelated = false }: PlannedExpression): Operand {
    this.#usesBoundRow ||= relations !== 0 || isCorrelated;
    return compiled;
  }

  /** Reads a column of FULL JOIN ... USING, which comes from whichever table has a row. */
  #coalesce(matches: readonly ColumnMatch[]): Operand {
    const { affinity, collation } = matches.map((match) => this.#read(match))[0]!;
    const slots = matches.map(slotOf);
    this.#lastSlot = undefined;
    const evaluate = (row: Row): SqlValue =>
      row[slots.find((slot) => row[slot] !== null) ?? slots[0]!]!;
    return { evaluate, affinity, collation };
  }

  #findAlias({ table, column }: ColumnReference): Expression | undefined {
    const mayBeAlias = this.#clause.allowsAliases && table === undefined;
    return mayBeAlias ? this.#query.aliases.get(column.key) : undefined;
  }

  #alias(expression: Expression): CompiledExpression {
    const clause = this.#clause;
    this.#clause = { ...clause, allowsAliases: false };
    const compiled = compileExpression(expression, this);
    this.#clause = clause;
    this.#lastAlias = expression;
    if (expression.kind !== 'column') this.#lastSlot = undefined;
    return compiled;
  }

  /** Resolves a subquery's reference to this query. To the subquery, the value is a constant. */
  #columnForSubquery(reference: ColumnReference): Operand {
    const { evaluate, affinity, collation, hasCollate, isJson } = this.column(reference);
    if (this.#subplans.length > 0) {
      const feature = 'a reference from a subquery to an alias of another subquery';
      throw unsupported(feature, reference.span, 'repeat the aliased expression');
    }
    return {
      evaluate: () => evaluate(this.currentRow),
      affinity,
      collation,
      hasCollate,
      isJson: isJson && (() => isJson(this.currentRow)),
    };
  }

  parameter({ index }: Parameter): Operand {
    const { execution } = this.#query;
    return { evaluate: () => execution.parameters[index] ?? null };
  }

  aggregate(call: AggregateCall): Operand {
    const query = this.#query;
    const clause = this.#clause;
    const { allowsAliases } = clause;
    const inside: Clause = { name: 'another aggregate', allowsAliases, allowsAggregates: false };
    const scopes: ExpressionScope[] = [];
    const plan = (expression: Expression): PlannedExpression => {
      scopes.push(new ExpressionScope(query, inside));
      return scopes.at(-1)!.plan(expression);
    };
    const args = argumentsOf(call).map(plan);
    const order = call.orderBy.map((term, at) =>
      sortKey(term, plan(term.expression), args.length + at),
    );
    const filter = call.filter ? [plan(call.filter)] : [];
    // SQL assigns such a call to the enclosing query, which then becomes an aggregate query.
    if (
      scopes.some((scope) => scope.#usesOuterQuery) &&
      scopes.every((scope) => scope.#relations === 0)
    )
      throw unsupported('an aggregate of only the columns of an enclosing query', call.span);
    if (!clause.allowsAggregates)
      throw invalid(`aggregate ${call.name}() is not allowed in ${clause.name}`, call.span);

    const slot = query.addAggregate({
      call,
      args: [...args, ...order.map(({ expression }) => expression)],
      collation: args.at(-1)?.compiled.collation,
      order,
      filter,
      format: () => formatExpression(call, query),
    });
    return resultOf(call, (row) => row[slot]!);
  }

  /** Only records the call. windows.ts plans it after the clauses that can contain one. */
  window(node: WindowCall): Operand {
    const query = this.#query;
    const clause = this.#clause;
    if (!clause.allowsWindows)
      throw invalid(
        `the window function ${node.call.name}() is not allowed in ${clause.name}; compute it in a subquery`,
        node.span,
      );
    let position = query.windowCalls.findIndex((call) => call.node === node);
    if (position < 0) position = query.windowCalls.push({ node, clause }) - 1;
    checkLimit(position + 1, SYNTAX_LIMITS.columns, 'window functions in a query', node.span);
    return resultOf(node.call, (row) => row[query.windowSlot(position)]!);
  }

  subquery(select: Select, needsOneRow: boolean): Subquery {
    const { subquery, subplan, references } = this.#query.planSubquery(
      select,
      this.#clause,
      needsOneRow,
    );
    this.#relations |= references.#relations;
    this.#usesOuterQuery ||= references.#usesOuterQuery;
    this.#subplans.push(subplan);
    return subquery;
  }
}

/** Adds LIMIT 1 to a sorted query without a LIMIT, so that it is planned for its first row. */
function withFirstRowOnly(select: Select): Select {
  if (select.limit || select.orderBy.length === 0) return select;
  return { ...select, limit: { kind: 'literal', value: 1n, span: select.span } };
}

/** Returns the key for a term of ORDER BY whose value is at position `column` of the sorted rows. */
export function sortKey(
  { expression: written, descending, nullsFirst }: OrderTerm,
  expression: PlannedExpression,
  column: number,
): SortKey {
  const collation = written.kind === 'collate' ? written.collation : expression.compiled.collation;
  return { expression, column, collation, descending, nullsFirst };
}

/** Describes the result of an aggregate or window call, to which a COLLATE in an argument applies. */
function resultOf(call: WindowCall['call'], evaluate: Operand['evaluate']): Operand {
  const isJson = returnsJson(call) ? () => true : undefined;
  for (const argument of call.args) {
    const found = findNode(argument, ({ kind }) => kind === 'collate');
    if (found?.kind === 'collate')
      return { evaluate, isJson, collation: found.collation, hasCollate: true };
  }
  return { evaluate, isJson };
}
