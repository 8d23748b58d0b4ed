// Recognizes the keys of an index in a query. A key matches only the same column or expression, as
// it is written, under the same collation: an index on `lower(name)` serves `lower(name) = 'ada'`,
// but not `name = 'ada' COLLATE NOCASE`.

import type { PlannedExpression } from '../../query/operator.ts';
import { findColumn, type KeyPart, type Table } from '../../storage/schema.ts';
import type { Expression } from '../../syntax/ast.ts';
import { parseExpression } from '../../syntax/parse.ts';
import { fingerprint, withoutCollate } from '../../syntax/walk.ts';
import type { Collation } from '../../values/collation.ts';
import { formatLiteral } from '../../values/format.ts';
import { positionOf } from '../resolve/columns.ts';
import type { Relation } from '../resolve/relation.ts';
import type { QueryScope } from '../resolve/scope.ts';

/** Identifies a key. For a column with the default collation, it is the column's position. */
export type KeyId = number | string;

const idsByPart = new WeakMap<KeyPart, KeyId>();

export function partId(table: Table, part: KeyPart): KeyId {
  const { column, expressionSql, collation } = part;
  if (expressionSql === undefined) return withCollation(column, collation);
  if (!idsByPart.has(part))
    idsByPart.set(
      part,
      withCollation(storedFingerprint(parseExpression(expressionSql), table), collation),
    );
  return idsByPart.get(part)!;
}

/** Returns the key that an index on `expression` would have, if it uses only `relation`. */
export function expressionId(
  { node, slot, relations }: PlannedExpression,
  collation: Collation | undefined,
  relation: Relation,
  scope: QueryScope,
): KeyId | undefined {
  if (relations !== relation.bit || node === undefined) return undefined;
  if (slot !== undefined) return withCollation(slot - relation.offset, collation);
  const bare = withoutCollate(node);
  return withCollation(
    positionOf(bare, relation, scope) ?? queryFingerprint(bare, relation, scope),
    collation,
  );
}

function withCollation(id: KeyId, collation: Collation = 'BINARY'): KeyId {
  return collation === 'BINARY' ? id : `${id} ${collation}`;
}

/** Returns the fingerprint of an expression in the definition of an index on `table`. */
export function storedFingerprint(expression: Expression, table: Table): string {
  return fingerprint(expression, (node) => {
    const reference = node.kind === 'literal' ? node.unless : node;
    const position = reference?.kind === 'column' ? findColumn(table, reference.column.text) : -1;
    return position < 0 ? undefined : position;
  });
}

/** Like `storedFingerprint`, for an expression in a query. A parameter stands for its value. */
export function queryFingerprint(
  expression: Expression,
  relation: Relation,
  scope: QueryScope,
): string {
  return fingerprint(expression, (node) => {
    if (node.kind === 'parameter') return formatLiteral(scope.parameters[node.index] ?? null);
    if (node.kind !== 'literal' || !node.unless || !scope.hasColumn(node.unless))
      return positionOf(node, relation, scope);
    return positionOf(node.unless, relation, scope) ?? 'another column';
  });
}
