// Validates the columns and constraints of CREATE TABLE and ADD COLUMN, and adds them to a table's
// definition. Nothing here writes.

import type { SqlContext } from '../context.ts';
import { invalid, SqlError, unsupported } from '../errors.ts';
import { COLUMNS_MAX } from '../limits.ts';
import type { Steps } from '../requests.ts';
import { readTable, requireTable } from '../storage/catalog.ts';
import { tableOf } from '../storage/descriptor.ts';
import {
  type Check,
  type Column,
  columnNames,
  type ForeignKey,
  findColumn,
  findUniqueKey,
  foldName,
  type IndexDefinition,
  type KeyPart,
  type Table,
  type TableDefinition,
} from '../storage/schema.ts';
import type {
  ColumnDefinition,
  Constraint,
  CreateTable,
  IndexedColumn,
  Name,
} from '../syntax/ast.ts';
import { compileRule, requireColumn } from './row-rules.ts';

type NamedColumns = Pick<Table, 'name' | 'columns'>;
type Reference = Extract<Constraint, { kind: 'foreign-key' }>;

const HIDDEN_KEY: Column = {
  name: 'rowid',
  type: 'INTEGER',
  notNull: true,
  hidden: true,
  missing: null,
};

/** Returns the definition of a new table, with its keys but without its other constraints. */
export function defineTable(statement: CreateTable, id: number): TableDefinition {
  const name = statement.name.text;
  const columns: Column[] = [];
  for (const column of statement.columns) columns.push(defineColumn({ name, columns }, column));

  const [declared, second] = statement.constraints.filter((each) => each.kind === 'primary-key');
  if (second) throw invalid(`table ${name} has more than one primary key`, second.span);
  const parts: KeyPart[] = declared
    ? keyParts({ name, columns }, declared.columns)
    : [{ column: columns.push(HIDDEN_KEY) - 1, type: 'INTEGER', descending: false }];
  for (const { column } of parts)
    columns[column] = { ...(columns[column] as Column), notNull: true };

  const key = { unique: true, state: 'readable' } as const;
  const indexes: IndexDefinition[] = [];
  for (const constraint of statement.constraints) {
    if (constraint.kind !== 'unique') continue;
    const unique = keyParts({ name, columns }, constraint.columns);
    const generated = [name, ...columnNames({ columns }, unique), 'key'].join('_');
    indexes.push({
      ...key,
      id: indexes.length + 1,
      name: constraint.name?.text ?? generated,
      parts: unique,
      origin: 'constraint',
    });
  }
  return {
    id,
    name,
    columns,
    primaryKey: { ...key, id: 0, name: `${name}_pkey`, parts, origin: 'primary key' },
    indexes,
    lastIndexId: indexes.length,
    generatesIds: declared === undefined || isIdKey(statement, parts),
    checks: [],
    foreignKeys: [],
    referencedBy: [],
  };
}

/** As in SQLite, a key gets generated IDs only if its type is spelled INTEGER, and not INT. */
function isIdKey({ columns }: CreateTable, [first, second]: KeyPart[]): boolean {
  if (first === undefined || second !== undefined) return false;
  return columns[first.column]?.typeName === 'INTEGER' && !first.descending;
}

/** Returns a column that can be appended to `table`. */
export function defineColumn(table: NamedColumns, definition: ColumnDefinition): Column {
  const { name, type, notNull } = definition;
  if (findColumn(table, name.text) >= 0)
    throw invalid(`duplicate column name: ${name.text}`, name.span);
  if (table.columns.filter(({ hidden }) => !hidden).length >= COLUMNS_MAX) {
    const message = `a table can have at most ${COLUMNS_MAX} columns`;
    throw new SqlError('FERRIS_TOO_LARGE', message, name.span);
  }
  const column = { name: name.text, type, notNull, hidden: false, missing: null };
  if (definition.default === undefined) return column;
  compileRule(definition.default.expression);
  return { ...column, defaultSql: definition.default.text };
}

export function keyParts(table: NamedColumns, columns: readonly IndexedColumn[]): KeyPart[] {
  return columns.map(({ name, descending }) => {
    const column = requireColumn(table, name);
    return { column, type: (table.columns[column] as Column).type as KeyPart['type'], descending };
  });
}

/**
 * Adds the CHECK and FOREIGN KEY constraints to `definition`. Returns the table, followed by the
 * other tables that it now references, whose descriptors change too.
 */
export function* addConstraints(
  context: SqlContext,
  definition: TableDefinition,
  constraints: readonly Constraint[],
): Steps<[Table, ...Table[]]> {
  let table = tableOf(context.prefix, definition);
  const parents = new Map<string, Table>();
  for (const constraint of constraints) {
    if (constraint.kind === 'check') {
      const { name, condition } = constraint;
      compileRule(condition.expression, table);
      const check: Check = { ...(name && { name: name.text }), sql: condition.text };
      table = { ...table, checks: [...table.checks, check] };
    } else if (constraint.kind === 'foreign-key') {
      const isSelf = constraint.parent.key === foldName(table.name);
      const parent = isSelf ? table : yield* readParent(context, table, constraint.parent);
      const foreignKeys = [...table.foreignKeys, defineForeignKey(table, parent, constraint)];
      const referencedBy = [...new Set([...parent.referencedBy, table.name])];
      table = { ...table, foreignKeys, ...(isSelf && { referencedBy }) };
      if (!isSelf) parents.set(parent.name, { ...parent, referencedBy });
    }
  }
  return [table, ...parents.values()];
}

/** Foreign keys between tables form no cycle, so tables can be dumped and dropped in some order. */
function* readParent(context: SqlContext, child: Table, name: Name): Steps<Table> {
  const parent = yield* readTable(context, name.text);
  if (parent === undefined) {
    const feature = 'a foreign key to a table that does not exist';
    throw unsupported(feature, name.span, `create ${name.text} first`);
  }
  const descendants = new Set(child.referencedBy);
  for (const descendant of descendants) {
    if (descendant === parent.name) throw unsupported('a cycle of foreign keys', name.span);
    if (descendant === child.name) continue; // it refers to itself, and may not be stored yet
    const { referencedBy } = yield* requireTable(context, descendant);
    for (const next of referencedBy) descendants.add(next);
  }
  return parent;
}

function defineForeignKey(child: Table, parent: Table, reference: Reference): ForeignKey {
  const { span, restricts } = reference;
  const columns = reference.columns.map((name) => requireColumn(child, name));
  const positions =
    reference.parentColumns?.map((name) => requireColumn(parent, name)) ??
    parent.primaryKey.parts.map(({ column }) => column);
  const referenced = positions.map((position) => parent.columns[position] as Column);
  if (columns.length !== positions.length)
    throw invalid('a foreign key must have as many columns as the key that it references', span);
  if (referenced.some(({ hidden }) => hidden) || !findUniqueKey(parent, positions))
    throw invalid(`a foreign key must reference a primary or unique key of ${parent.name}`, span);
  for (const [i, { name, type }] of referenced.entries()) {
    const column = child.columns[columns[i] as number] as Column;
    if (column.type === type) continue;
    const remedy = `declare ${column.name} as ${type}, like ${parent.name}.${name}`;
    throw unsupported('a foreign key between columns of different types', span, remedy);
  }
  const parentColumns = referenced.map(({ name }) => name);
  return {
    columns,
    parent: parent.name,
    parentColumns,
    onDelete: restricts.includes('DELETE') ? 'RESTRICT' : 'NO ACTION',
    onUpdate: restricts.includes('UPDATE') ? 'RESTRICT' : 'NO ACTION',
    deferred: false,
  };
}
