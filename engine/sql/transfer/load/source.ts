// Surveys the staging database: checks its tables, counts their rows, and selects what to load.
// Triggers, virtual tables and SQLite's own tables, such as sqlite_stat1, are left out.

import { FerrisError } from '../../../base/errors.ts';
import { foldName } from '../../storage/schema.ts';
import { quoteName, quoteNames } from '../quote.ts';
import { type Staging, StagingError } from './staging.ts';

/** A row of `sqlite_master`. */
export interface SchemaObject {
  readonly type: string;
  readonly name: string;
  readonly table: string;
  readonly sql: string;
}

export interface SourceColumn {
  readonly name: string;
  readonly declaredType: string;
  readonly isInKey: boolean;
  readonly isGenerated: boolean;
  /** The reason why SQLite cannot compute a virtual column, such as an unknown function. */
  readonly problem: string | undefined;
}

export interface SourceTable extends SchemaObject {
  readonly columns: readonly SourceColumn[];
  readonly hasRowid: boolean;
  readonly rows: number;
}

/** An open SQLite database, which can be loaded any number of times. */
export interface SqliteSource {
  readonly staging: Staging;
  readonly tables: readonly SourceTable[];
  readonly indexes: readonly SchemaObject[];
  readonly views: readonly SchemaObject[];
  /** The virtual tables whose rows may exist nowhere else. */
  readonly omittedTables: readonly string[];
  /** The number of rows in all tables. */
  readonly rows: number;
  readonly warnings: readonly string[];
  close(): void;
}

/** The value of `hidden` in PRAGMA table_xinfo for a generated column that is not stored. */
const VIRTUAL = 2n;

/** The suffixes of the shadow tables in which SQLite's modules store a virtual table. */
const SHADOW_SUFFIXES: readonly (readonly [module: RegExp, suffixes: readonly string[]])[] = [
  [/\bUSING\W+fts[34]\b/i, ['content', 'docsize', 'segdir', 'segments', 'stat']],
  [/\bUSING\W+fts5\b/i, ['config', 'content', 'data', 'docsize', 'idx']],
  [/\bUSING\W+(rtree|geopoly)/i, ['node', 'parent', 'rowid']],
];

