// A relation is one item of a FROM clause: a stored table, a query or a table-valued function.

import type { Comparand } from '../../expression/scope.ts';
import type { Operator, PlannedExpression } from '../../query/operator.ts';
import type { Steps } from '../../requests.ts';
import { foldName, type Table } from '../../storage/schema.ts';
import type { Expression, FromItem, Name, Span } from '../../syntax/ast.ts';
import type { TableFunction, ViewPlanner } from '../../table-function.ts';

export interface RelationColumn extends Comparand {
  readonly name: string;
  /** The name in an enclosing FROM, if it differs: there, `a COLLATE NOCASE` is called `a`. */
  readonly nameInFrom?: string | undefined;
  /** The folded name. It is absent for a hidden column, and in a query that is not in FROM. */
  readonly key?: string | undefined;
  /** The expression that computes a result column. */
  readonly source?: Expression | undefined;
  /** In a compound, the first collation of any query. A recursion that starts with it uses this. */
  readonly compoundCollation?: Comparand['collation'];
  /** The declared type, if the values come directly from a stored column. */
  readonly declaredType?: string | undefined;
  /** The folded name of the column's table. In FROM, only a nested join keeps it. */
  readonly qualifier?: string | undefined;
}

/** A query whose names have been resolved, but whose operators have not been chosen. */
export interface ResolvedQuery {
  readonly columns: readonly RelationColumn[];
  /** The columns as an operand of `=` or IN. SQLite takes them from the last query of a compound. */
  readonly operands?: readonly Comparand[];
  /** True if it refers to a column of an enclosing query. */
  readonly correlated: boolean;
  /** True if it has grouping or window functions. */
  readonly summarizes?: boolean;
  /** True for the reference of a recursive query to itself. */
  readonly isWorkTable?: boolean;
  /** Returns the position of the result column that has this alias or expression, or -1. */
  findOutput?(expression: Expression): number;
  /** Chooses the operators. An enclosing join may call it again, with tentative restrictions. */
  plan(request?: PlanRequest): Steps<Operator>;
}

export interface PlanRequest {
  /** The query may omit rows that fail these conditions. */
  readonly restrictions?: readonly Restriction[];
  readonly order?: OfferedOrder | undefined;
  /** True if an enclosing join compares plans by this one's estimate, which is then worth probes. */
  readonly isCompared?: boolean | undefined;
  /** See `FromRequest.prefersIndexes`. */
  readonly prefersIndexes?: boolean;
  /** If true, a query of one column may append the value that `Subquery.columns` describes. */
  readonly reportsJson?: boolean;
}

/** One term of the order in which the query wants its rows. */
export interface OrderRequest {
  readonly expression: PlannedExpression;
  readonly collation: Comparand['collation'];
  readonly descending: boolean;
  /** Undefined if the position of NULLs does not matter. */
  readonly nullsFirst: boolean | undefined;
}

/** The order in which the enclosing query wants the rows. */
export interface OfferedOrder {
  readonly keys: readonly (Omit<OrderRequest, 'expression'> & { readonly position: number })[];
  /** The number of rows that it needs, or Infinity. */
  readonly limit: number;
  /** The query sets this if it returns its rows in that order. */
  isProvided: boolean;
  /** The query sets this if its plan has a rival (`PlannedFrom.planRival`). */
  planRival?: () => Steps<Operator | undefined>;
}

/** A condition of the enclosing query on the result columns (pushdown.ts). */
export interface Restriction {
  /** The result columns that it refers to. */
  readonly positions: readonly number[];
  /** The condition's place in the statement, unless it is in a view. */
  readonly span: Span | undefined;
  /** See `Condition.isTentative`. */
  readonly isTentative: boolean;
  /** The query sets this if it applies the condition. */
  isApplied?: true;
  /** Returns the condition, with an element of `columns` in place of each result column. */
  applyTo(columns: readonly Expression[]): Expression;
}

/** The description of a relation, which has one of `table`, `query` and `call`. */
export interface RelationSource {
  /** The alias or the table's name. It is empty for a subquery without an alias. */
  readonly name: string;
  readonly join: FromItem['join'];
  readonly table?: Table | undefined;
  readonly query?: ResolvedQuery | undefined;
  readonly call?:
    | {
        readonly name: Name;
        readonly definition: TableFunction;
        readonly planView: ViewPlanner;
      }
    | undefined;
  readonly isNestedJoin?: boolean | undefined;
  /** If true, an unqualified column name never refers to it. */
  readonly qualifiedOnly?: boolean | undefined;
}

