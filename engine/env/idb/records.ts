// The IndexedDB schema for files, and the code that loads and writes its records.
//
//     names     id -> { id, name }
//     pieces    [id, offset] -> bytes        chunks.ts
//               [0, n] -> empty              a marker; see `Writer`
//
// No file has ID 0. The name with that ID is the database's role (role.ts), or a dummy name that
// version 0.1.0 wrote to have something to sync.

import { EMPTY_BYTES } from '../../base/bytes.ts';
import { FerrisError } from '../../base/errors.ts';
import { GrowingBytes } from '../growing-bytes.ts';
import { limitWait } from '../watchdog.ts';
import type { Database } from './connection.ts';
import type { Job } from './write-behind.ts';

/** The first ring starts here too, because version 0.1.0 uses the markers 0 and 1. */
const RING_SIZE = 8;
/** A writer stays fenced off until the database has been opened this many times. */
const RINGS_KEPT = 100;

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
  for (const { id, name } of await limitWait(
    'IndexedDB',
    transaction.objectStore('names').getAll(),
  )) {
    if (id === 0) continue;
    const whole = range(id, 0, Number.MAX_SAFE_INTEGER);
    const [keys, pieces] = await limitWait(
      'IndexedDB',
      Promise.all([store.getAllKeys(whole), store.getAll(whole)]),
    );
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
 * and must fail if any of them fails. To ensure this, the writer has a ring of markers with one
 * gap. Each job moves the gap: it adds the missing marker and deletes the next one.
 *
 *     job 1: + A, - B        job 2: + B, - C (fails if job 1 was rolled back, because B exists)
 *
 * Each writer starts a new ring and fills the gap in the previous one, which fences off the previous
 * writer. It may still be running, because Web Locks do not exclude it after site data was cleared.
 */
export class Writer {
  /** The number of jobs that may be in flight. With more, the gap could wrap around. */
  readonly jobsMax: number;
  readonly #database: Database;
  /** The first marker of the ring. */
  readonly #first: number;
  #jobs = 0;

  /** Call it before `load`, so that the previous writer cannot change what was loaded. */
  static async begin(database: Database): Promise<Writer> {
    const { store, done } = database.transaction('pieces', 'readwrite');
    const committed = done.then(
      () => true,
      () => false,
    );
    const last = await limitWait(
      'IndexedDB',
      store.openKeyCursor(range(0, 0, Number.MAX_SAFE_INTEGER), 'prev'),
    );
    const first = (Math.floor((last?.key[1] ?? 0) / RING_SIZE) + 1) * RING_SIZE;
    const requests: Promise<unknown>[] = [];
    for (let marker = Math.max(first - RING_SIZE, RING_SIZE); marker < first + RING_SIZE; marker++)
      if (marker !== first) requests.push(store.put(EMPTY_BYTES, [0, marker]));
    const oldest = first - RINGS_KEPT * RING_SIZE;
    if (oldest > RING_SIZE) requests.push(store.delete(range(0, RING_SIZE, oldest)));
    await limitWait('IndexedDB', Promise.allSettled([...requests, done]));
    // The database must open even if the quota is full.
    return new Writer(database, first, (await committed) ? RING_SIZE : 1);
  }

  private constructor(database: Database, first: number, jobsMax: number) {
    this.#database = database;
    this.#first = first;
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
    this.#jobs++;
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
      await limitWait('IndexedDB', Promise.all([...requests, transaction.done]));
    } catch (error) {
      // A request may report only that it was aborted. The transaction has the cause.
      throw transaction.error ?? error;
    }
  }

  get #gap(): number {
    return this.#first + (this.#jobs % RING_SIZE);
  }
}

function range(id: number, from: number, to: number): IDBKeyRange {
  return IDBKeyRange.bound([id, from], [id, to], false, true);
}
