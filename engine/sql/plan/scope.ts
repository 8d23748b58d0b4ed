// Name resolution. A row of a query holds the columns of all of its FROM items side by side, so a
// column reference resolves to a fixed position, called a slot:
//
//     FROM customers c JOIN orders o      slot    0     1       2     3              4
//                                         column  c.id  c.name  o.id  o.customer_id  o.total
//
// As in SQLite, a name is looked up among the FROM items, then among the aliases of the select
// list, and then in the same way in each enclosing query.

import { invalid, unsupported } from '../errors.ts';
import { compileExpression } from '../expression/compile.ts';
import type { Operand, Scope, Subquery } from '../expression/scope.ts';
import type { PlannedAggregate } from '../query/aggregate.ts';
import type { Execution } from '../query/execution.ts';
import type { Operator, PlannedExpression } from '../query/operator.ts';
import { SubPlan } from '../query/subplan.ts';
import { foldName, type Table } from '../storage/schema.ts';
import type {
  AggregateCall,
  ColumnReference,
  Expression,
  FromItem,
  Parameter,
  Select,
} from '../syntax/ast.ts';
import type { Affinity } from '../values/affinity.ts';
import type { Row, SqlValue } from '../values/value.ts';
import { type FormatContext, formatExpression } from './format-expression.ts';

export interface RelationColumn {
  readonly name: string;
  /** The folded name, or undefined for a hidden column. */
  readonly key: string | undefined;
  readonly affinity: Affinity | undefined;
}

/** A table or subquery in FROM. */
export interface RelationSource {
  /** The alias or the table's name. It is empty for a subquery without an alias. */
  readonly name: string;
  readonly join: FromItem['join'];
  readonly table?: Table;
  readonly query?: PlannedQuery;
  /** If true, an unqualified column name never refers to it. */
  readonly qualifiedOnly?: boolean | undefined;
}

export class Relation {
  readonly name: string;
  readonly key: string;
  readonly join: FromItem['join'];
  readonly table: Table | undefined;
  readonly query: PlannedQuery | undefined;
  readonly qualifiedOnly: boolean;
  readonly columns: readonly RelationColumn[];
  /** The slot of the first column. */
  readonly offset: number;
  /** A power of two that represents the relation in a set of relations. */
  readonly bit: number;
  /** The positions of the columns that the query refers to. A scan decodes only these. */
  readonly usedColumns = new Set<number>();

  constructor(source: RelationSource, offset: number, bit: number) {
    this.name = source.name;
    this.key = foldName(source.name);
    this.join = source.join;
    this.table = source.table;
    this.query = source.query;
    this.qualifiedOnly = source.qualifiedOnly ?? false;
    this.columns = source.table ? columnsOf(source.table) : source.query!.columns;
    this.offset = offset;
    this.bit = bit;
  }

  get hasAlias(): boolean {
    return this.table !== undefined && foldName(this.table.name) !== this.key;
  }
}

export interface PlannedQuery {
  readonly root: Operator;
  readonly columns: readonly RelationColumn[];
  /** True if it refers to a column of an enclosing query. */
  readonly correlated: boolean;
}

/** Plans a SELECT whose unresolved names are looked up in `outer`. */
export type SelectPlanner = (
  select: Select,
  execution: Execution,
  outer: ExpressionScope | undefined,
) => PlannedQuery;

/** The clause in which an expression appears, which determines what it may contain. */
export interface Clause {
  readonly name: string;
  readonly allowsAliases: boolean;
  readonly allowsAggregates: boolean;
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
  /** The number of slots. */
  width = 0;
  correlated = false;
  readonly #planSelect: SelectPlanner;
  /** An expression can be compiled more than once, but its subqueries are planned only once. */
  #subqueries: Map<Select, PlannedSubquery> | undefined;

  constructor(execution: Execution, outer: ExpressionScope | undefined, planSelect: SelectPlanner) {
    this.execution = execution;
    this.outer = outer;
    this.#planSelect = planSelect;
  }

  get parameters(): readonly SqlValue[] {
    return this.execution.parameters;
  }

  addRelation(source: RelationSource): Relation {
    const relation = new Relation(source, this.width, 1 << this.relations.length);
    this.relations.push(relation);
    this.width += relation.columns.length;
    return relation;
  }

  plan(expression: Expression, clause: Clause): PlannedExpression {
    return new ExpressionScope(this, clause).plan(expression);
  }

  /** Returns the expression for one column of a relation. */
  planColumn(relation: Relation, position: number): PlannedExpression {
    const { name, affinity } = relation.columns[position]!;
    const slot = relation.offset + position;
    relation.usedColumns.add(position);
    return {
      compiled: { evaluate: (row) => row[slot]!, affinity, hasSubquery: false },
      relations: relation.bit,
      slot,
      subplans: [],
      format: () => name,
    };
  }

  /** Finds a column among the FROM items. @throws FERRIS_SQL_INVALID if it is ambiguous */
  findColumn(reference: ColumnReference): { relation: Relation; position: number } | undefined {
    const { table, column } = reference;
    let found: { relation: Relation; position: number } | undefined;
    for (const relation of this.relations) {
      if (table ? table.key !== relation.key : relation.qualifiedOnly) continue;
      const position = relation.columns.findIndex(({ key }) => key === column.key);
      if (position < 0) continue;
      if (found !== undefined) {
        const name = formatExpression(reference, this);
        throw invalid(`ambiguous column name: ${name}`, reference.span);
      }
      found = { relation, position };
    }
    return found;
  }

