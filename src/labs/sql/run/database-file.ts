// Opens the reader's SQLite file or dump, and copies it into the simulated cluster.

import { openSqlite } from '../../../../engine/sql/transfer/load/open.ts';
import type { SqliteSource } from '../../../../engine/sql/transfer/load/source.ts';
import { loadSteps } from '../../../../engine/sql/transfer/load/steps.ts';
import type { Row } from '../../../../engine/sql/values/value.ts';
import { FerrisError } from '../../../kit/engine.ts';
import { grouped } from '../../../kit/ui/format.ts';
import { DATABASE_BYTES_MAX, DATABASE_ROWS_MAX } from '../actions.ts';
import type { LabServers } from './servers.ts';

const OBJECTS_MAX = 2_000;
/** A dump grows by its indexes, and a short script can generate any amount of data. */
const EXPANDED_BYTES_MAX = 2 * DATABASE_BYTES_MAX;

/** The first call downloads SQLite. @throws FERRIS_TOO_LARGE, and the errors of `openSqlite` */
export async function openDatabaseFile(bytes: Uint8Array, wal?: Uint8Array): Promise<SqliteSource> {
  const source = await openSqlite(bytes, wal);
  const { rows, tables, indexes, views, staging } = source;
  const pragma = (name: string) => Number(staging.all(`PRAGMA ${name}`)[0]?.[0]);
  const limits: [count: number, limit: number, unit: string][] = [
    [rows, DATABASE_ROWS_MAX, 'rows'],
    [tables.length + indexes.length + views.length, OBJECTS_MAX, 'tables, indexes and views'],
    [pragma('page_count') * pragma('page_size'), EXPANDED_BYTES_MAX, 'bytes of data'],
  ];
  for (const [count, limit, unit] of limits) {
    if (count <= limit) continue;
    source.close();
    const message = `it has ${grouped(count)} ${unit}, and the lab’s limit is ${grouped(limit)}; open a smaller copy, or use the command line`;
    throw new FerrisError('FERRIS_TOO_LARGE', message);
  }
  return source;
}

/** Returns the warnings. The copy is only for experiments, so it omits what cannot be stored. */
export function loadDatabase(
  source: SqliteSource,
  servers: LabServers,
  onProgress: (message: string) => void,
): string[] {
  onProgress('Creating the tables…');
  const steps = loadSteps(source, { flexibleTypes: true, skipUnsupported: true });
  let step = steps.next();
  while (!step.done) {
    const call = step.value;
    if (call.kind === 'progress') {
      const { rows, totalRows } = call.progress;
      onProgress(`Loading: ${grouped(rows)} of ${grouped(totalRows)} rows…`);
      step = steps.next();
      continue;
    }
    let rows: readonly Row[];
    try {
      rows = servers.load(call).rows as Row[];
    } catch (error) {
      step = steps.throw(error);
      continue;
    }
    step = steps.next(rows);
  }
  return step.value.warnings;
}
