// Snapshots: consistent, read-only views of a store.
//
// A snapshot is a registered sequence number. Until it is released, flushes and compactions keep
// every version that it can see (compaction/retention.ts).

import { SnapshotStripes } from './compaction/retention.ts';
import { SEQUENCE_MAX } from './entry.ts';
import type { KeySpan } from './key-span.ts';

/** The point in the store's history at which a read takes place. */
export interface Moment {
  /** Every write with a sequence number up to this one is visible. */
  readonly sequence: number;
}

/** A registered read point. Release it promptly, because it keeps old versions alive. */
export interface Snapshot extends Moment {
  /**
   * Returns true if `key` was written after the snapshot.
   * @throws FERRIS_CORRUPTION, FERRIS_IO, FERRIS_CLOSED
   */
  hasChanged(key: Uint8Array): boolean;
  /** Returns a key in the span that was written after the snapshot. Throws like `hasChanged`. */
  changeIn(span: KeySpan): Uint8Array | undefined;
  release(): void;
}

/** Finds writes made after a sequence number; see changes.ts. */
export interface ChangesSince {
  hasChanged(key: Uint8Array, since: number): boolean;
  changeIn(span: KeySpan, since: number): Uint8Array | undefined;
}

/** The set of live snapshots. */
export class Snapshots {
  readonly #taken = new Set<Snapshot>();
  /** All versions after this sequence number are kept, so reads can use any later sequence. */
  keptAfter = SEQUENCE_MAX;
  readonly #changes: () => ChangesSince;

  constructor(changes: () => ChangesSince) {
    this.#changes = changes;
  }

  get count(): number {
    return this.#taken.size;
  }

  take(sequence: number): Snapshot {
    const snapshot: Snapshot = {
      sequence,
      hasChanged: (key) => this.#changes().hasChanged(key, sequence),
      changeIn: (span) => this.#changes().changeIn(span, sequence),
      release: () => void this.#taken.delete(snapshot),
    };
    this.#taken.add(snapshot);
    return snapshot;
  }

  /** Returns the stripes that the live snapshots define. */
  stripes(): SnapshotStripes {
    return new SnapshotStripes(this.sequences(), this.keptAfter);
  }

  /** Returns the distinct sequence numbers of the live snapshots, in ascending order. */
  sequences(): readonly number[] {
    const sequences = new Set([...this.#taken].map(({ sequence }) => sequence));
    return [...sequences].sort((a, b) => a - b);
  }
}
