// Writes sorted batches to the database and tracks what has been written.
//
// A local database ingests all batches atomically (engine/lsm/ingest.ts). A cluster limits the size
// of a commit, so it commits one batch at a time, and a failure leaves a prefix of the keys.

import { Database } from '../../engine/api/database.ts';
import { TableGuard } from '../../engine/api/import-tables.ts';
import { isFerrisError } from '../../engine/base/errors.ts';
import { readBatch } from '../../engine/lsm/batch.ts';
import { KIND_MERGE } from '../../engine/lsm/entry.ts';
import { ExportWriter } from '../../engine/lsm/export-stream.ts';
import { jsonOf } from '../data.ts';
import { type Failure, withOutcome } from '../failure.ts';
import { checkInterrupt, unlessInterrupted } from '../interrupt.ts';
import { counted, Progress, printable } from '../terminal.ts';

/** Encoded batches whose keys ascend from one batch to the next. */
export type Batches = Iterable<Uint8Array> | AsyncIterable<Uint8Array>;

/** A number of consecutive entries, and the key of the last one. */
interface Extent {
  readonly count: number;
  readonly lastKey?: Uint8Array | undefined;
}

export class Loader {
  /** The number of imported keys that were already in the database. */
  existing = 0;
  /** The entries passed to the database so far. */
  #sent: Extent = { count: 0 };
  #committed: Extent = { count: 0 };
  #isCommitting = false;
  #mayHaveDeleted = false;

  get written(): number {
    return this.#committed.count;
  }

  /** @param read is called twice for a cluster */
  async load(
    database: Database,
    read: () => Batches,
    isLocal: boolean,
    replace = false,
  ): Promise<void> {
    const tracked = this.#track(database, read(), isLocal);
    if (isLocal) return this.#commit(database, tracked, true, replace);
    // Each batch is a separate import, so the SQL tables must be checked against all of them first.
    const guard = new TableGuard(Database.backendOf(database), replace);
    for await (const batch of read()) await unlessInterrupted(guard.check(batch));
    this.#mayHaveDeleted = replace;
    await guard.beforeCommit();
    for await (const batch of tracked) await this.#commit(database, [batch], false);
  }

  /** Adds the state in which a failed import left the database to its error. */
  failure(error: unknown): Failure {
    const { count: written, lastKey } = this.#committed;
    const isRejected = isFerrisError(error, 'FERRIS_NO_QUORUM');
    const uncertain = this.#isCommitting && !isRejected ? this.#sent.count - written : 0;
    const lastUncertainKey = uncertain > 0 ? this.#sent.lastKey : undefined;
    const parts: string[] = [];
    if (this.#mayHaveDeleted) parts.push('the replaced SQL tables may have been deleted');
    if (lastKey) parts.push(`wrote the first ${describe(written, lastKey)}`);
    if (lastUncertainKey) {
      const commit = describe(uncertain, lastUncertainKey);
      parts.push(`the outcome of one commit is unknown: ${commit}`);
    }
    parts.push(parts.length > 0 ? 'run the import again to finish' : 'nothing was written');
    return withOutcome(error, parts.join('; '), {
      written,
      lastKey: lastKey && jsonOf(lastKey),
      uncertain,
      lastUncertainKey: lastUncertainKey && jsonOf(lastUncertainKey),
    });
  }

  async #commit(
    database: Database,
    batches: Batches,
    isLocal: boolean,
    replace = false,
  ): Promise<void> {
    // A cluster commits as soon as it receives a batch; an ingest waits for the trailer.
    this.#isCommitting = !isLocal;
    await database.import(this.#exportStream(batches), { replace });
    this.#isCommitting = false;
    this.#committed = this.#sent;
  }

  async *#exportStream(batches: Batches): AsyncGenerator<Uint8Array> {
    const writer = new ExportWriter();
    yield writer.header(Date.now());
    for await (const batch of batches) yield writer.batch(batch);
    this.#isCommitting = true;
    yield writer.trailer();
  }

  async *#track(
    database: Database,
    batches: Batches,
    isLocal: boolean,
  ): AsyncGenerator<Uint8Array> {
    const progress = new Progress('writing', 'key');
    try {
      for await (const batch of batches) {
        const keys: Uint8Array[] = [];
        readBatch(batch, (kind, key) => kind !== KIND_MERGE && keys.push(key));
        if (keys.length === 0) continue;
        this.existing += await unlessInterrupted(countExisting(database, keys, isLocal));
        await checkInterrupt();
        this.#sent = { count: this.#sent.count + keys.length, lastKey: keys.at(-1) };
        yield batch;
        progress.show(this.#sent.count);
      }
    } finally {
      progress.end();
    }
  }
}

async function countExisting(
  database: Database,
  keys: readonly Uint8Array[],
  isLocal: boolean,
): Promise<number> {
  // Most imports fill an empty range, which one scan can establish without any lookups.
  const inRange = await database.scan({ gte: keys[0], lte: keys.at(-1), limit: 1 }).all();
  if (inRange.length === 0) return 0;
  // Unlike getMany, `has` does not keep every old value of a local database in memory.
  const found = isLocal
    ? await Promise.all(keys.map((key) => database.has(key)))
    : await database.getMany(keys);
  return found.filter(Boolean).length;
}

function describe(count: number, lastKey: Uint8Array): string {
  return `${counted(count, 'entry', 'entries')} in key order, through "${printable(lastKey)}"`;
}
