// The steps of a load: tables and indexes first, then rows, ID counters, views and statistics.
//
// 1. A load only adds objects. If the name of a table or view is taken, it writes nothing.
// 2. It takes many transactions. If it fails, it drops the objects that it created. In case it is
//    killed, run.ts marks them as unfinished.
// 3. Foreign keys are not checked, so the order of tables and rows does not matter.

import { FerrisError } from '../../../base/errors.ts';
import { invalid } from '../../errors.ts';
import { foldName } from '../../storage/schema.ts';
import { STORED_SETTINGS } from '../../system/settings.ts';
import { analyzeStatement, quoteName, quoteNames } from '../quote.ts';
import { cannotLoad, type LoadSteps, reasonOf, rejectionOf, run } from './calls.ts';
import { columnsToCopy, RowCopier } from './copy-rows.ts';
import { createTable } from './create-table.ts';
import { Comparison } from './differences.ts';
import { requoteDefinition, requoteView } from './quoted-strings.ts';
import { rowidWarnings } from './rowids.ts';
import type { SchemaObject, SourceTable, SqliteSource } from './source.ts';
import type { LoadPolicy, LoadResult } from './types.ts';

/** Loads a database. It leaves foreign keys turned off on its connection. */
export function* loadSteps(source: SqliteSource, policy: LoadPolicy = {}): LoadSteps<LoadResult> {
  if (source.omittedTables.length > 0 && !policy.skipUnsupported) {
    const message = `cannot load the rows of ${quoteNames(source.omittedTables)}, because FerrisDB does not support virtual tables; set skipUnsupported to omit them, or copy them to ordinary tables first`;
    throw new FerrisError('FERRIS_UNSUPPORTED', message);
  }
  yield* checkNames(source);
  yield* run('PRAGMA foreign_keys = OFF');
  const load = new Load(source, policy);
  try {
    return yield* load.steps();
  } catch (error) {
    const outcome = yield* load.undo();
    // An AbortError's message is read-only, so an assignment would throw.
    if (error instanceof Error) Reflect.set(error, 'message', `${error.message} (${outcome})`);
    throw error;
  }
}

function* checkNames({ tables, views }: SqliteSource): LoadSteps<void> {
  const rows = yield* run('PRAGMA table_list');
  const existing = new Set(rows.map(([_schema, name]) => foldName(String(name))));
  const taken = [...tables, ...views]
    .map(({ name }) => name)
    .filter((name) => existing.has(foldName(name)));
  if (taken.length > 0)
    throw invalid(
      `the database already has ${quoteNames(taken)}; drop or rename each, or load into a new database`,
    );
}

class Load {
  readonly #source: SqliteSource;
  readonly #policy: LoadPolicy;
  readonly #warnings: string[];
  /** The objects that may have been created. A load's session cannot drop another client's. */
  readonly #created: SchemaObject[] = [];

  constructor(source: SqliteSource, policy: LoadPolicy) {
    this.#source = source;
    this.#policy = policy;
    this.#warnings = [...source.warnings];
  }

