// The IndexedDB schema for files, and the code that loads and writes its records.
//
//     names     id -> { id, name }
//     pieces    [id, offset] -> bytes        chunks.ts
//               [0, 0] or [0, 1] -> empty    a marker; see `Writer`
//
// No file has ID 0. The name with that ID is the database's role (role.ts), or a dummy name that
// version 0.1.0 wrote to have something to sync.

import { EMPTY_BYTES } from '../../base/bytes.ts';
import { FerrisError } from '../../base/errors.ts';
import { GrowingBytes } from '../growing-bytes.ts';
import type { Database } from './connection.ts';
import type { Job } from './write-behind.ts';

/** A file loaded from IndexedDB. */
export interface LoadedFile {
  readonly id: number;
  readonly name: string;
  readonly bytes: GrowingBytes;
}

/** Reads every file into memory, oldest first. */
export async function load(database: Database): Promise<LoadedFile[]> {
  const files: LoadedFile[] = [];
  for (const { id, name } of await database.getAll('names')) {
    if (id === 0) continue;
    const whole = range(id, 0, Number.MAX_SAFE_INTEGER);
    const [keys, pieces] = await Promise.all([
      database.getAllKeys('pieces', whole),
      database.getAll('pieces', whole),
    ]);
    const bytes = new GrowingBytes();
    for (const [i, [, offset]] of keys.entries()) {
      if (offset !== bytes.size) {
        const message = `"${name}" is missing bytes ${bytes.size} to ${offset} in IndexedDB; restore it from a backup`;
        throw new FerrisError('FERRIS_CORRUPTION', message, {
          file: name,
          offsetBytes: bytes.size,
        });
      }
      bytes.append(pieces[i] as Uint8Array);
    }
    files.push({ id, name, bytes });
  }
  return files;
}

/**
 * Writes each job in its own transaction. A job can start before the previous one has finished,
 * and must fail if that one fails. To ensure this, each job deletes one of two markers and adds
 * the other, which fails if that marker still exists.
 *
 *     job 1: - A, + B        job 2: - B, + A (fails if job 1 was rolled back)
 */
export class Writer {
  readonly #database: Database;
  #marker: number;

  static async begin(database: Database): Promise<Writer> {
    const [marker] = await database.getAllKeys('pieces', range(0, 0, 2));
    return new Writer(database, marker?.[1] ?? 0);
  }

  private constructor(database: Database, marker: number) {
    this.#database = database;
    this.#marker = marker;
  }

  /** Issues all requests and the commit synchronously, so the page can end without aborting it. */
  async write(job: Job): Promise<void> {
    const durability = job.strict ? 'strict' : 'relaxed';
    const stores = ['names', 'pieces'] as const;
    const transaction = this.#database.transaction(stores, 'readwrite', { durability });
    const names = transaction.objectStore('names');
    const pieces = transaction.objectStore('pieces');
    // The markers also give a sync something to write if all data is written but not yet durable.
    const requests: Promise<unknown>[] = [pieces.delete([0, this.#marker])];
    this.#marker = 1 - this.#marker;
    requests.push(pieces.add(EMPTY_BYTES, [0, this.#marker]));
    for (const { id, name } of job.created) requests.push(names.put({ id, name }));
    for (const file of job.written) {
      const { remove, put } = file.plan();
      if (remove !== undefined)
        requests.push(pieces.delete(range(file.id, remove.from, remove.to)));
      for (const { from, to } of put)
        requests.push(pieces.put(file.copy(from, to), [file.id, from]));
    }
    for (const id of job.deleted) {
      requests.push(names.delete(id), pieces.delete(range(id, 0, Number.MAX_SAFE_INTEGER)));
    }
    transaction.commit();
    try {
      await Promise.all([...requests, transaction.done]);
    } catch (error) {
      // A request may report only that it was aborted. The transaction has the cause.
      throw transaction.error ?? error;
    }
  }
}

function range(id: number, from: number, to: number): IDBKeyRange {
  return IDBKeyRange.bound([id, from], [id, to], false, true);
}
