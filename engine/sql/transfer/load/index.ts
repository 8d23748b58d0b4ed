// The entry point of `ferrisdb/sql/load`. It is separate from `ferrisdb/sql`, because a bundler emits
// SQLite's WebAssembly file for any program that can reach it.
//
//     file or dump ──open.ts──> staging database ──steps.ts──> statements ──run.ts──> FerrisDB

import { isBytes } from '../../../base/bytes.ts';
import { FerrisError } from '../../../base/errors.ts';
import { describeType, type KnownOptions, optionsOf } from '../../../base/options.ts';
import type { SqlDatabase } from '../../api/types.ts';
import { openSqlite } from './open.ts';
import { runLoad } from './run.ts';
import type { LoadResult, RunOptions } from './types.ts';

export type { LoadProgress, LoadResult } from './types.ts';

/** The options of `loadSqlite`. */
export interface LoadSqliteOptions extends RunOptions {
  /** The contents of the `-wal` file beside the database file, or no bytes if there is none. */
  readonly wal?: Uint8Array | undefined;
  /** The contents of the `-journal` file, with which an interrupted transaction is undone. */
  readonly journal?: Uint8Array | undefined;
}

const OPTIONS: KnownOptions<LoadSqliteOptions> = {
  wal: true,
  journal: true,
  flexibleTypes: true,
  skipUnsupported: true,
  onProgress: true,
};

/**
 * Copies the tables, indexes and views of a SQLite database. Other clients cannot use them until the
 * load has finished, and if it fails, it drops them. Check the result's `warnings` for what was
 * skipped, such as triggers, and for values that differ from the original's.
 * @param input the contents of a database file, or the output of `sqlite3 .dump`
 * @throws FERRIS_INVALID_ARGUMENT for damaged input; FERRIS_SQL_INVALID if a name is taken; the
 *   errors of CREATE TABLE and INSERT, with the table, row and column
 * @example
 * const { rows, warnings } = await loadSqlite(sql, await readFile('shop.db'));
 */
export async function loadSqlite(
  sql: SqlDatabase,
  input: Uint8Array | string,
  options?: LoadSqliteOptions,
): Promise<LoadResult> {
  const { wal, journal, ...runOptions } = optionsOf('loadSqlite', options, OPTIONS);
  if (typeof input !== 'string' && !isBytes(input))
    throw invalid(`the input must be a Uint8Array or a string, not ${describeType(input)}`);
  if (typeof input === 'string' && /^[^\n;]*\.(db3?|sqlite3?|sql)$/i.test(input))
    throw invalid('the input is a file name; pass the contents of the file');
  for (const [name, log] of Object.entries({ wal, journal }))
    if (log !== undefined && !isBytes(log))
      throw invalid(`${name} must be a Uint8Array, not ${describeType(log)}`);
  if (runOptions.onProgress !== undefined && typeof runOptions.onProgress !== 'function')
    throw invalid('onProgress must be a function');
  const source = await openSqlite(input, wal, journal);
  return runLoad(sql, source, runOptions).finally(() => source.close());
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
