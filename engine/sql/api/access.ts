// The two sources from which the asynchronous driver answers requests: a transaction and a snapshot.
// If the store runs in this thread, a read returns a promise only if it is a scan of much data.

import type { Backend, DirectAccess, PageSource, SnapshotId } from '../../api/backend.ts';
import { openPages } from '../../api/scan.ts';
import { yieldIfDue } from '../../api/scheduling.ts';
import type { Attempt } from '../../api/transaction-attempt.ts';
import { TransactionPages } from '../../api/transaction-scan.ts';
import { assert } from '../../base/assert.ts';
import { EMPTY_BYTES, equalBytes } from '../../base/bytes.ts';
import { BatchHeader } from '../../lsm/batch.ts';
import type { SyncMode } from '../../lsm/options.ts';
import { appendWrites, readPage, scanRangeOf, slabs } from '../drivers/common.ts';
import { storedValueError } from '../limits.ts';
import {
  type Entry,
  isTracked,
  type ScanRequest,
  type Source,
  type SqlRequest,
  type SqlWrite,
} from '../requests.ts';

type Values = readonly (Uint8Array | undefined)[];
type GetRequest = Extract<SqlRequest, { kind: 'get' }>;

/** Answers the read and write requests of ../requests.ts. */
export interface Access {
  get(request: GetRequest): Values | Promise<Values>;
  scan(request: ScanRequest): Entry[] | Promise<Entry[]>;
  write(writes: readonly SqlWrite[]): void;
  /** Called before the statement yields to the event loop, where other code may write. */
  hold?(): void;
}

/** For a statement that makes only `separately` requests. */
export const NO_ACCESS: Access = { get: unexpected, scan: unexpected, write: unexpected };

/** Reads and writes in a transaction. Its reads join the read set, except those of statistics. */
export class AttemptAccess implements Access {
  readonly #attempt: Attempt;
  /** The sequence number of a store in this thread before the transaction's first read, if known. */
  readonly #since: number | undefined;
  readonly #schemaKeys: Uint8Array[] = [];

  /** @param isNew true if the transaction has not read anything yet */
  constructor(attempt: Attempt, isNew = false) {
    this.#attempt = attempt;
    this.#since = isNew ? attempt.backend.direct?.sequence : undefined;
  }

  hold(): SnapshotId {
    return this.#attempt.openSnapshot();
  }

  get({ source, keys }: GetRequest): Values | Promise<Values> {
    const { backend, state } = this.#attempt;
    const snapshot = this.hold();
    if (state.writes.count === 0) {
      if (isTracked(source)) state.addReadKeys(keys);
      if (source.kind === 'schema') for (const key of keys) this.#schemaKeys.push(key);
      const isCurrent = this.#since !== undefined && this.#since === backend.direct?.sequence;
      return readKeys(backend, source, keys, isCurrent ? undefined : snapshot);
    }
    const read = state.get(keys, isTracked(source));
    if (read.storedKeys.length === 0) return read.values([]);
    const stored = readKeys(backend, source, read.storedKeys, snapshot);
    return stored instanceof Promise
      ? stored.then((found) => read.values(found))
      : read.values(stored);
  }

