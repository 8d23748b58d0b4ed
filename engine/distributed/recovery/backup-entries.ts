// Reads the entries of an unpacked backup and converts them to writes that a cluster accepts.
//
// A backup of a local database is a set of LSM tables with old versions, tombstones and merges, so
// it has to be read through a store. The store's clock stays at zero, and each entry's expiry is
// evaluated when the entry is written.

import { copyOf, EMPTY_BYTES } from '../../base/bytes.ts';
import type { Files } from '../../env/files.ts';
import type { Batch } from '../../lsm/batch.ts';
import { KEY_BYTES_MAX, KIND_MERGE, VALUE_BYTES_MAX } from '../../lsm/entry.ts';
import { fold, isBuiltIn, type UserMerge } from '../../lsm/operators.ts';
import type { MergedParts } from '../../lsm/scan.ts';
import { Store } from '../../lsm/store.ts';
import { useDeflate } from '../../lsm/table/deflate.ts';

/** Why a cluster cannot store an entry. */
export type UnsupportedReason =
  'key too large' | 'value too large' | 'custom merge' | 'merges over an expiring value';

export interface BackupEntry {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly expiresMs: number | undefined;
  /** Set if the value results from merges over an expiring value, and will therefore change. */
  readonly parts: MergedParts | undefined;
  readonly unsupported: UnsupportedReason | undefined;
}

/** An upper bound on the bytes that a batch adds to each key and value. */
const ENTRY_OVERHEAD_BYTES = 16;

export class BackupEntries {
  readonly #store: Store;
  readonly #merge: UserMerge | undefined;
  readonly #startMs: number;
  #needsMerge = false;

  /** @throws FERRIS_CORRUPTION, FERRIS_UNSUPPORTED, FERRIS_IO */
  constructor(files: Files, merge: UserMerge | undefined, nowMs: number) {
    useDeflate();
    this.#startMs = nowMs;
    this.#merge = merge;
    const noteMissingMerge = (): Uint8Array => {
      this.#needsMerge = true;
      return EMPTY_BYTES;
    };
    this.#store = Store.open({
      files,
      clock: { nowMs: () => 0 },
      merge: merge ?? noteMissingMerge,
    });
  }

  /** No versionstamp that the source database assigned is above this version. */
  get version(): number {
    return this.#store.lastSequence;
  }

  /** Yields the entries from `start` on, including expired ones. @throws FERRIS_CORRUPTION */
  *from(start: Uint8Array): Generator<BackupEntry, void, void> {
    for (const scan = this.#store.scan({ gte: start }); scan.next();) {
      const { key, value, expiresMs, parts } = scan;
      let unsupported = this.#needsMerge ? 'custom merge' : exceededLimit(key, value);
      if (parts !== undefined && parts.expiresMs > this.#startMs && !canReplay(key, parts))
        unsupported ??= 'merges over an expiring value';
      this.#needsMerge = false;
      yield { key: copyOf(key), value, expiresMs, parts, unsupported };
    }
  }

  /** Adds an entry to a commit, in which expiry times are relative to the time of the commit. */
  addTo(batch: Batch, { key, value, expiresMs, parts }: BackupEntry, nowMs: number): void {
    if (expiresMs !== undefined) batch.putExpiring(key, value, expiresMs - nowMs);
    else if (parts !== undefined && parts.expiresMs <= nowMs)
      batch.put(key, fold(key, undefined, parts.merges, this.#merge));
    else if (parts !== undefined) {
      batch.putExpiring(key, parts.base, parts.expiresMs - nowMs);
      for (const merge of parts.merges) batch.addStored(KIND_MERGE, key, merge);
    } else batch.put(key, value);
  }
}

/** Reports whether an entry belongs in the cluster at `nowMs`. */
export function isRestorable({ unsupported, expiresMs }: BackupEntry, nowMs: number): boolean {
  return unsupported === undefined && (expiresMs === undefined || expiresMs > nowMs);
}

/** Storage servers prefix each key with one byte, and a custom merge can outgrow the value limit. */
function exceededLimit(key: Uint8Array, value: Uint8Array): UnsupportedReason | undefined {
  if (key.length >= KEY_BYTES_MAX) return 'key too large';
  return value.length > VALUE_BYTES_MAX ? 'value too large' : undefined;
}

function canReplay(key: Uint8Array, { base, merges }: MergedParts): boolean {
  const overhead = key.length + ENTRY_OVERHEAD_BYTES;
  const bytes = merges.reduce((sum, merge) => sum + overhead + merge.length, base.length);
  return bytes <= VALUE_BYTES_MAX && merges.every((merge) => isBuiltIn(merge[0] as number));
}