  *steps(): LoadSteps<LoadResult> {
    const source = this.#source;
    const targets: SourceTable[] = [];
    for (const table of source.tables) {
      this.#created.push(table);
      targets.push(yield* createTable(source.staging, table, this.#policy, this.#warnings));
    }
    for (const index of source.indexes) yield* this.#createIndex(index);
    const tables = yield* this.#copyRows(targets);
    yield* this.#copySequences();
    const views = yield* this.#createViews();
    yield* this.#copySettings();
    for (const { name, rows } of tables) if (rows > 0) yield* run(analyzeStatement(name));
    const rows = tables.reduce((sum, table) => sum + table.rows, 0);
    return { tables, views, rows, warnings: this.#warnings };
  }

  /** Drops what the load created, and describes the outcome. */
  *undo(): LoadSteps<string> {
    try {
      for (const { type, name } of this.#created.toReversed()) {
        yield* run(`DROP ${type} IF EXISTS ${quoteName(name)}`);
        this.#created.pop();
      }
      return 'nothing was loaded';
    } catch {
      return 'before you retry, drop the tables that PRAGMA unfinished_loads lists';
    }
  }

  /** A unique index is a constraint. Any other index affects only speed, so it can be skipped. */
  *#createIndex({ name, table, sql }: SchemaObject): LoadSteps<void> {
    const owner = this.#source.tables.find((each) => foldName(each.name) === foldName(table));
    const error = yield* rejectionOf(owner ? requoteDefinition(sql, owner) : sql);
    if (error === undefined) return;
    const index = `the index ${quoteName(name)}`;
    if (/^CREATE\s+UNIQUE\b/i.test(sql) && !this.#policy.skipUnsupported)
      throw cannotLoad(index, error, 'set skipUnsupported to omit the index');
    this.#warnings.push(`skipped ${index}: ${reasonOf(error)}`);
  }

  *#copyRows(tables: readonly SourceTable[]): LoadSteps<LoadResult['tables']> {
    const { staging, rows: totalRows } = this.#source;
    const copied: LoadResult['tables'] = [];
    let before = 0;
    for (const table of tables) {
      const comparison = new Comparison(table);
      const copier = new RowCopier(table, columnsToCopy(table, comparison.table), this.#policy);
      this.#warnings.push(...rowidWarnings(staging, table, comparison.table));
      yield* copier.copy(staging, comparison, function* (rows) {
        yield { kind: 'progress', progress: { table: table.name, rows: before + rows, totalRows } };
      });
      before += table.rows;
      copied.push({ name: table.name, rows: copier.stored });
      this.#warnings.push(...copier.warnings, ...comparison.warnings(staging));
    }
    return copied;
  }

  /** AUTOINCREMENT must not reuse the IDs of rows that were deleted before the load. */
  *#copySequences(): LoadSteps<void> {
    const { staging, tables } = this.#source;
    if (staging.all("PRAGMA table_info('sqlite_sequence')").length === 0) return;
    const query = 'SELECT name, max(CAST(seq AS INTEGER)) FROM sqlite_sequence GROUP BY name';
    for (const [name, last] of staging.all<[string, bigint]>(query)) {
      if (!tables.some((table) => table.name === name)) continue;
      const error = yield* rejectionOf('INSERT INTO sqlite_sequence VALUES (?, ?)', [name, last]);
      if (error !== undefined)
        this.#warnings.push(`skipped the ID counter of ${quoteName(name)}: ${reasonOf(error)}`);
    }
  }

  /** Migration tools keep their state in `user_version`, so an existing value is not replaced. */
  *#copySettings(): LoadSteps<void> {
    for (const name of STORED_SETTINGS) {
      const [value] = this.#source.staging.all(`PRAGMA ${name}`).flat();
      if (value === 0n) continue;
      const [current] = (yield* run(`PRAGMA ${name}`)).flat();
      if (current === 0n) yield* run(`PRAGMA ${name} = ${value}`);
      else if (current !== value)
        this.#warnings.push(`${name} remains ${current}, although the input's is ${value}`);
    }
  }

  /** A view holds no data, so a view that FerrisDB cannot run does not fail the load. */
  *#createViews(): LoadSteps<string[]> {
    const names: string[] = [];
    for (const view of this.#source.views) {
      this.#created.push(view);
      const error = yield* rejectionOf(requoteView(view.sql, this.#source.staging));
      if (error === undefined) names.push(view.name);
      else this.#warnings.push(`skipped the view ${quoteName(view.name)}: ${reasonOf(error)}`);
    }
    // A view can refer to a later one, so none is checked until all exist.
    for (const name of names) {
      const error = yield* rejectionOf(`EXPLAIN SELECT * FROM ${quoteName(name)}`);
      if (error !== undefined)
        this.#warnings.push(`the view ${quoteName(name)} cannot be queried: ${reasonOf(error)}`);
    }
    return names;
  }
}
