// Validates the columns and constraints of CREATE TABLE and ADD COLUMN, and turns them into a
// table's definition. Nothing here reads or writes the catalog.

import { invalid, SqlError, unsupported } from '../errors.ts';
import type { Environment } from '../expression/scope.ts';
import { COLUMNS_MAX } from '../limits.ts';
import { compileGenerated } from '../modify/row-rules.ts';
import { compileRule } from '../storage/expressions.ts';
import {
  type Column,
  constraintIndexName,
  type ForeignKey,
  findColumn,
  type IndexDefinition,
  type KeyPart,
  keyIdentity,
  type NamedColumns,
  requireColumn,
  type TableDefinition,
} from '../storage/schema.ts';
import type {
  ColumnDefinition,
  Constraint,
  CreateTable,
  ForeignKeyConstraint,
  IndexedColumn,
  KeyConstraint,
} from '../syntax/ast.ts';
import type { Collation } from '../values/collation.ts';
import { columnType } from './column-types.ts';

const HIDDEN_KEY: Column = {
  name: 'rowid',
  type: 'INTEGER',
  notNull: true,
  hidden: true,
  missing: null,
};

/** Returns the definition of a new table. `environment` serves only to compile its expressions. */
export function defineTable(
  statement: CreateTable,
  id: number,
  environment: Environment,
): TableDefinition {
  const name = statement.name.text;
  const options = {
    ...(statement.temporary && { temporary: true as const }),
    ...(statement.strict && { strict: true as const }),
    ...(statement.withoutRowid && { withoutRowid: true as const }),
  };
  const columns: Column[] = [];
  const table = { name, columns, ...options };
  for (const column of statement.columns) columns.push(defineColumn(table, column, environment));
  checkGenerated(table, statement.columns);

  const keys = statement.constraints.filter(
    (each): each is KeyConstraint => each.kind === 'primary-key' || each.kind === 'unique',
  );
  const [declared, second] = keys.filter(({ kind }) => kind === 'primary-key');
  if (second) throw invalid(`table ${name} has more than one primary key`, second.span);
  const { parts, generatesIds } = defineRowKey(statement, declared, columns);
  const rowKey = columns.includes(HIDDEN_KEY) ? undefined : declared;
  const indexes = keys
    .filter((key) => key !== rowKey)
    .map((key, i) => keyIndex(table, i + 1, keyParts(table, key.columns), key));
  const definition: TableDefinition = {
    id,
    ...table,
    primaryKey: keyIndex(table, 0, parts, rowKey),
    indexes,
    lastIndexId: indexes.length,
    generatesIds,
    checks: [],
    foreignKeys: [],
    referencedBy: [],
    ...(declared?.autoincrement && { autoincrement: true }),
  };
  // An ID has no index in SQLite, so no constraint is merged with it.
  checkConflictClauses(table, generatesIds ? keys.filter((key) => key !== rowKey) : keys);
  return addConstraints(definition, statement.constraints, environment);
}

/**
 * Chooses the key under which the rows are stored: the declared key, or else a hidden column, which
 * it appends to `columns`. It also marks the columns that the key makes NOT NULL.
 */
function defineRowKey(
  statement: CreateTable,
  declared: KeyConstraint | undefined,
  columns: Column[],
): { parts: KeyPart[]; generatesIds: boolean } {
  const { name, strict, withoutRowid } = statement;
  if (withoutRowid && !declared)
    throw invalid(`PRIMARY KEY missing on table ${name.text}`, name.span);
  const parts = keyParts({ name: name.text, columns }, declared?.columns ?? []);
  if (parts.some(({ column }) => columns[column]?.generated))
    throw invalid('a generated column cannot be part of the PRIMARY KEY', declared?.span);
  const isId = declared !== undefined && isIdKey(statement, declared, parts);
  if (declared?.autoincrement && !isId) {
    const message =
      'AUTOINCREMENT is only allowed on an INTEGER PRIMARY KEY, without WITHOUT ROWID';
    throw invalid(message, declared.span);
  }
  const isDecodable = parts.every(({ type, collation }) => type !== 'ANY' && !collation);
  if (isId || isDecodable || strict || withoutRowid)
    for (const { column } of parts)
      columns[column] = { ...(columns[column] as Column), notNull: true };
  if (declared && isDecodable && !isId) return { parts, generatesIds: false };

  const column = isId ? (parts[0] as KeyPart).column : columns.push(HIDDEN_KEY) - 1;
  // An ID is a plain INTEGER, on which a size and a collation have no effect.
  if (isId) {
    const { declaredType: _type, collation: _collation, ...plain } = columns[column] as Column;
    columns[column] = statement.columns[column]?.notNull
      ? { ...plain, declaredNotNull: true }
      : plain;
  }
  return { parts: [{ column, type: 'INTEGER', descending: false }], generatesIds: true };
}

/**
 * As in SQLite, a key gets generated IDs only if its type is spelled INTEGER, and not INT.
 * `PRIMARY KEY (id DESC)` gets them, but `id INTEGER PRIMARY KEY DESC` does not.
 */
