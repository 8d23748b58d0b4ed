// Finds the column that a name means among the items of a FROM clause.
//
// A name that two items have is ambiguous, unless USING or NATURAL merges the two columns. It then
// means the left column, or the right one in a right join, or either one in a full join.

import { invalid, type SqlError, unsupported } from '../../errors.ts';
import type { CompiledExpression } from '../../expression/compile.ts';
import type { PlannedExpression } from '../../query/operator.ts';
import type { ColumnReference, Expression, Name, Span } from '../../syntax/ast.ts';
import { remedyForName } from '../../syntax/habits.ts';
import type { Row } from '../../values/value.ts';
import { isRowidName, type Relation } from './relation.ts';

export interface ColumnMatch {
  readonly relation: Relation;
  readonly position: number;
}

export function slotOf({ relation, position }: ColumnMatch): number {
  return relation.offset + position;
}

/**
 * Returns the matching columns. If there are several, the value is the first that is not NULL.
 * @throws FERRIS_SQL_INVALID if the name is ambiguous
 */
export function findColumns(
  relations: readonly Relation[],
  reference: ColumnReference,
): ColumnMatch[] {
  const { table, column, slots } = reference;
  if (slots !== undefined) return slots.map((slot) => columnAt(relations, slot));
  let matches: ColumnMatch[] = [];
  for (const relation of relations) {
    for (let position = 0; position < relation.columns.length; position++) {
      const { key, qualifier } = relation.columns[position]!;
      if (key !== column.key) continue;
      if (table ? table.key !== relation.key && table.key !== qualifier : relation.qualifiedOnly)
        continue;
      if (matches.length > 0 && !relation.merges(key)) throw ambiguousColumn(reference);
      if (matches.length === 0 || relation.join === 'right') matches = [{ relation, position }];
      else if (relation.join === 'full') matches.push({ relation, position });
    }
  }
  return matches.length === 0 && isRowidName(column) ? findRowid(relations, reference) : matches;
}

/** If `node` is a column of `relation`, returns its position. */
export function positionOf(
  node: Expression,
  relation: Relation,
  scope: { readonly relations: readonly Relation[] },
): number | undefined {
  const [match, other] = node.kind === 'column' ? findColumns(scope.relations, node) : [];
  return match?.relation === relation && other === undefined ? match.position : undefined;
}

function columnAt(relations: readonly Relation[], slot: number): ColumnMatch {
  const relation = relations.findLast(({ offset }) => offset <= slot)!;
  return { relation, position: slot - relation.offset };
}

/** The rowid is a table's generated key, whether that is an INTEGER PRIMARY KEY or hidden. */
function findRowid(relations: readonly Relation[], reference: ColumnReference): ColumnMatch[] {
  const [relation, other] = relations.filter(
    ({ key, table, query, qualifiedOnly }) =>
      !query &&
      !table?.withoutRowid &&
      (reference.table ? reference.table.key === key : !qualifiedOnly),
  );
  if (relation === undefined) return [];
  if (other !== undefined) throw ambiguousColumn(reference);
  if (relation.table === undefined) throw unsupported(`rowid in ${relation.name}`, reference.span);
  const { generatesIds, primaryKey } = relation.table;
  if (generatesIds) return [{ relation, position: primaryKey.parts[0]!.column }];
  throw unsupported(
    'rowid in a table that is stored by another primary key',
    reference.span,
    'use the primary key',
  );
}

/** Returns a reader of a column, and records that the query uses the column. */
export function readColumn(match: ColumnMatch): CompiledExpression {
  const { relation, position } = match;
  const slot = slotOf(match);
  const evaluate: CompiledExpression['evaluate'] = (row) => row[slot]!;
  relation.usedColumns.add(position);
  const { affinity, collation = 'BINARY' } = relation.columns[position]!;
  const holdsJson = relation.call?.definition.columns[position]?.isJson;
  const isJson = holdsJson && ((row: Row) => holdsJson(row.slice(relation.offset)));
  return {
    evaluate,
    affinity,
    collation,
    hasCollate: undefined,
    isJson,
    hasSubquery: false,
    isVolatile: false,
    hasCall: false,
  };
}

/** Returns a reference that `findColumns` resolves to `matches`. */
export function referenceTo(matches: readonly ColumnMatch[], span: Span): ColumnReference {
  const { name, key = '' } = matches[0]!.relation.columns[matches[0]!.position]!;
  return { kind: 'column', column: { text: name, key, span }, slots: matches.map(slotOf), span };
}

/** The values of the references that `bindReference` has created. */
export const boundValues = new WeakMap<ColumnReference, PlannedExpression>();

/** Returns a reference that means `value` in any query, whatever the names of its columns. */
export function bindReference(value: PlannedExpression, span: Span): ColumnReference {
  // Formatting reads the parameters, so doing it before EXPLAIN would prevent the plan's reuse.
  const column = { key: '', span };
  Object.defineProperty(column, 'text', { get: value.format });
  const reference: ColumnReference = { kind: 'column', column: column as Name, slots: [], span };
  boundValues.set(reference, value);
  return reference;
}

export function unknownColumn(reference: ColumnReference): SqlError {
  const { table, column, span } = reference;
  const isQuoted = table === undefined && span.end - span.offset > column.text.length;
  const remedy = isQuoted
    ? 'if it is text, enclose it in single quotes'
    : remedyForName(column.key);
  return invalid(`no such column: ${nameOf(reference)}${remedy ? `; ${remedy}` : ''}`, span);
}

function ambiguousColumn(reference: ColumnReference): SqlError {
  return invalid(`ambiguous column name: ${nameOf(reference)}`, reference.span);
}

function nameOf({ table, column }: ColumnReference): string {
  return table ? `${table.text}.${column.text}` : column.text;
}