/** The shadow tables that are empty if their virtual table is. */
const FILLED_BY_ROWS = /_(content|docsize|idx|rowid|segdir)$/i;
/** An index over external content, or a module that stores nothing. */
const DERIVED = /\bUSING\W+(fts\d\W.*\bcontent\s*=\s*['"`[]?[^\s'"`,)\]]|fts\d[a-z]|dbstat\b)/is;

/** @throws StagingError */
export function surveySource(staging: Staging, inputWarnings: readonly string[]): SqliteSource {
  const warnings = [...inputWarnings];
  const objects = readObjects(staging, warnings);
  const ofType = (type: string): SchemaObject[] => objects.filter((object) => object.type === type);

  const skipped = new Set<string>();
  const omittedTables: string[] = [];
  for (const virtual of objects.filter(({ sql }) => /^CREATE\s+VIRTUAL\b/i.test(sql))) {
    const shadows = shadowTables(virtual, ofType('table'));
    for (const name of [virtual.name, ...shadows]) skipped.add(name);
    if (mayHaveOwnRows(staging, virtual, shadows)) omittedTables.push(virtual.name);
    const others = shadows.length > 0 ? ` and its shadow tables ${quoteNames(shadows)}` : '';
    warnings.push(
      `skipped the virtual table ${quoteName(virtual.name)}${others}, because FerrisDB does not support virtual tables`,
    );
  }
  const triggers = ofType('trigger').map(({ name }) => name);
  if (triggers.length > 0)
    warnings.push(`skipped triggers, which FerrisDB does not support: ${quoteNames(triggers)}`);

  // FerrisDB checks the constraints itself, and can name the row that violates one.
  staging.exec('PRAGMA ignore_check_constraints = ON');
  const tables = ofType('table')
    .filter(({ name }) => !skipped.has(name))
    .map((table) => surveyTable(staging, table, warnings));
  for (const { name } of tables) warnings.push(...orphanWarnings(staging, name));
  if (tables.length === 0) warnings.push('the database has no tables to load');
  return {
    staging,
    tables,
    indexes: ofType('index').filter(({ table }) => !skipped.has(table)),
    views: ofType('view'),
    omittedTables,
    rows: tables.reduce((sum, { rows }) => sum + rows, 0),
    warnings,
    close: () => staging.close(),
  };
}

function readObjects(staging: Staging, warnings: string[]): SchemaObject[] {
  const query = `SELECT type, CAST(name AS TEXT), CAST(tbl_name AS TEXT), CAST(sql AS TEXT)
    FROM sqlite_master WHERE sql IS NOT NULL AND name NOT LIKE 'sqlite!_%' ESCAPE '!' ORDER BY rowid`;
  const invalidTexts: number[] = [];
  const rows = staging.rows(query, [], (column) => invalidTexts.push(column));
  return Array.from(rows, (row) => {
    const [type, name, table, sql] = row as [string, string, string, string];
    if (invalidTexts.splice(0).length > 0)
      warnings.push(`replaced invalid UTF-8 with U+FFFD in the definition of ${quoteName(name)}`);
    return { type, name, table, sql };
  });
}

function shadowTables({ name, sql }: SchemaObject, tables: readonly SchemaObject[]): string[] {
  const [, suffixes = []] = SHADOW_SUFFIXES.find(([module]) => module.test(sql)) ?? [];
  // With this option, a table named NAME_content belongs to the application.
  const hasExternalContent = /\bcontent\s*=/i.test(sql);
  const names = suffixes
    .filter((suffix) => suffix !== 'content' || !hasExternalContent)
    .map((suffix) => foldName(`${name}_${suffix}`));
  return tables.map((table) => table.name).filter((table) => names.includes(foldName(table)));
}

/** Returns false for a virtual table that is empty, or that only presents another table's data. */
function mayHaveOwnRows(staging: Staging, { sql }: SchemaObject, shadows: string[]): boolean {
  if (DERIVED.test(sql)) return false;
  const hasRow = (name: string): boolean =>
    staging.all(`SELECT 1 FROM main.${quoteName(name)} LIMIT 1`).length > 0;
  return shadows.length === 0 || shadows.some((name) => FILLED_BY_ROWS.test(name) && hasRow(name));
}

function surveyTable(staging: Staging, table: SchemaObject, warnings: string[]): SourceTable {
  const { name } = table;
  warnings.push(...checkPages(staging, name));
  const columns = readColumns(staging, name);
  // Only a WITHOUT ROWID table is also an index.
  const hasRowid = staging.all("SELECT 1 FROM pragma_index_info(?, 'main')", name).length === 0;
  const [count] = staging.all(`SELECT count(*) FROM main.${quoteName(name)} NOT INDEXED`);
  return { ...table, columns, hasRowid, rows: Number(count![0]) };
}

function readColumns(staging: Staging, table: string): SourceColumn[] {
  // A query cannot spell such a name, and SQLite would read the nearest spelling as a string.
  function rejectName(): never {
    const message = `the name of table ${quoteName(table)} or of one of its columns is not valid UTF-8; convert the output of "sqlite3 FILE .dump" to UTF-8, and load that`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }
  const query = "SELECT name, type, pk, hidden FROM pragma_table_xinfo(?, 'main')";
  const rows = [...staging.rows(query, [table], (column) => column === 0 && rejectName())];
  if (rows.length === 0) rejectName();
  return (rows as [string, string, bigint, bigint][]).map(
    ([name, declaredType, keyPart, hidden]) => {
      const values = `SELECT ${quoteName(name)} FROM main.${quoteName(table)} NOT INDEXED`;
      const problem = hidden === VIRTUAL ? staging.problemOf(values) : undefined;
      return { name, declaredType, isInKey: keyPart > 0n, isGenerated: hidden > 0n, problem };
    },
  );
}

/** A scan of damaged pages can omit rows without an error. Returns warnings. */
function checkPages(staging: Staging, table: string): string[] {
  let report: string;
  try {
    report = String(staging.all(`PRAGMA main.quick_check(${quoteName(table)})`)[0]);
  } catch (error) {
    // The check cannot run if a virtual column calls the application's own function.
    if (!(error instanceof StagingError) || error.isDamage) throw error;
    return [`table ${quoteName(table)} cannot be checked for damage: ${error.reason}`];
  }
  // Other reports concern single values, which the load reports with their rows.
  if (report.startsWith('***'))
    throw new StagingError(`table ${quoteName(table)} fails its integrity check`, true);
  return [];
}

/** SQLite enforces foreign keys only on request, so many databases have rows without a parent. */
function orphanWarnings(staging: Staging, table: string): string[] {
  const problem = staging.problemOf(`PRAGMA foreign_key_check(${quoteName(table)})`);
  if (problem)
    return [`the foreign keys of table ${quoteName(table)} cannot be checked: ${problem}`];
  const query = 'SELECT parent, count(*) FROM pragma_foreign_key_check(?) GROUP BY parent';
  return staging
    .all<[string, bigint]>(query, table)
    .map(
      ([parent, count]) =>
        `table ${quoteName(table)} refers to rows that are missing from ${quoteName(parent)} (${count} in all); PRAGMA foreign_key_check lists the references`,
    );
}