function isIdKey(table: CreateTable, key: KeyConstraint, [first, second]: KeyPart[]): boolean {
  if (table.withoutRowid || first === undefined || second !== undefined) return false;
  const { typeName } = table.columns[first.column] as ColumnDefinition;
  return /^INTEGER\s*(\(|$)/i.test(typeName) && !(key.isOnColumn && first.descending);
}

/** Returns the index of a PRIMARY KEY or UNIQUE constraint, or without one, of the hidden key. */
function keyIndex(
  table: NamedColumns,
  id: number,
  parts: KeyPart[],
  key: KeyConstraint | undefined,
): IndexDefinition {
  const origin = key?.kind === 'unique' ? 'constraint' : 'primary key';
  const given = origin === 'constraint' ? key?.name?.text : undefined;
  const name = given ?? constraintIndexName(table, { origin, parts });
  const index = { id, name, parts, unique: true, state: 'readable', origin } as const;
  return key?.onConflict ? { ...index, onConflict: key.onConflict } : index;
}

/** SQLite merges constraints on the same columns, whereas each has its own index here. */
function checkConflictClauses(table: NamedColumns, keys: readonly KeyConstraint[]): void {
  const clauses = new Map<string, KeyConstraint['onConflict']>();
  for (const { columns, onConflict, span } of keys) {
    const id = keyIdentity(keyParts(table, columns));
    if (clauses.has(id) && clauses.get(id) !== onConflict)
      throw unsupported(
        'equal keys with different ON CONFLICT clauses',
        span,
        'give both the same clause, or remove one key',
      );
    clauses.set(id, onConflict);
  }
}

/** Checks the generated columns among `added`, which `table` already contains. */
export function checkGenerated(table: NamedColumns, added: readonly ColumnDefinition[]): void {
  for (const { generated, default: defaultValue, span } of added) {
    if (generated === undefined) continue;
    if (defaultValue) throw invalid('a generated column cannot have a default', defaultValue.span);
    if (table.columns.every((column) => column.generated))
      throw invalid('a table needs at least one column that is not generated', span);
    compileRule(generated.expression, table);
  }
  compileGenerated(table);
}

/** Returns a column that can be appended to `table`. */
export function defineColumn(
  table: Pick<TableDefinition, 'columns' | 'strict'>,
  definition: ColumnDefinition,
  environment: Environment,
): Column {
  const { name, notNull, onConflict, generated } = definition;
  if (findColumn(table, name.text) >= 0)
    throw invalid(`duplicate column name: ${name.text}`, name.span);
  if (table.columns.filter(({ hidden }) => !hidden).length >= COLUMNS_MAX) {
    const message = `a table can have at most ${COLUMNS_MAX} columns`;
    throw new SqlError('FERRIS_TOO_LARGE', message, name.span);
  }
  if (definition.default) compileRule(definition.default.expression, undefined, environment);
  return {
    name: name.text,
    ...columnType(definition, table.strict === true),
    notNull,
    hidden: false,
    missing: null,
    ...(definition.default && { defaultSql: definition.default.text }),
    ...(generated && { generated: { sql: generated.text, stored: generated.stored } }),
    ...(onConflict && { onConflict }),
    ...unlessBinary(definition.collation),
  };
}

export function keyParts(table: NamedColumns, terms: readonly IndexedColumn[]): KeyPart[] {
  return terms.map(({ expression, text, collation, descending }): KeyPart => {
    if (expression.kind !== 'column') {
      compileRule(expression, table);
      return {
        column: -1,
        type: 'ANY',
        descending,
        expressionSql: text,
        ...unlessBinary(collation),
      };
    }
    const position = requireColumn(table, expression.column);
    const column = table.columns[position] as Column;
    const type = column.flexible || column.type === 'NUMERIC' ? 'ANY' : column.type;
    return { column: position, type, descending, ...unlessBinary(collation ?? column.collation) };
  });
}

function unlessBinary(collation: Collation | undefined): { collation?: Collation } {
  return collation === undefined || collation === 'BINARY' ? {} : { collation };
}

/** Adds the CHECK and FOREIGN KEY constraints. references.ts connects the latter to their parents. */
export function addConstraints(
  table: TableDefinition,
  constraints: readonly Constraint[],
  environment: Environment,
): TableDefinition {
  const checks = [...table.checks];
  const foreignKeys = [...table.foreignKeys];
  for (const constraint of constraints) {
    if (constraint.kind === 'check') {
      const { name, condition } = constraint;
      compileRule(condition.expression, table, environment);
      checks.push({ ...(name && { name: name.text }), sql: condition.text });
    } else if (constraint.kind === 'foreign-key') {
      foreignKeys.push(defineForeignKey(table, constraint));
    }
  }
  return { ...table, checks, foreignKeys };
}

function defineForeignKey(child: NamedColumns, constraint: ForeignKeyConstraint): ForeignKey {
  const { name, columns, parent, parentColumns, onDelete, onUpdate, deferred, span } = constraint;
  if (parentColumns !== undefined && parentColumns.length !== columns.length)
    throw invalid('a foreign key must have as many columns as the key that it references', span);
  return {
    columns: columns.map((column) => requireColumn(child, column)),
    parent: parent.text,
    parentColumns: parentColumns?.map(({ text }) => text) ?? [],
    onDelete,
    onUpdate,
    deferred,
    ...(name && { name: name.text }),
  };
}
