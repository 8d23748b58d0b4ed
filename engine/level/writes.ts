// Writes for the Level API. Each Level batch becomes one atomic FerrisDB batch.

import { AbstractChainedBatch } from 'abstract-level';
import type { Backend } from '../api/backend.ts';
import { EncodingPair } from '../api/encoding.ts';
import { encodeOperations } from '../api/operations.ts';
import { FerrisError } from '../base/errors.ts';
import { Batch } from '../lsm/batch.ts';
import { SYNC_MODES, type SyncMode } from '../lsm/options.ts';
import { withLevelErrors } from './errors.ts';
import { type Formatted, toBytes, toKey } from './formats.ts';
import { type PageReading, Pages, type RangeOptions } from './pages.ts';

type Writer = Pick<Backend, 'write'>;

/** The sync mode of a write. Level's `sync: true` means 'full', and `false` means 'none'. */
export interface SyncOption {
  /** Default: the database's mode, which is 'full' unless its constructor sets another. */
  readonly sync?: boolean | SyncMode | undefined;
}

/** One batch operation as abstract-level passes it to an implementation. */
export type Operation =
  | { readonly type: 'put'; readonly key: Formatted; readonly value: Formatted }
  | { readonly type: 'del'; readonly key: Formatted };

/** Returns a write's sync mode, or undefined for the default. @throws FERRIS_INVALID_ARGUMENT */
export function syncOf({ sync }: SyncOption): SyncMode | undefined {
  if (typeof sync === 'boolean') return sync ? 'full' : 'none';
  if (sync === undefined || SYNC_MODES.includes(sync)) return sync;
  const message = `sync must be true, false or one of ${SYNC_MODES.join(', ')}, not ${String(sync)}`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

/** Applies the operations atomically. @throws as `Backend.write` does, with Level's codes */
export function writeAll(
  writer: Writer,
  operations: readonly Operation[],
  options: SyncOption,
): Promise<void> {
  return withLevelErrors(() => {
    const batch = new Batch();
    for (const operation of operations) {
      const key = toKey(operation.key);
      if (operation.type === 'put') batch.put(key, toBytes(operation.value));
      else batch.delete(key);
    }
    return writer.write(batch.bytes, syncOf(options));
  });
}

/** Deletes a range with a single range tombstone. Throws the same errors as `writeAll`. */
export function deleteRange(writer: Writer, options: RangeOptions & SyncOption): Promise<void> {
  return withLevelErrors(() => {
    const { gte, lte } = options;
    const gt = gte === undefined ? options.gt : undefined; // in Level, inclusive bounds win
    const lt = lte === undefined ? options.lt : undefined;
    const isBounded = (gte ?? gt ?? lte ?? lt) !== undefined;
    const range = isBounded ? { gte, gt, lte, lt } : { gte: '' };
    const { payload, openEnded } = encodeOperations(
      [{ type: 'deleteRange', ...range }],
      EncodingPair.of({}),
      nowMs,
    );
    return writer.write(payload, syncOf(options), openEnded);
  });
}

/** A range delete has no TTL, so the clock is never read. */
const nowMs = () => 0;

/** The number of keys that `deleteKeys` deletes per batch. */
const CLEAR_KEYS = 1000;

/** Deletes the keys that a snapshot has in a range, up to the range's limit. */
export async function deleteKeys(
  reading: Omit<PageReading<Uint8Array>, 'keysOnly' | 'pick'>,
  range: RangeOptions,
  options: SyncOption,
): Promise<void> {
  const pages = new Pages({ ...reading, keysOnly: true, pick: (key) => key }, range);
  try {
    for (;;) {
      const keys = await withLevelErrors(() => pages.take(CLEAR_KEYS));
      if (keys.length === 0) return;
      const operations = keys.map((key) => ({ type: 'del', key }) as const);
      await writeAll(reading.backend, operations, options);
    }
  } finally {
    await pages.close();
  }
}

/**
 * The result of `db.batch()`. It encodes operations as they are added, so buffers can be reused.
 */
export class FerrisChainedBatch<TDatabase, K, V> extends AbstractChainedBatch<TDatabase, K, V> {
  readonly #writer: Writer;
  readonly #batch = new Batch();
  readonly #check: (options: object) => void;

  constructor(db: TDatabase, writer: Writer, check: (options: object) => void) {
    super(db);
    this.#check = check;
    this.#writer = writer;
  }

  _put(key: Formatted, value: Formatted, options: object): void {
    this.#check(options);
    this.#batch.put(toKey(key), toBytes(value));
  }

  _del(key: Formatted): void {
    this.#batch.delete(toKey(key));
  }

  _clear(): void {
    this.#batch.clear();
  }

  _write(options: SyncOption): Promise<void> {
    this.#check(options);
    return withLevelErrors(() => this.#writer.write(this.#batch.bytes, syncOf(options)));
  }
}
