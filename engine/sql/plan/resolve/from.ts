// Resolves the items of a FROM clause to relations, and collects the conditions that join them.

import { invalid, SqlError, unsupported } from '../../errors.ts';
import { JOIN_TABLES_MAX } from '../../limits.ts';
import type {
  ColumnReference,
  Expression,
  FromItem,
  Name,
  Select,
  TableReference,
} from '../../syntax/ast.ts';
import { binary } from '../../syntax/build.ts';
import { type ColumnMatch, referenceTo } from './columns.ts';
import { type Condition, splitConditions } from './conditions.ts';
import { isSubset, type Relation, type RelationSource, union } from './relation.ts';
import type { Clause, QueryScope } from './scope.ts';

const FROM: Clause = { name: 'FROM', allowsAliases: false, allowsAggregates: false };

export type RelationContent = Pick<RelationSource, 'table' | 'query' | 'call'>;

/** @param resolveName comes from named-queries.ts, which also plans the queries that it finds */
export function addRelations(
  from: readonly FromItem[],
  scope: QueryScope,
  resolveName: (reference: TableReference, scope: QueryScope) => RelationContent,
): void {
  if (from.length > JOIN_TABLES_MAX) {
    const message = `a query can join at most ${JOIN_TABLES_MAX} tables`;
    throw new SqlError('FERRIS_TOO_LARGE', message, from[JOIN_TABLES_MAX]!.span);
  }
  for (const { source, alias, join, using, isNestedJoin, span } of from) {
    const { resolved } = scope.execution;
    const { recursions, volatile } = resolved;
    // A subquery in FROM can refer to enclosing queries, but not to the other items of this FROM.
    const { table, query, call }: RelationContent =
      source.kind === 'table'
        ? resolveName(source, scope)
        : { query: scope.resolveQuery(source, scope.execution, scope.outer) };
    const name = alias?.text ?? (source.kind === 'table' ? source.name.text : '');
    const relation = scope.addRelation({ name, join, isNestedJoin, table, query, call });
    relation.contains = {
      recursion: resolved.recursions > recursions,
      volatile: resolved.volatile > volatile,
    };
    if (query?.correlated) scope.correlated = true;
    if (using) relation.using = using === 'natural' ? commonColumns(relation, scope, span) : using;
  }
  for (const [position, { source, span }] of from.entries()) {
    if (source.kind !== 'table' || source.args === undefined) continue;
    const relation = scope.relations[position]!;
    relation.args = source.args.map((argument) => scope.plan(argument, FROM));
    if (!isSubset(relation.needs, relation.earlier))
      throw unsupported(
        'an argument that refers to a table to its right',
        span,
        'list that table first',
      );
    if (relation.needs !== 0 && relation.isPreserved)
      throw unsupported('a right or full join with a function of another table', span);
  }
}

/** Returns the columns on which NATURAL joins: those whose names an earlier relation has too. */
function commonColumns(relation: Relation, scope: QueryScope, span: Name['span']): Name[] {
  return relation.columns.flatMap(({ name, key }) =>
    key !== undefined && earlierColumns(key, relation, scope).length > 0
      ? { text: name, key, span }
      : [],
  );
}

function earlierColumns(key: string, { bit }: Relation, { relations }: QueryScope): ColumnMatch[] {
  return relations
    .map((relation) => ({ relation, position: relation.positionOf(key) }))
    .filter(({ relation, position }) => relation.bit < bit && position >= 0);
}

/** Returns the conditions of every ON, USING and NATURAL, followed by those of WHERE. */
export function planConditions({ from, where }: Select, scope: QueryScope): Condition[] {
  const conditions: Condition[] = [];
  for (const [position, { on }] of from.entries()) {
    const relation = scope.relations[position]!;
    if (on === undefined && relation.using.length === 0) continue;
    const clauses = on ? [on] : relation.using.map((name) => usingCondition(name, relation, scope));
    // The ON clause of an inner join means the same as WHERE, unless a right join follows it.
    const isFixed =
      relation.isOuterJoin || scope.relations.slice(position).some((later) => later.isPreserved);
    for (const condition of clauses.flatMap((clause) => splitConditions(clause, scope, relation))) {
      if (isFixed && !isSubset(condition.test.relations, union(relation.earlier, relation.bit)))
        throw invalid('ON refers to a table to its right', condition.expression.span);
      conditions.push(condition);
    }
  }
  return conditions.concat(splitConditions(where, scope));
}

function usingCondition(
  { key, text, span }: Name,
  relation: Relation,
  scope: QueryScope,
): Expression {
  const earlier = earlierColumns(key, relation, scope);
  const position = relation.positionOf(key);
  if (earlier.length === 0 || position < 0)
    throw invalid(`cannot join using column ${text}, because it is not in both tables`, span);
  // After a right join, the first table may have no row, so the value can come from any of them.
  const left = scope.relations.some((other) => other.isPreserved) ? earlier : earlier.slice(0, 1);
  if (!left.slice(1).every((match) => match.relation.merges(key)))
    throw invalid(`ambiguous column name: ${text}`, span);
  const qualified = (matches: ColumnMatch[]): ColumnReference => {
    const { name, key } = matches[0]!.relation;
    const table = name !== '' && matches.length === 1 ? { text: name, key, span } : undefined;
    return { ...referenceTo(matches, span), table };
  };
  return binary(qualified(left), '=', qualified([{ relation, position }]), span);
}