  planSubquery(select: Select, clause: Clause): PlannedSubquery {
    this.#subqueries ??= new Map();
    const known = this.#subqueries.get(select);
    if (known !== undefined) return known;
    const references = new ExpressionScope(this, clause);
    const { root, columns, correlated } = this.#planSelect(select, this.execution, references);
    const subplan = new SubPlan(root, correlated, this.execution);
    const subquery: Subquery = {
      columnCount: columns.length,
      affinity: columns[0]!.affinity,
      correlated,
      run: (row, limit) => {
        references.currentRow = row;
        return subplan.firstRows(limit);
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
  #lastSlot: number | undefined;
  readonly #slots: number[] = [];
  readonly #subplans: Operator[] = [];

  constructor(query: QueryScope, clause: Clause) {
    this.#query = query;
    this.#clause = clause;
  }

  get environment(): Execution {
    return this.#query.execution;
  }

  plan(expression: Expression): PlannedExpression {
    const compiled = compileExpression(expression, this);
    return {
      compiled,
      relations: this.#relations,
      slot: expression.kind === 'column' ? this.#lastSlot : undefined,
      slots: this.#slots,
      subplans: this.#subplans,
      format: () => formatExpression(expression, this.#query),
    };
  }

  column(reference: ColumnReference): Operand {
    const query = this.#query;
    const found = query.findColumn(reference);
    if (found !== undefined) {
      const column = query.planColumn(found.relation, found.position);
      this.#relations |= column.relations;
      this.#lastSlot = column.slot;
      this.#slots.push(column.slot!);
      return column.compiled;
    }
    const mayBeAlias = this.#clause.allowsAliases && reference.table === undefined;
    const aliased = mayBeAlias ? query.aliases.get(reference.column.key) : undefined;
    if (aliased !== undefined) return this.#alias(aliased);
    if (query.outer === undefined) throw unknownColumn(reference, query);
    query.correlated = true;
    this.#usesOuterQuery = true;
    return query.outer.#columnForSubquery(reference);
  }

  #alias(expression: Expression): Operand {
    const clause = this.#clause;
    this.#clause = { ...clause, allowsAliases: false };
    const compiled = compileExpression(expression, this);
    this.#clause = clause;
    if (expression.kind !== 'column') this.#lastSlot = undefined;
    return compiled;
  }

  /** Resolves a subquery's reference to this query. To the subquery, the value is a constant. */
  #columnForSubquery(reference: ColumnReference): Operand {
    const { evaluate, affinity } = this.column(reference);
    if (this.#subplans.length > 0) {
      const feature = 'a reference from a subquery to an alias of another subquery';
      throw unsupported(feature, reference.span, 'repeat the aliased expression');
    }
    return { evaluate: () => evaluate(this.currentRow), affinity };
  }

  parameter({ index }: Parameter): Operand {
    const { execution } = this.#query;
    return { evaluate: () => execution.parameters[index] ?? null };
  }

  aggregate(call: AggregateCall): Operand {
    const query = this.#query;
    const clause = this.#clause;
    const argumentClause = { ...clause, name: 'another aggregate', allowsAggregates: false };
    const scopes = call.args.map(() => new ExpressionScope(query, argumentClause));
    const args = call.args.map((argument, at) => scopes[at]!.plan(argument));
    // SQL assigns such a call to the enclosing query, which then becomes an aggregate query.
    if (scopes.some((scope) => scope.#usesOuterQuery) && args.every((arg) => arg.relations === 0))
      throw unsupported('an aggregate of only the columns of an enclosing query', call.span);
    if (!clause.allowsAggregates)
      throw invalid(`aggregate ${call.name}() is not allowed in ${clause.name}`, call.span);

    const text = formatExpression(call, query);
    let position = query.aggregates.findIndex((aggregate) => aggregate.text === text);
    if (position < 0) position = query.aggregates.push({ call, args, text }) - 1;
    const slot = query.width + position;
    return { evaluate: (row) => row[slot]! };
  }

  subquery(select: Select): Subquery {
    const { subquery, subplan, references } = this.#query.planSubquery(select, this.#clause);
    this.#relations |= references.#relations;
    this.#usesOuterQuery ||= references.#usesOuterQuery;
    this.#subplans.push(subplan);
    return subquery;
  }
}

function unknownColumn(reference: ColumnReference, query: QueryScope): Error {
  if (['rowid', 'oid', '_rowid_'].includes(reference.column.key))
    return unsupported('rowid', reference.span, 'declare an INTEGER PRIMARY KEY column');
  return invalid(`no such column: ${formatExpression(reference, query)}`, reference.span);
}

const columnsByTable = new WeakMap<Table, RelationColumn[]>();

function columnsOf(table: Table): RelationColumn[] {
  let columns = columnsByTable.get(table);
  if (columns === undefined) {
    columns = table.columns.map(({ name, type, hidden }) => ({
      name,
      key: hidden ? undefined : foldName(name),
      affinity: type,
    }));
    columnsByTable.set(table, columns);
  }
  return columns;
}
