// Conflict detection for a single store. It runs in the store's thread, between two writes.
//
//     read at sequence 7:  a, and c to f          wrote:  a=2
//     written since:       b@8  d@9               d is in c to f:  conflict on d
//
// 1. A transaction commits only if nothing that it read has been written since its snapshot. Its
//    reads are therefore still valid at the commit, and transactions take effect serially, in log
//    order (backward validation: Kung and Robinson, 1981).
// 2. There are no locks and no waiting. The transaction that commits second aborts, and its caller
//    retries.
// 3. A commit is one batch, so the log contains either all of it or none of it.

import { copyOf } from '../base/bytes.ts';
import type { KeySpan } from '../lsm/key-span.ts';
import { spansMeet, successor } from '../lsm/key-span.ts';
import type { Snapshot } from '../lsm/snapshots.ts';
import type { Store } from '../lsm/store.ts';
import type { EngineEvent, Trace } from '../trace/events.ts';
import { someRead } from './read-set.ts';
import { writeVersionstamps } from './versionstamp.ts';

/** A transaction's request to commit. */
export interface Commit {
  /** The encoded write batch. */
  readonly writes: Uint8Array;
  /** The encoded read set: keys and ranges that must not have been written since the snapshot. */
  readonly reads: Uint8Array;
  /** Ranges that other transactions must treat as written, in the encoding of a read set. */
  readonly touched?: Uint8Array | undefined;
  /** The offsets in `writes` at which to fill in the versionstamp. */
  readonly stamps?: readonly number[] | undefined;
}

/** The result of the conflict check. */
export interface Verdict {
  /**
   * A key that the transaction read or overwrites, and that another has written since its snapshot.
   */
  readonly conflict: Uint8Array | undefined;
  /** The sequence number of the transaction's first write, if it has writes and no conflict. */
  readonly version: number;
}

interface Touched {
  readonly span: KeySpan;
  readonly sequence: number;
}

export class Committer {
  readonly #store: Store;
  readonly #trace: Trace | undefined;
  #touched: Touched[] = [];

  constructor(store: Store, trace?: Trace) {
    this.#store = store;
    this.#trace = trace;
  }

  /**
   * Checks a commit for conflicts. If there is none, its versionstamps are filled in, in place, and
   * its writes must be the next ones that the store applies.
   * @param snapshot the snapshot that the transaction read; without one there is nothing to check
   * @throws FERRIS_CORRUPTION, FERRIS_IO, FERRIS_CLOSED
   */
  decide(commit: Commit, snapshot: Snapshot | undefined): Verdict {
    const version = this.#store.lastSequence + 1;
    const since = snapshot?.sequence ?? version - 1;
    const conflict =
      snapshot && this.#needsCheck(snapshot) ? this.#conflictOf(commit.reads, snapshot) : undefined;
    if (conflict !== undefined) {
      this.#trace?.({ type: 'transaction.conflict', since, key: conflict });
      return { conflict, version };
    }
    if (commit.stamps !== undefined) writeVersionstamps(commit.writes, commit.stamps, version);
    if (commit.touched !== undefined) this.#touch(commit.touched, version);
    this.#trace?.({ type: 'transaction.commit', since, version });
    return { conflict, version };
  }

  /** Returns a key in the read set that has been written since the snapshot, if there is one. */
  #conflictOf(reads: Uint8Array, snapshot: Snapshot): Uint8Array | undefined {
    let changed: Uint8Array | undefined;
    someRead(reads, (key, span) => {
      // A span also covers the keys that did not exist when it was read.
      if (span !== undefined) changed = snapshot.changeIn(span);
      else if (snapshot.hasChanged(key)) changed = key.slice();

      // Another transaction may have declared a range as written, without writing to it.
      changed ??= this.#touchedIn(span ?? { start: key, end: successor(key) }, snapshot.sequence);
      this.#trace?.(checkEvent(key, span, snapshot, changed));
      return changed !== undefined; // stops at the first conflict
    });
    return changed;
  }

  /** If nothing has been written since the snapshot, only a trace needs the individual checks. */
  #needsCheck(snapshot: Snapshot): boolean {
    return snapshot.sequence !== this.#store.lastSequence || this.#trace !== undefined;
  }

  #touch(ranges: Uint8Array, sequence: number): void {
    const oldest = this.#store.stats().oldestSnapshot ?? sequence;
    this.#touched = this.#touched.filter((touched) => touched.sequence > oldest);
    someRead(copyOf(ranges), (start, span) => {
      this.#touched.push({ span: span ?? { start, end: successor(start) }, sequence });
      return false;
    });
  }

  /**
   * Ignores spans whose sequence number no write has used, because their transaction wrote nothing.
   */
  #touchedIn(span: KeySpan, since: number): Uint8Array | undefined {
    const { lastSequence } = this.#store;
    const found = this.#touched.find(
      ({ span: other, sequence }) =>
        sequence > since && sequence <= lastSequence && spansMeet(other, span),
    );
    return found?.span.start;
  }
}

function checkEvent(
  key: Uint8Array,
  span: KeySpan | undefined,
  { sequence: since }: Snapshot,
  changed: Uint8Array | undefined,
): EngineEvent {
  const end = span === undefined ? 'alone' : span.end?.slice();
  return { type: 'transaction.check', start: copyOf(key), end, since, changed };
}