export const ROWID_NAMES: readonly string[] = ['rowid', 'oid', '_rowid_'];

export function isRowidName({ key }: Name): boolean {
  return ROWID_NAMES.includes(key);
}

/** A set of the relations of one FROM clause, as a bit mask: 0b101 holds the first and the third. */
export type RelationSet = number;

export const NO_RELATIONS: RelationSet = 0;
export const union = (a: RelationSet, b: RelationSet): RelationSet => a | b;
export const intersects = (a: RelationSet, b: RelationSet): boolean => (a & b) !== 0;
export const isSubset = (part: RelationSet, whole: RelationSet): boolean => (part & ~whole) === 0;

export class Relation {
  readonly name: string;
  readonly key: string;
  /** The planner may replace a left join with an inner join (outer-joins.ts). */
  join: FromItem['join'];
  readonly table: Table | undefined;
  readonly query: ResolvedQuery | undefined;
  readonly call: RelationSource['call'];
  readonly qualifiedOnly: boolean;
  readonly columns: readonly RelationColumn[];
  /** The slot of the first column. */
  readonly offset: number;
  /** The set that contains only this relation. */
  readonly bit: RelationSet;
  /** The positions of the columns that the query refers to. A scan decodes only these. */
  readonly usedColumns = new Set<number>();
  /** The arguments of `call`. */
  args: readonly PlannedExpression[] = [];
  /** The constructs in the relation's query, at any depth, that rule out running it for each row. */
  contains = { recursion: false, volatile: false };
  /** The columns that USING or NATURAL merges with those of the earlier relations. */
  using: readonly Name[] = [];

  constructor(source: RelationSource, offset: number, bit: number) {
    const { table, query, call } = source;
    this.name = source.name;
    this.key = foldName(source.name);
    this.join = source.join;
    this.table = table;
    this.query = query;
    this.call = call;
    this.qualifiedOnly = source.qualifiedOnly ?? false;
    this.columns = table
      ? columnsOf(table)
      : withKeys((query ?? call!.definition).columns, source.isNestedJoin);
    this.offset = offset;
    this.bit = bit;
  }

  get hasAlias(): boolean {
    return this.table !== undefined && foldName(this.table.name) !== this.key;
  }

  /** True in a right or full join, which also returns this relation's rows that have no match. */
  get isPreserved(): boolean {
    return this.join === 'right' || this.join === 'full';
  }

  get isOuterJoin(): boolean {
    return this.join === 'left' || this.isPreserved;
  }

  /** The relations that `args` refer to. */
  get needs(): RelationSet {
    return this.args.reduce((all, { relations }) => union(all, relations), NO_RELATIONS);
  }

  /** The relations that are written before this one, which have the lower bits. */
  get earlier(): RelationSet {
    return this.bit - 1;
  }

  /** Returns the position of the column with this folded name, or -1. */
  positionOf(key: string): number {
    return this.columns.findIndex((column) => column.key === key);
  }

  merges(key: string): boolean {
    return this.using.some((name) => name.key === key);
  }
}

/** Makes computed columns addressable. As in SQLite, a second `id` is `id:1`. */
export function withKeys(
  columns: readonly RelationColumn[],
  isNestedJoin = false,
): RelationColumn[] {
  const taken = new Set<string>();
  return columns.map((column, position) => {
    if (isNestedJoin) return { ...column, key: foldName(column.name) };
    // The result of `SELECT TRUE` must not hide the constant from the enclosing query.
    const written = column.nameInFrom ?? column.name;
    const isConstant = /^(true|false)$/i.test(column.nameInFrom ?? '');
    const given = isConstant ? `column${position + 1}` : written;
    let name = given;
    for (let count = 1; taken.has(foldName(name)); count++) name = `${given}:${count}`;
    taken.add(foldName(name));
    return { ...column, name, key: foldName(name), qualifier: undefined };
  });
}

const columnsByTable = new WeakMap<Table, RelationColumn[]>();

function columnsOf(table: Table): RelationColumn[] {
  let columns = columnsByTable.get(table);
  if (columns === undefined) {
    columns = table.columns.map(({ name, type, hidden, collation, declaredType }) => ({
      name,
      key: hidden ? undefined : foldName(name),
      affinity: type,
      collation,
      declaredType: declaredType ?? type,
    }));
    columnsByTable.set(table, columns);
  }
  return columns;
}
