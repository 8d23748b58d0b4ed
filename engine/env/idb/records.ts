// The IndexedDB schema for files, and the code that loads and writes its records.
//
//     names     id -> { id, name }
//     pieces    [id, offset] -> bytes        chunks.ts
//               [0, 2 to 9] -> empty         a marker; see `Writer`
//
// No file has ID 0. The name with that ID is the database's role (role.ts), or a dummy name that
// version 0.1.0 wrote to have something to sync.

import { EMPTY_BYTES } from '../../base/bytes.ts';
import { FerrisError } from '../../base/errors.ts';
import { GrowingBytes } from '../growing-bytes.ts';
import type { Database } from './connection.ts';
import type { Job } from './write-behind.ts';

/** Version 0.1.0 uses the markers 0 and 1. */
const FIRST_MARKER = 2;
const RING = [FIRST_MARKER, 3, 4, 5, 6, 7, 8, 9];

/** A file loaded from IndexedDB. */
export interface LoadedFile {
  readonly id: number;
  readonly name: string;
  readonly bytes: GrowingBytes;
}

/** Reads every file into memory, oldest first. */
export async function load(database: Database): Promise<LoadedFile[]> {
  const files: LoadedFile[] = [];
  const transaction = database.transaction(['names', 'pieces']);
  transaction.done.catch(() => {}); // the failed request reports the error
  const store = transaction.objectStore('pieces');
  for (const { id, name } of await transaction.objectStore('names').getAll()) {
    if (id === 0) continue;
    const whole = range(id, 0, Number.MAX_SAFE_INTEGER);
    const [keys, pieces] = await Promise.all([store.getAllKeys(whole), store.getAll(whole)]);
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
 * Writes each job in its own transaction. A job can start before the earlier ones have finished,
 * and must fail if any of them fails. To ensure this, the database has a ring of markers with one
 * gap. Each job moves the gap: it adds the missing marker and deletes the next one.
 *
 *     job 1: + A, - B        job 2: + B, - C (fails if job 1 was rolled back, because B exists)
 */
export class Writer {
  /** The number of jobs that may be in flight. With more, the ring could wrap around. */
  readonly jobsMax: number;
  readonly #database: Database;
  #gap: number;

  static async begin(database: Database): Promise<Writer> {
    const keys = await database.getAllKeys('pieces', range(0, 0, Number.MAX_SAFE_INTEGER));
    const gaps = RING.filter((marker) => !keys.some(([, offset]) => offset === marker));
    const [gap = FIRST_MARKER, ...missing] = gaps;
    try {
      if (missing.length > 0) {
        const { store, done } = database.transaction('pieces', 'readwrite');
        await Promise.all([...missing.map((marker) => store.add(EMPTY_BYTES, [0, marker])), done]);
      }
      return new Writer(database, gap, RING.length);
    } catch {
      return new Writer(database, gap, 1); // the database must open even if the quota is full
    }
  }

  private constructor(database: Database, gap: number, jobsMax: number) {
    this.#database = database;
    this.#gap = gap;
    this.jobsMax = jobsMax;
  }

  /** Issues all requests and the commit synchronously, so the page can end without aborting it. */
  async write(job: Job): Promise<void> {
    const durability = job.strict ? 'strict' : 'relaxed';
    const stores = ['names', 'pieces'] as const;
    const transaction = this.#database.transaction(stores, 'readwrite', { durability });
    const names = transaction.objectStore('names');
    const pieces = transaction.objectStore('pieces');
    // The markers also give a sync something to write if all data is written but not yet durable.
    const marking = pieces.add(EMPTY_BYTES, [0, this.#gap]);
    // If the browser interrupts this function (write-behind.ts), it would commit a part of the job.
    let isComplete = false;
    const requests: Promise<unknown>[] = [marking.then(() => isComplete || transaction.abort())];
    this.#gap = RING[RING.indexOf(this.#gap) + 1] ?? FIRST_MARKER;
    requests.push(pieces.delete([0, this.#gap]));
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
    isComplete = true;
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
