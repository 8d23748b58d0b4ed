// The client's cache of the range map: ranges and their replicas.
//
// An entry may be stale. That costs time but never correctness, because a server that no longer has
// a range responds `moved`, and the client then locates the range again.

import { compareBytes, copyOf } from '../../base/bytes.ts';
import { isBefore, type KeySpan, spansMeet } from '../../lsm/key-span.ts';
import type { ReplicaLocation } from '../messages.ts';
import type { Version } from '../records.ts';

export interface Location extends KeySpan {
  /** The version that changed the range last. */
  readonly changed: Version;
  readonly replicas: readonly ReplicaLocation[];
}

/** The capacity of the cache. */
const LOCATIONS_MAX = 1000;

export class Locations {
  #known: readonly Location[] = [];

  /** The cached locations, in no particular order. */
  get all(): readonly Location[] {
    return this.#known;
  }

  /** Returns the range that contains `key`, or with `before` the keys just before it. */
  find(key: Uint8Array | undefined, before: boolean): Location | undefined {
    return this.#known.find((location) =>
      before ? endsAtOrAfter(location, key) : key !== undefined && holds(location, key),
    );
  }

  add(location: Location): void {
    this.forget(location);
    this.#known = [...this.#known.slice(1 - LOCATIONS_MAX), location];
  }

  forget(span: KeySpan): void {
    this.#known = this.#known.filter((known) => !spansMeet(known, span));
  }
}

/** Returns a span that shares no memory with the given one. */
export function copySpan({ start, end }: KeySpan): KeySpan {
  return { start: copyOf(start), end: end && copyOf(end) };
}

export function holds({ start, end }: KeySpan, key: Uint8Array): boolean {
  return compareBytes(start, key) <= 0 && isBefore(key, end);
}

/** Reports whether the span contains the keys just before `key`. */
export function endsAtOrAfter({ start, end }: KeySpan, key: Uint8Array | undefined): boolean {
  if (key === undefined) return end === undefined;
  return isBefore(start, key) && (end === undefined || compareBytes(key, end) <= 0);
}
