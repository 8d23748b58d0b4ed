// Resolves the items of a FROM clause to relations, and collects the conditions that join them.

import { invalid, SqlError, unsupported } from '../../errors.ts';
import { JOIN_TABLES_MAX } from '../../limits.ts';
import { isView } from '../../storage/catalog.ts';
import type {
  ColumnReference,
  Expression,
  FromItem,
  Name,
  Select,
  TableReference,
} from '../../syntax/ast.ts';
import { binary } from '../../syntax/build.ts';
import { isConstant, operandsOf, splitAt } from '../../syntax/walk.ts';
import { resolveCommonTable, resolveView, viewColumns } from '../named-queries.ts';
import { positionOf } from '../optimize/index-keys.ts';
import { COMMUTED, Condition, splitConditions } from '../optimize/terms.ts';
import { type ColumnMatch, referenceTo } from './columns.ts';
import type { Relation, RelationSource } from './relation.ts';
import type { Clause, QueryScope } from './scope.ts';
import { findTableFunction } from './tables.ts';

const FROM: Clause = { name: 'FROM', allowsAliases: false, allowsAggregates: false };

/** A longer OR or AND would become a deep expression, whose evaluation would also be repeated. */
const IMPLIED_PARTS_MAX = 16;

type Content = Pick<RelationSource, 'table' | 'query' | 'call'>;

export function addRelations(from: readonly FromItem[], scope: QueryScope): void {
  if (from.length > JOIN_TABLES_MAX) {
    const message = `a query can join at most ${JOIN_TABLES_MAX} tables`;
    throw new SqlError('FERRIS_TOO_LARGE', message, from[JOIN_TABLES_MAX]!.span);
  }
  for (const { source, alias, join, using, isNestedJoin, span } of from) {
    const { resolved } = scope.execution;
    const { recursions, volatile } = resolved;
    // A subquery in FROM can refer to enclosing queries, but not to the other items of this FROM.
    const { table, query, call }: Content =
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
    if (relation.needs >= relation.bit)
      throw unsupported(
        'an argument that refers to a table to its right',
        span,
        'list that table first',
      );
    if (relation.needs !== 0 && relation.isPreserved)
      throw unsupported('a right or full join with a function of another table', span);
  }
}

function resolveName(reference: TableReference, scope: QueryScope): Content {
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
      if (isFixed && condition.test.relations >= 2 * relation.bit)
        throw invalid('ON refers to a table to its right', condition.expression.span);
      conditions.push(condition);
    }
  }
  const written = conditions.concat(splitConditions(where, scope));
  return written.concat(written.flatMap((condition) => impliedConditions(condition, scope)));
}

/**
 * Derives conditions on single tables from an OR that involves several, so that each table can be
 * filtered before the join. `(a.x = 1 AND b.y = 2) OR (a.x = 3 AND b.y = 4)` implies `a.x IN (1, 3)`.
 */
function impliedConditions(condition: Condition, scope: QueryScope): Condition[] {
  const { expression, test, outerJoin } = condition;
  const sides = splitAt('OR', expression);
  if (sides.length < 2 || sides.length > IMPLIED_PARTS_MAX || !scope.execution.planMemory.hasRoom)
    return [];
  if (outerJoin || scope.relations.some(({ isPreserved }) => isPreserved)) return [];
  const joinAll = (operator: 'AND' | 'OR', parts: Expression[]): Expression =>
    parts.reduce((left, right) => binary(left, operator, right, expression.span));
  return scope.relations.flatMap((relation) => {
    if ((test.relations & relation.bit) === 0 || test.relations === relation.bit) return [];
    // Only plain comparisons qualify, because they cannot fail on the rows that the join discards.
    const isOwn = (part: Expression): boolean => {
      const [first, ...others] = operandsOf(part);
      const isComparison =
        part.kind === 'binary' ? part.operator in COMMUTED : /^(between|in-list)$/.test(part.kind);
      return (
        isComparison &&
        positionOf(first!, relation, scope) !== undefined &&
        others.every(isConstant)
      );
    };
    const own = sides.map((side) => splitAt('AND', side).filter(isOwn).slice(0, IMPLIED_PARTS_MAX));
    if (own.some((parts) => parts.length === 0)) return [];
    const implied = joinAll(
      'OR',
      own.map((parts) => joinAll('AND', parts)),
    );
    return new Condition(implied, scope, undefined);
  });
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
