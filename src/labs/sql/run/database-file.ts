// Opens the reader's SQLite file or dump, and copies it into a store or the simulated cluster.

import { openDatabase, openScriptBytes } from '../../../../engine/sql/transfer/load/open.ts';
import { HEAD_LENGTH, isSqliteFile } from '../../../../engine/sql/transfer/load/recognize.ts';
import type { SqliteSource } from '../../../../engine/sql/transfer/load/source.ts';
import { loadSteps } from '../../../../engine/sql/transfer/load/steps.ts';
import type { Row } from '../../../../engine/sql/values/value.ts';
import { FerrisError } from '../../../kit/engine.ts';
import { counted, grouped } from '../../../kit/text/format.ts';
import type { OpenAction } from '../actions.ts';
import type { OnProgress } from '../events.ts';
import { bytesOf, changedError, chunksOf, type DatabaseBlobs } from '../files.ts';
import { CLUSTER_BYTES_MAX, CLUSTER_ROWS_MAX, STORE_BYTES_MAX } from '../limits.ts';
import { type Backend, load, type Work } from './backend.ts';
import { PagedFile, PagePool } from './paged-files.ts';

const OBJECTS_MAX = 2_000;
/** A dump grows by its indexes, and a short script can generate any amount of data. */
const EXPANSION_MAX = 2;

/** SQLite's copy of a file keeps this much, which includes the schema of most databases. */
const KEPT_BYTES = 2 << 20;

/** A worker's synchronous reader, which the types of a page lack. */
declare const FileReaderSync: new () => { readAsArrayBuffer(blob: Blob): ArrayBuffer };

export interface OpenFile extends SqliteSource {
  /** The memory of SQLite's copy. */
  readonly pool: PagePool;
  /** Makes the copy release its pages to `pool` as they are read. */
  releaseAsRead(): void;
}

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
): Promise<OpenFile> {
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
): Promise<OpenFile> {
  const head = await bytesOf(database.slice(0, HEAD_LENGTH)).catch((error: unknown) => {
    throw changedError(error);
  });
  const chunks = chunksOf(database, onChunk);
  const pool = new PagePool();
  const createFile = () => new PagedFile(pool);
  if (!isSqliteFile(head))
    return { ...(await openScriptBytes(head, chunks, createFile)), pool, releaseAsRead() {} };
  const files = { database: chunks, wal: wal && chunksOf(wal, onChunk) };
  const source = await openDatabase(files, createFile);
  const copy = source.staging.file('') as PagedFile;
  const releaseAsRead = () =>
    copy.releaseAsRead(KEPT_BYTES, (offset, length) =>
      readNow(database.slice(offset, offset + length)),
    );
  return { ...source, pool, releaseAsRead };
}

function readNow(blob: Blob): Uint8Array {
  try {
    return new Uint8Array(new FileReaderSync().readAsArrayBuffer(blob));
  } catch (error) {
    throw changedError(error);
  }
}

/**
 * Returns the warnings. The copy is only for experiments, so it omits what cannot be stored.
 * @throws Stopped
 */
export function* loadDatabase(
  source: OpenFile,
  backend: Backend,
  onProgress: OnProgress,
): Work<string[]> {
  onProgress({ text: 'Creating the tables…' });
  const steps = loadSteps(source, { flexibleTypes: true, skipUnsupported: true });
  let isCopying = false;
  let step = steps.next();
  while (!step.done) {
    if (yield) {
      steps.return(undefined as never);
      throw new Stopped();
    }
    const call = step.value;
    if (call.kind === 'progress') {
      const { rows, totalRows } = call.progress;
      // From the first row on, the load reads most pages only once.
      if (!isCopying) source.releaseAsRead();
      isCopying = true;
      const text = `Loading: ${grouped(rows)} of ${counted(totalRows, 'row')}…`;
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
