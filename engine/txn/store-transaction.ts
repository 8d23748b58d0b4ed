// A transaction on a store in the same thread, without a promise: for simulations, figures and
// tests. Programs use `db.transact`, which does the same from anywhere, and tries again.

import type { Batch } from '../lsm/batch.ts';
import type { KeySpan } from '../lsm/key-span.ts';
import type { SyncMode } from '../lsm/options.ts';
import { boundsOf, type ScanRange } from '../lsm/scan.ts';
import type { Snapshot } from '../lsm/snapshots.ts';
import type { Store } from '../lsm/store.ts';
import type { Committer } from './committer.ts';
import type { KeyAndValue } from './own-scan.ts';
import { Draft, type Isolation } from './transaction-state.ts';

export class StoreTransaction {
  readonly #store: Store;
  readonly #committer: Committer;
  readonly #draft: Draft;
  /** What it reads as of. Without one it reads what is newest. */
  readonly #snapshot: Snapshot | undefined;

  constructor(store: Store, committer: Committer, isolation: Isolation = 'serializable') {
    this.#store = store;
    this.#committer = committer;
    this.#draft = new Draft(isolation);
    this.#snapshot = isolation === 'read committed' ? undefined : store.snapshot();
  }

  /** Add to it what is to be written. */
  get writes(): Batch {
    return this.#draft.writes.batch;
  }

  /** Sequence number up to which it sees what others wrote. */
  get since(): number {
    return this.#snapshot?.sequence ?? this.#store.lastSequence;
  }

  /** A copy of the value. Errors are those of `Store.get`. */
  get(key: Uint8Array): Uint8Array | undefined {
    const { writes } = this.#draft;
    const own = writes.find(key);
    if (own?.isWhole) return writes.over(key, own, undefined)?.slice();
    this.#draft.addReadKey(key);
    return writes.over(key, own, this.#store.get(key, this.#snapshot))?.slice();
  }

  /** The entries of a range. What of it was read ends where you stop. */
  *scan(range: ScanRange = {}): Generator<KeyAndValue, void, void> {
    const { limit = Number.POSITIVE_INFINITY, reverse = false, ...bounds } = range;
    const span: KeySpan = boundsOf(bounds);
    const scan = this.#draft.scan(span, reverse);
    let left = limit;
    if (left <= 0) return;
    for (const entry of scan.over(this.#below(span, reverse), true)) {
      yield entry;
      if (--left <= 0) return;
    }
  }

  /** Ends it: undefined when it is committed, else a key that others have written, and then nothing was. Errors are those of `Store.write`. */
  commit(sync?: SyncMode): Uint8Array | undefined {
    const { commit, writes } = this.#draft;
    try {
      // What only reads saw one moment, and that moment is its place in the order.
      if (writes.count === 0) return undefined;
      const { conflict } = this.#committer.decide(commit, this.#snapshot);
      if (conflict === undefined) this.#store.writeGroup([commit.writes], sync);
      return conflict;
    } finally {
      this.abandon();
    }
  }

  /** Ends it, and nothing was written. */
  abandon(): void {
    this.#snapshot?.release();
  }

  *#below({ start, end }: KeySpan, reverse: boolean): Generator<KeyAndValue, void, void> {
    const scan = this.#store.scan({ gte: start, lt: end, reverse }, this.#snapshot);
    try {
      while (scan.next()) yield [scan.key.slice(), scan.value.slice()];
    } finally {
      scan.close();
    }
  }
}
