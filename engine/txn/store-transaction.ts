// A synchronous transaction on a store in the same thread, for simulations, figures and tests.
// Applications use `db.transact`, which works with any backend and retries after a conflict.

import type { Batch } from '../lsm/batch.ts';
import type { KeySpan } from '../lsm/key-span.ts';
import { boundsOf } from '../lsm/key-span.ts';
import type { SyncMode } from '../lsm/options.ts';
import type { ScanRange } from '../lsm/scan.ts';
import type { Snapshot } from '../lsm/snapshots.ts';
import type { Store } from '../lsm/store.ts';
import type { Committer } from './committer.ts';
import type { KeyAndValue } from './own-scan.ts';
import { type Isolation, TransactionState } from './transaction-state.ts';

export class StoreTransaction {
  readonly #store: Store;
  readonly #committer: Committer;
  readonly state: TransactionState;
  /** Undefined under read committed, which reads the latest data. */
  readonly #snapshot: Snapshot | undefined;

  constructor(store: Store, committer: Committer, isolation: Isolation = 'serializable') {
    this.#store = store;
    this.#committer = committer;
    this.state = new TransactionState(isolation);
    this.#snapshot = isolation === 'read committed' ? undefined : store.snapshot();
  }

  /** The write batch. Append the transaction's writes to it. */
  get writes(): Batch {
    return this.state.writes.batch;
  }

  /** The sequence number of the latest write that the transaction can see. */
  get since(): number {
    return this.#snapshot?.sequence ?? this.#store.lastSequence;
  }

  /** Returns a copy of the value. Throws the errors of `Store.get`. */
  get(key: Uint8Array): Uint8Array | undefined {
    return this.getMany([key])[0];
  }

  /** Returns copies of the values of several keys. Throws the errors of `Store.get`. */
  getMany(keys: readonly Uint8Array[], isTracked = true): (Uint8Array | undefined)[] {
    const read = this.state.get(keys, isTracked);
    return read.values(read.storedKeys.map((key) => this.#store.get(key, this.#snapshot)?.slice()));
  }

  /** Yields the entries of a range. Only the part up to the last entry taken counts as read. */
  scan(range: ScanRange = {}, isTracked = true): Generator<KeyAndValue, void, void> {
    const { limit = Number.POSITIVE_INFINITY, reverse = false, ...bounds } = range;
    return this.#scan(boundsOf(bounds), reverse, limit, isTracked);
  }

  *#scan(
    span: KeySpan,
    reverse: boolean,
    limit: number,
    isTracked: boolean,
  ): Generator<KeyAndValue, void, void> {
    const scan = this.state.scan(span, reverse, limit, isTracked);
    for (const [key, value] of scan.entries((range) => this.#store.scan(range, this.#snapshot)))
      yield [key.slice(), value.slice()];
  }

  /**
   * Ends the transaction. Returns undefined if it committed, or the conflicting key if it aborted
   * and wrote nothing. Throws the errors of `Store.write`.
   */
  commit(sync?: SyncMode): Uint8Array | undefined {
    const { commit, writes } = this.state;
    try {
      // A read-only transaction is serialized at its snapshot, so it needs no check.
      if (writes.count === 0) return undefined;
      const { conflict } = this.#committer.decide(commit, this.#snapshot);
      if (conflict === undefined) this.#store.writeGroup([commit.writes], sync);
      return conflict;
    } finally {
      this.abandon();
    }
  }

  /** Ends the transaction without writing anything. */
  abandon(): void {
    this.#snapshot?.release();
  }
}