  scan(request: ScanRequest): Entry[] | Promise<Entry[]> {
    const { source, start, end, reverse, limit, bytesMax } = request;
    const { backend, state } = this.#attempt;
    if (backend.direct !== undefined && !state.writes.mayAffect(request)) {
      const cursor = backend.direct.scanNow(scanRangeOf(request), this.hold());
      return readDirectly(readPage(cursor, request, state), backend.direct, this);
    }
    const scan = { span: { start, end }, reverse, limit, isTracked: isTracked(source) };
    return readEntries(new TransactionPages(this.#attempt, scan), bytesMax);
  }

  /** Adds all of the writes, or none if one of them exceeds a limit of the transaction. */
  write(writes: readonly SqlWrite[]): void {
    const attempt = this.#attempt;
    attempt.assertOpen();
    for (const write of writes) {
      if (write.kind !== 'put') continue;
      if (write.source.kind === 'statistics' && !this.#hasSpareRoom(write.value)) return;
      attempt.checkKey(write.key);
      if (write.value.length > attempt.limits.valueBytesMax)
        throw storedValueError(write.source, write.value.length, attempt.limits.valueBytesMax);
    }
    attempt.state.write((batch) => appendWrites(batch, writes));
  }

  /**
   * Call this after committing a statement that changes only rows. Its writes advanced the sequence
   * number by their count, so if the store has advanced no further, its descriptors are current.
   */
  renewDescriptors(): void {
    for (const key of this.#schemaKeys) {
      const known = schemaValues.get(key);
      if (known?.sequence !== undefined && known.sequence === this.#since)
        known.sequence += this.#attempt.state.writes.count;
    }
  }

  /** Statistics are optional, so they leave half of the size limit to the other statements. */
  #hasSpareRoom({ length }: Uint8Array): boolean {
    const { limits, state } = this.#attempt;
    return length <= limits.valueBytesMax && state.size + length <= limits.bytesMax / 2;
  }
}

const NO_WRITES = /* @__PURE__ */ new Uint8Array(BatchHeader.size);

/**
 * Reads from a snapshot. The owner must end it with `commit` or `release`.
 *
 * A store in this thread cannot change until the statement waits, so the snapshot is taken only
 * then, and most short statements need none.
 */
export class SnapshotAccess implements Access {
  readonly #backend: Backend;
  #snapshot: SnapshotId | undefined;

  /** @param snapshot defaults to the current state */
  constructor(backend: Backend, snapshot?: SnapshotId) {
    this.#backend = backend;
    this.#snapshot = snapshot;
    if (backend.direct === undefined) this.hold();
    else backend.direct.assertOpen();
  }

  hold(): SnapshotId {
    this.#snapshot ??= this.#backend.snapshotNow();
    return this.#snapshot;
  }

  get({ source, keys }: GetRequest): Values | Promise<Values> {
    return readKeys(this.#backend, source, keys, this.#snapshot);
  }

  scan(request: ScanRequest): Entry[] | Promise<Entry[]> {
    const { direct } = this.#backend;
    const range = scanRangeOf(request);
    if (direct !== undefined)
      return readDirectly(readPage(direct.scanNow(range, this.#snapshot), request), direct, this);
    return readEntries(openPages(this.#backend, range, this.hold()), request.bytesMax);
  }

  write(): never {
    return unexpected();
  }

  /** Commits as a read-only transaction, which with sync 'full' waits until its data is durable. */
  commit(sync: SyncMode | undefined): Promise<unknown> | undefined {
    if (this.#snapshot === undefined && this.#backend.direct?.isDurable(sync)) return undefined;
    const snapshot = this.hold();
    const request = { writes: NO_WRITES, reads: EMPTY_BYTES, snapshot, openEnded: undefined };
    return this.#backend.commit(request, sync);
  }

  release(): void {
    // A database that was closed has already released it.
    if (this.#snapshot !== undefined) this.#backend.releaseSnapshot(this.#snapshot).catch(() => {});
  }
}

function readKeys(
  backend: Backend,
  source: Source,
  keys: readonly Uint8Array[],
  snapshot: SnapshotId | undefined,
): Values | Promise<Values> {
  const { direct } = backend;
  if (direct === undefined) return backend.getMany(keys, snapshot);
  return keys.map((key) => {
    if (source.kind === 'schema') return readSchemaKey(direct, key, snapshot);
    const view = direct.getNow(key, snapshot);
    return view && slabs.copy(view);
  });
}

interface SchemaValue {
  readonly value: Uint8Array;
  /** The key has this value if this is the store's sequence number. */
  sequence: number | undefined;
}

/** The catalog of each `sqlDatabase` reuses one key object for all reads of a descriptor. */
const schemaValues = new WeakMap<Uint8Array, SchemaValue>();

/**
 * Every statement reads a descriptor, which is larger than most rows and rarely changes. This returns
 * the previous copy if it is unchanged, and skips the lookup if nothing has been written since.
 */
function readSchemaKey(
  direct: DirectAccess,
  key: Uint8Array,
  snapshot: SnapshotId | undefined,
): Uint8Array | undefined {
  let known = schemaValues.get(key);
  if (snapshot === undefined && known?.sequence === direct.sequence) return known.value;
  const view = direct.getNow(key, snapshot);
  if (view === undefined) return undefined;
  if (known === undefined || !equalBytes(known.value, view)) {
    known = { value: slabs.copy(view), sequence: undefined };
    schemaValues.set(key, known);
  }
  if (snapshot === undefined) known.sequence = direct.sequence;
  return known.value;
}

/** Runs `readPage`. It returns a promise only if the values exceed `PAUSE_BYTES`. */
function readDirectly(
  reading: Generator<void, Entry[], void>,
  direct: DirectAccess,
  access: Access,
): Entry[] | Promise<Entry[]> {
  let step = reading.next();
  if (step.done) return step.value;
  const finish = async (): Promise<Entry[]> => {
    while (!step.done) {
      access.hold?.();
      await yieldIfDue();
      direct.assertOpen();
      step = reading.next();
    }
    return step.value;
  };
  return finish().finally(() => reading.return([]));
}

/** Reads the pages of a scan until it ends, or until their values exceed `bytesMax`. */
async function readEntries(source: PageSource, bytesMax = Infinity): Promise<Entry[]> {
  const entries: Entry[] = [];
  let sizeBytes = 0;
  try {
    while (source.hasMore && sizeBytes <= bytesMax) {
      for (const entry of await source.next()) {
        source.onEntry?.(entry[0]);
        entries.push(entry);
        sizeBytes += entry[1].length;
      }
    }
  } finally {
    const closing = source.close(!source.hasMore);
    if (closing !== undefined) await closing;
  }
  return entries;
}

function unexpected(): never {
  assert(false, 'a statement must make only the requests that its kind allows');
}
