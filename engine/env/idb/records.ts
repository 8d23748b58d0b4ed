// What of the files is in IndexedDB, and how it gets there and back.
//
//     names     id -> { id, name }
//     pieces    [id, offset] -> bytes        chunks.ts
//               [0, 0] or [0, 1] -> nothing  a mark: see `Writer`
//
// No file has the id 0. The first release wrote a name under it, to have something to sync.

import { EMPTY_BYTES } from '../../base/bytes.ts';
import { FerrisError } from '../../base/errors.ts';
import { GrowingBytes } from '../growing-bytes.ts';
import type { Database } from './connection.ts';
import type { Job } from './write-behind.ts';

/** A file as it was found. */
export interface Loaded {
  readonly id: number;
  readonly name: string;
  readonly bytes: GrowingBytes;
}

/** Reads every file into memory, oldest first. */
export async function load(database: Database): Promise<Loaded[]> {
  const files: Loaded[] = [];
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
        const message = `"${name}" has no bytes from ${bytes.size} to ${offset} in IndexedDB; restore it from a copy`;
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
 * Writes jobs, each in a transaction of its own. One may be begun before the last has ended, and
 * must not outlive it if that fails: of two marks each takes one away and makes the other, which
 * can't be made while it is there.
 *
 *     job 1: - A, + B        job 2: - B, + A (refused if job 1 has changed nothing)
 */
export class Writer {
  readonly #database: Database;
  #mark: number;

  static async begin(database: Database): Promise<Writer> {
    const [mark] = await database.getAllKeys('pieces', range(0, 0, 2));
    return new Writer(database, mark?.[1] ?? 0);
  }

  private constructor(database: Database, mark: number) {
    this.#database = database;
    this.#mark = mark;
  }

  /** All requests are made at once, and then it may commit: a page that ends now doesn't stop it. */
  async write(job: Job): Promise<void> {
    const durability = job.strict ? 'strict' : 'relaxed';
    const stores = ['names', 'pieces'] as const;
    const transaction = this.#database.transaction(stores, 'readwrite', { durability });
    const names = transaction.objectStore('names');
    const pieces = transaction.objectStore('pieces');
    // The marks also give a sync something to write where all bytes are written but not durable.
    const requests: Promise<unknown>[] = [pieces.delete([0, this.#mark])];
    this.#mark = 1 - this.#mark;
    requests.push(pieces.add(EMPTY_BYTES, [0, this.#mark]));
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
      // A request may only say that its transaction was aborted; the transaction says why.
      throw transaction.error ?? error;
    }
  }
}

function range(id: number, from: number, to: number): IDBKeyRange {
  return IDBKeyRange.bound([id, from], [id, to], false, true);
}
