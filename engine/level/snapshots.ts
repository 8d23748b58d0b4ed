// Snapshots for the Level API.
//
// Level takes snapshots synchronously, and they must exclude any write that is requested later. A
// local store takes the snapshot immediately. For a store in a worker, the snapshot request arrives
// before the write because messages are ordered. Only the snapshot's ID is then a promise, which
// each read awaits.

import { AbstractSnapshot } from 'abstract-level';
import type { Backend, SnapshotId } from '../api/backend.ts';
import { LocalBackend } from '../api/local/local-backend.ts';
import { FerrisError } from '../base/errors.ts';

export type PendingSnapshot = SnapshotId | Promise<SnapshotId>;

/** Takes a snapshot that precedes every later request. @throws FERRIS_CLOSED */
export function takeSnapshot(backend: Backend): PendingSnapshot {
  if (backend instanceof LocalBackend) return backend.snapshotNow();
  const pending = backend.snapshot();
  pending.catch(() => {}); // the reads that use it, if any, report the error
  return pending;
}

/** Releases a snapshot. Does nothing if taking it failed, as when the worker has died. */
export async function releaseSnapshot(backend: Backend, pending: PendingSnapshot): Promise<void> {
  const id = await Promise.resolve(pending).catch(() => undefined);
  if (id !== undefined) await backend.releaseSnapshot(id);
}

/** The base constructor takes an option that its types omit: the owner that closes the snapshot. */
const Snapshot = AbstractSnapshot as unknown as new (options: object) => AbstractSnapshot;

/** The snapshot that `db.snapshot()` returns. Reads can use it until it is closed. */
export class FerrisSnapshot extends Snapshot {
  readonly #backend: Backend;
  readonly #pending: PendingSnapshot;

  constructor(backend: Backend, options: object) {
    const pending = takeSnapshot(backend);
    super(options);
    this.#backend = backend;
    this.#pending = pending;
  }

  /** Returns the snapshot's ID. @throws FERRIS_INVALID_ARGUMENT if it belongs to another backend */
  idFor(backend: Backend): PendingSnapshot {
    if (backend === this.#backend) return this.#pending;
    const message = 'this snapshot belongs to another database';
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }

  async _close(): Promise<void> {
    await releaseSnapshot(this.#backend, this.#pending);
  }
}

/** Resolves a read's `snapshot` option. Undefined means that the read sees the latest data. */
export function snapshotOf(
  backend: Backend,
  snapshot: AbstractSnapshot | undefined,
): PendingSnapshot | undefined {
  if (snapshot === undefined || snapshot === null) return undefined;
  if (snapshot instanceof FerrisSnapshot) return snapshot.idFor(backend);
  const message = 'snapshot must be an object returned by db.snapshot()';
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
