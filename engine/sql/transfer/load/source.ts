// Surveys the staging database: checks its tables, counts their rows, and selects what to load.
// Triggers, virtual tables and SQLite's own tables, such as sqlite_stat1, are left out.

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
  /** The number of rows in all tables. */
  readonly rows: number;
  readonly warnings: readonly string[];
  close(): void;
}

/** The suffixes of the shadow tables in which SQLite's modules store a virtual table. */
const SHADOW_SUFFIXES: readonly (readonly [module: RegExp, suffixes: readonly string[]])[] = [
  [/\bUSING\W+fts[34]\b/i, ['content', 'docsize', 'segdir', 'segments', 'stat']],
  [/\bUSING\W+fts5\b/i, ['config', 'content', 'data', 'docsize', 'idx']],
  [/\bUSING\W+(rtree|geopoly)/i, ['node', 'parent', 'rowid']],
];

/** @throws StagingError */
export function surveySource(staging: Staging, inputWarnings: readonly string[]): SqliteSource {
  const warnings = [...inputWarnings];
  const objects = readObjects(staging);
  const ofType = (type: string): SchemaObject[] => objects.filter((object) => object.type === type);

  const skipped = new Set<string>();
  for (const virtual of objects.filter(({ sql }) => /^CREATE\s+VIRTUAL\b/i.test(sql))) {
    const shadows = shadowTables(virtual, ofType('table'));
    for (const name of [virtual.name, ...shadows]) skipped.add(name);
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
    .map((table) => surveyTable(staging, table));
  for (const { name } of tables) warnings.push(...orphanWarnings(staging, name));
  if (tables.length === 0) warnings.push('the database has no tables to load');
  return {
    staging,
    tables,
    indexes: ofType('index').filter(({ table }) => !skipped.has(table)),
    views: ofType('view'),
    rows: tables.reduce((sum, { rows }) => sum + rows, 0),
    warnings,
    close: () => staging.close(),
  };
}

function readObjects(staging: Staging): SchemaObject[] {
  const rows = staging.all<[string, string, string, string]>(
    `SELECT type, CAST(name AS TEXT), CAST(tbl_name AS TEXT), CAST(sql AS TEXT) FROM sqlite_master
     WHERE sql IS NOT NULL AND name NOT LIKE 'sqlite!_%' ESCAPE '!' ORDER BY rowid`,
  );
  return rows.map(([type, name, table, sql]) => ({ type, name, table, sql }));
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

function surveyTable(staging: Staging, table: SchemaObject): SourceTable {
  const { name } = table;
  checkPages(staging, name);
  const query = "SELECT name, type, pk, hidden FROM pragma_table_xinfo(?, 'main')";
  const columns = staging
    .all<[string, string, bigint, bigint]>(query, name)
    .map(([name, declaredType, keyPart, hidden]) => ({
      name,
      declaredType,
      isInKey: keyPart > 0n,
      isGenerated: hidden > 0n,
    }));
  // Only a WITHOUT ROWID table is also an index.
  const hasRowid = staging.all("SELECT 1 FROM pragma_index_info(?, 'main')", name).length === 0;
  const [count] = staging.all(`SELECT count(*) FROM main.${quoteName(name)} NOT INDEXED`);
  return { ...table, columns, hasRowid, rows: Number(count![0]) };
}

/** A scan of damaged pages can omit rows without an error. */
function checkPages(staging: Staging, table: string): void {
  let report: string;
  try {
    report = String(staging.all(`PRAGMA main.quick_check(${quoteName(table)})`)[0]);
  } catch (error) {
    // The check cannot run on a table that uses the application's own collation or function.
    if (error instanceof StagingError && !error.isDamage) return;
    throw error;
  }
  // Other reports concern single values, which the load reports with their rows.
  if (report.startsWith('***'))
    throw new StagingError(`table ${quoteName(table)} fails its integrity check`, true);
}

/** SQLite enforces foreign keys only on request, so many databases have rows without a parent. */
function orphanWarnings(staging: Staging, table: string): string[] {
  try {
    const query = 'SELECT parent, count(*) FROM pragma_foreign_key_check(?) GROUP BY parent';
    return staging
      .all<[string, bigint]>(query, table)
      .map(
        ([parent, count]) =>
          `table ${quoteName(table)} refers to rows that are missing from ${quoteName(parent)} (${count} in all); PRAGMA foreign_key_check lists the references`,
      );
  } catch (error) {
    if (!(error instanceof StagingError) || error.isDamage) throw error;
    return [`the foreign keys of table ${quoteName(table)} cannot be checked: ${error.reason}`];
  }
}
