// Opens the reader's SQLite file or dump, and copies it into a store or the simulated cluster.

import { openDatabase, openScriptBytes } from '../../../../engine/sql/transfer/load/open.ts';
import { HEAD_LENGTH, isSqliteFile } from '../../../../engine/sql/transfer/load/recognize.ts';
import { MemoryFile } from '../../../../engine/sql/transfer/load/scratch.ts';
import type { SqliteSource } from '../../../../engine/sql/transfer/load/source.ts';
import { loadSteps } from '../../../../engine/sql/transfer/load/steps.ts';
import type { Row } from '../../../../engine/sql/values/value.ts';
import { FerrisError } from '../../../kit/engine.ts';
import { grouped } from '../../../kit/ui/format.ts';
import type { OpenAction } from '../actions.ts';
import type { OnProgress } from '../events.ts';
import { bytesOf, chunksOf, type DatabaseBlobs } from '../files.ts';
import { CLUSTER_BYTES_MAX, CLUSTER_ROWS_MAX, STORE_BYTES_MAX } from '../limits.ts';
import { type Backend, load, type Work } from './backend.ts';

const OBJECTS_MAX = 2_000;
/** A dump grows by its indexes, and a short script can generate any amount of data. */
const EXPANSION_MAX = 2;

/** Ends an action that has no effect unless it runs to its end. */
export class Stopped extends Error {}

/**
 * The first call downloads SQLite. Close the result.
 * @param onChunk is called before each part of a file is read, and may throw
 * @throws FERRIS_TOO_LARGE, and the errors of `openSqlite`
 */
export async function openDatabaseFile(
  { database, wal }: DatabaseBlobs,
  { isOnStore }: Pick<OpenAction, 'isOnStore'>,
  onChunk?: () => void,
): Promise<SqliteSource> {
  const bytesMax = isOnStore ? STORE_BYTES_MAX : CLUSTER_BYTES_MAX;
  const check = (count: number, limit: number, unit: string): void => {
    if (count <= limit) return;
    const message = `it has ${grouped(count)} ${unit}, and the limit ${isOnStore ? 'of the lab' : 'for the cluster'} is ${grouped(limit)}; open a smaller copy, or use the command line`;
    throw new FerrisError('FERRIS_TOO_LARGE', message);
  };
  check(database.size, bytesMax, 'bytes');
  const source = await openBlobs({ database, wal }, onChunk);
  try {
    const { rows, tables, indexes, views, staging } = source;
    const pragma = (name: string) => Number(staging.all(`PRAGMA ${name}`)[0]?.[0]);
    if (!isOnStore) check(rows, CLUSTER_ROWS_MAX, 'rows');
    check(tables.length + indexes.length + views.length, OBJECTS_MAX, 'tables, indexes and views');
    check(pragma('page_count') * pragma('page_size'), EXPANSION_MAX * bytesMax, 'bytes of data');
    return source;
  } catch (error) {
    source.close();
    throw error;
  }
}

/** Reads the files in chunks, so that SQLite's copy is the only one in memory. */
async function openBlobs(
  { database, wal }: DatabaseBlobs,
  onChunk?: () => void,
): Promise<SqliteSource> {
  const head = await bytesOf(database.slice(0, HEAD_LENGTH));
  const chunks = chunksOf(database, onChunk);
  if (!isSqliteFile(head)) return openScriptBytes(head, chunks, () => new MemoryFile());
  // The first file that SQLite creates is the database.
  const capacities = [database.size];
  return openDatabase(
    { database: chunks, wal: wal && chunksOf(wal, onChunk) },
    () => new MemoryFile(capacities.pop()),
  );
}

/**
 * Returns the warnings. The copy is only for experiments, so it omits what cannot be stored.
 * @throws Stopped
 */
export function* loadDatabase(
  source: SqliteSource,
  backend: Backend,
  onProgress: OnProgress,
): Work<string[]> {
  onProgress({ text: 'Creating the tables…' });
  const steps = loadSteps(source, { flexibleTypes: true, skipUnsupported: true });
  let step = steps.next();
  while (!step.done) {
    if (yield) {
      steps.return(undefined as never);
      throw new Stopped();
    }
    const call = step.value;
    if (call.kind === 'progress') {
      const { rows, totalRows } = call.progress;
      const text = `Loading: ${grouped(rows)} of ${grouped(totalRows)} rows…`;
      onProgress({ text, fraction: rows / (totalRows || 1) });
      step = steps.next();
      continue;
    }
    let rows: readonly Row[];
    try {
      rows = load(backend, call).rows as Row[];
    } catch (error) {
      step = steps.throw(error);
      continue;
    }
    step = steps.next(rows);
  }
  return step.value.warnings;
}
