// Snapshots: moments that reads can be made as of.
//
// A snapshot is a sequence number that somebody still reads at. As long as it is not released,
// flush and compaction keep what it can see (compaction/retention.ts).

import { Strata } from './compaction/snapshot-stripes.ts';
import { SEQUENCE_MAX } from './entry.ts';
import type { KeySpan } from './key-span.ts';

/** What a read is made as of. */
export interface Moment {
  /** Every write with a sequence number up to this one is visible. */
  readonly sequence: number;
}

/** A moment that is held. Release it when done: it keeps old versions alive. */
export interface Snapshot extends Moment {
  /** Whether `key` was written since. @throws FERRIS_CORRUPTION, FERRIS_IO, FERRIS_CLOSED */
  hasChanged(key: Uint8Array): boolean;
  /** A key of the span that was written since, or undefined. Errors are those of `hasChanged`. */
  changeIn(span: KeySpan): Uint8Array | undefined;
  release(): void;
}

/** Looks for what was written after a sequence number: see changes.ts. */
export interface ChangesSince {
  hasChanged(key: Uint8Array, since: number): boolean;
  changeIn(span: KeySpan, since: number): Uint8Array | undefined;
}

/** The snapshots that are in use. */
export class Snapshots {
  readonly #taken = new Set<Snapshot>();
  /** Whatever was written after this one is kept, for reads as of any moment since. */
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

  /** What readers can tell apart now. */
  strata(): Strata {
    return new Strata(this.sequences(), this.keptAfter);
  }

  /** Their sequence numbers, ascending, each once. */
  sequences(): readonly number[] {
    const sequences = new Set([...this.#taken].map(({ sequence }) => sequence));
    return [...sequences].sort((a, b) => a - b);
  }
}
