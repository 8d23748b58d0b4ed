// Resolves the select list, and the ways in which other clauses refer to its columns.

import { invalid, SqlError } from '../../errors.ts';
import { COLUMNS_MAX } from '../../limits.ts';
import type { PlannedExpression } from '../../query/operator.ts';
import type { Expression, Name, ResultColumn, Span } from '../../syntax/ast.ts';
import { withoutCollate } from '../../syntax/walk.ts';
import type { ColumnMatch } from './columns.ts';
import { findColumns, referenceTo } from './columns.ts';
import type { RelationColumn } from './relation.ts';
import type { Clause, QueryScope } from './scope.ts';

const SELECT_LIST: Clause = {
  name: 'SELECT',
  allowsAliases: false,
  allowsAggregates: true,
  allowsWindows: true,
};

/** One column of the result, after `*` has been expanded. */
export interface Output {
  readonly column: RelationColumn;
  /** The folded name by which ORDER BY can refer to the column. */
  readonly alias: string | undefined;
  readonly source: Expression;
  readonly value: PlannedExpression;
}

export function planSelectList(columns: readonly ResultColumn[], scope: QueryScope): Output[] {
  const outputs: Output[] = [];
  for (const column of columns) {
    if (column.kind === 'star') {
      for (const output of expandStar(column.table, column.span, scope)) outputs.push(output);
    } else {
      const { expression, alias, text } = column;
      outputs.push(planOutput(expression, alias, text, scope));
      if (alias && !scope.aliases.has(alias.key)) scope.aliases.set(alias.key, expression);
    }
    if (outputs.length <= COLUMNS_MAX) continue;
    const message = `a query can return at most ${COLUMNS_MAX} columns`;
    throw new SqlError('FERRIS_TOO_LARGE', message, column.span);
  }
  return outputs;
}

function planOutput(
  source: Expression,
  alias: Name | undefined,
  text: string,
  scope: QueryScope,
): Output {
  const value = scope.plan(source, SELECT_LIST);
  const bare = source.kind === 'literal' ? source.unless : withoutCollate(source);
  const reference = bare?.kind === 'column' ? bare : undefined;
  const [match] =
    reference && source.kind !== 'collate' ? findColumns(scope.relations, reference) : [];
  const origin = match?.relation.columns[match.position];
  const nameInFrom = alias || origin ? undefined : reference?.column.text;
  const column = describeOutput(alias?.text ?? origin?.name ?? text, nameInFrom, value, match);
  return { column, alias: alias?.key, source, value };
}

/** @param match the column of a FROM item that the output copies, if any */
function describeOutput(
  name: string,
  nameInFrom: string | undefined,
  { compiled, node: source }: PlannedExpression,
  match: ColumnMatch | undefined,
): RelationColumn {
  const { affinity, collation, hasCollate } = compiled;
  const origin = match?.relation.columns[match.position];
  const qualifier = origin?.qualifier ?? match?.relation.key;
  return {
    name,
    nameInFrom,
    declaredType: origin?.declaredType,
    qualifier,
    source,
    affinity,
    collation,
    hasCollate,
  };
}

/** Expands `*` or `table.*`. A column that USING merges appears once in `*`, with the left table. */
function expandStar(table: Name | undefined, span: Span, scope: QueryScope): Output[] {
  const { relations } = scope;
  const outputs: Output[] = [];
  for (const [at, relation] of relations.entries()) {
    const later = relations.slice(at + 1);
    const precedesRightJoin = later.some(({ isPreserved }) => isPreserved);
    const namesakes = later.filter(({ key }) => key !== '' && key === relation.key);
    for (const [position, { name, key, qualifier }] of relation.columns.entries()) {
      if (key === undefined) continue;
      if (table ? table.key !== relation.key && table.key !== qualifier : relation.merges(key))
        continue;
      if (namesakes.some((other) => other.positionOf(key) >= 0 && !other.merges(key)))
        throw invalid(`ambiguous column name: ${relation.name}.${name}`, span);
      const match = { relation, position };
      const source = referenceTo([match], span);
      if (!table && precedesRightJoin && later.some((other) => other.merges(key))) {
        outputs.push(
          planOutput({ kind: 'column', column: source.column, span }, source.column, name, scope),
        );
        continue;
      }
      const value = scope.planColumn(source, match);
      outputs.push({
        column: describeOutput(name, undefined, value, match),
        alias: key,
        source,
        value,
      });
    }
  }
  if (outputs.length > 0) return outputs;
  throw invalid(table ? `no such table: ${table.text}` : '* requires a FROM clause', span);
}

/** Returns the position of the result column whose alias is `node`, or -1. */
export function aliasPosition(node: Expression, outputs: readonly Output[]): number {
  const name = node.kind === 'literal' ? node.unless : node;
  if (name?.kind !== 'column' || name.table !== undefined) return -1;
  return outputs.findIndex(({ alias }) => alias === name.column.key);
}

/** Returns the position of the result column that a number such as `ORDER BY 2` means, or -1. */
export function ordinalPosition(node: Expression, count: number, clause: string): number {
  const ordinal = smallInteger(node);
  if (ordinal === undefined) return -1;
  if (ordinal >= 1 && ordinal <= count) return ordinal - 1;
  throw invalid(`${clause} position ${ordinal} must be from 1 to ${count}`, node.span);
}

/** SQLite reads only a signed 32-bit literal as a position. A larger one is a constant. */
function smallInteger(node: Expression): number | undefined {
  if (node.kind === 'unary' && (node.operator === '+' || node.operator === '-')) {
    const operand = smallInteger(node.operand);
    return operand !== undefined && node.operator === '-' ? -operand : operand;
  }
  if (node.kind !== 'literal' || typeof node.value !== 'bigint' || node.unless) return undefined;
  return Math.abs(Number(node.value)) < 2 ** 31 ? Number(node.value) : undefined;
}
