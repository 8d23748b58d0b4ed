// A test oracle for the distributed database. It replays every commit, and checks results against
// the replay.
//
//     coordinator.apply   the first coordinator to apply a version supplies its writes; the others
//                         must reach the same state
//     storage.read        a page must match the replay at the page's version
//     watch.end           the watched key must have changed (database-watches.ts)
//
// The oracle is a few maps, without stores, ranges or moves. It is slow, but easy to verify.

import { compareBytes, copyOf, show } from '../../base/bytes.ts';
import { isLogKey } from '../../distributed/change-log/keys.ts';
import { readBatch } from '../../lsm/batch.ts';
import { KIND_DELETE, KIND_DELETE_RANGE, KIND_EXPIRING, KIND_MERGE } from '../../lsm/entry.ts';
import { expiringValue, isExpired } from '../../lsm/expiry.ts';
import { isBefore } from '../../lsm/key-span.ts';
import { fold } from '../../lsm/operators.ts';
import type { DatabaseEvent } from '../../trace/events-database.ts';

type Applied = Extract<DatabaseEvent, { type: 'coordinator.apply' }>;
type Answered = Omit<Extract<DatabaseEvent, { type: 'storage.read' }>, 'type'>;

interface Change {
  readonly version: number;
  readonly kind: number;
  /** In stored form: a merge includes its operator, and an expiring value its expiry time. */
  readonly value: Uint8Array;
}

interface Key {
  readonly key: Uint8Array;
  readonly changes: Change[];
}

export class DatabaseOracle {
  /** Keyed by the key's bytes as a string. */
  readonly #keys = new Map<string, Key>();
  #sorted: Key[] | undefined;
  readonly #hashes = new Map<number, number>();
  /** The newest version that was applied anywhere. */
  version = 0;
  /** The newest cluster time of any read so far. */
  #timeMs = 0;
  /** Versions before this one have been forgotten, and are not checked. */
  #oldest = 0;

  /** Records an applied version. Returns an error message if two coordinators have diverged. */
  apply({ version, stateHash, writes }: Applied): string | undefined {
    if (version < this.#oldest) return undefined;
    const known = this.#hashes.get(version);
    if (known !== undefined)
      return known === stateHash ? undefined : `two coordinators differ at version ${version}`;
    this.#hashes.set(version, stateHash);
    this.version = Math.max(this.version, version);
    if (writes !== undefined) this.#write(version, writes.batch, writes.openEnded);
    return undefined;
  }

  /** Checks a read. Returns an error message if its result is wrong. */
  check(answer: Answered): string | undefined {
    const { version, timeMs, entries, more } = answer;
    if (version < this.#oldest) return undefined;
    this.#timeMs = Math.max(this.#timeMs, timeMs);
    const found = entriesOf(entries);
    // Only some forms of read return the change log, and the event does not name the form.
    const wanted = this.#read(
      answer,
      found.some(({ key }) => isLogKey(key)),
    );
    let at = 0;
    let wrong: string | undefined;
    for (const { key, value } of found) {
      const right = wanted[at++];
      if (right === undefined) wrong ??= `${show(key)} isn't there`;
      else if (compareBytes(right.key, key) !== 0) wrong ??= `${show(key)}, not ${show(right.key)}`;
      else if (compareBytes(right.value, value) !== 0)
        wrong ??= `${show(key)} is ${show(value)}, not ${show(right.value)}`;
    }
    const missing = more ? undefined : wanted[at];
    if (missing !== undefined) wrong ??= `${show(missing.key)} is missing`;
    return wrong && `an answer as of version ${version} is wrong: ${wrong}`;
  }

  /** Bounds the memory of an endless run by keeping only about `count` of the newest versions. */
  keepNewest(count: number): void {
    if (this.version < this.#oldest + 2 * count) return;
    const oldest = this.version - count;
    this.#oldest = oldest;
    for (const version of this.#hashes.keys()) if (version < oldest) this.#hashes.delete(version);
    for (const { changes } of this.#keys.values()) {
      const base = changes.findLastIndex((one) => one.version <= oldest && one.kind !== KIND_MERGE);
      if (base > 0) changes.splice(0, base);
    }
  }

  /** Returns the key's value at the newest version. */
  newest(key: Uint8Array): Uint8Array | undefined {
    return this.#valueAt(key, this.version, this.#timeMs);
  }

  /**
   * Reports whether the key may have differed from `seen`, by a write or expiry, from `since` on.
   */
  hasChanged(key: Uint8Array, seen: Uint8Array | undefined, since: number): boolean {
    const { changes = [] } = this.#keys.get(nameOf(key)) ?? {};
    const versions = changes.map(({ version }) => version).filter((version) => version > since);
    return [since, ...versions].some((version) =>
      [0, Number.POSITIVE_INFINITY].some(
        (timeMs) => !isSame(seen, this.#valueAt(key, version, timeMs)),
      ),
    );
  }

  #valueAt(key: Uint8Array, version: number, timeMs: number): Uint8Array | undefined {
    const known = this.#keys.get(nameOf(key));
    return known && valueAt(key, known.changes, version, timeMs);
  }

  #write(version: number, batch: Uint8Array, openEnded: readonly number[]): void {
    let index = -1;
    readBatch(batch, (kind, key, value) => {
      index++;
      if (kind !== KIND_DELETE_RANGE) {
        this.#change(key, { version, kind, value: copyOf(value) });
        return;
      }
      const end = openEnded.includes(index) ? undefined : value;
      for (const known of this.#keys.values())
        if (compareBytes(key, known.key) <= 0 && isBefore(known.key, end))
          known.changes.push({ version, kind: KIND_DELETE, value });
    });
  }

  #change(key: Uint8Array, change: Change): void {
    const name = nameOf(key);
    const known = this.#keys.get(name);
    if (known !== undefined) known.changes.push(change);
    else {
      this.#keys.set(name, { key: copyOf(key), changes: [change] });
      this.#sorted = undefined;
    }
  }

  #read({ start, end, reverse, limit, version, timeMs }: Answered, includesLog: boolean) {
    this.#sorted ??= [...this.#keys.values()].sort((a, b) => compareBytes(a.key, b.key));
    const found: { key: Uint8Array; value: Uint8Array }[] = [];
    const inOrder = reverse ? this.#sorted.toReversed() : this.#sorted;
    for (const { key, changes } of inOrder) {
      if (found.length === limit) break;
      if (compareBytes(key, start) < 0 || !isBefore(key, end)) continue;
      if (!includesLog && isLogKey(key)) continue;
      const value = valueAt(key, changes, version, timeMs);
      if (value !== undefined) found.push({ key, value });
    }
    return found;
  }
}

function nameOf(key: Uint8Array): string {
  return String.fromCharCode(...key);
}

/** Compares two values, either of which may be absent. */
export function isSame(a: Uint8Array | undefined, b: Uint8Array | undefined): boolean {
  return a === undefined || b === undefined ? a === b : compareBytes(a, b) === 0;
}

/** Decodes a page, applying any merges that were sent separately for a replica copy. */
function entriesOf(page: Uint8Array) {
  const entries: { readonly key: Uint8Array; value: Uint8Array }[] = [];
  readBatch(page, (kind, key, stored) => {
    const last = entries.at(-1);
    if (kind === KIND_MERGE && last !== undefined)
      last.value = fold(key, last.value, [stored], undefined);
    else entries.push({ key, value: kind === KIND_EXPIRING ? expiringValue(stored) : stored });
  });
  return entries;
}

function valueAt(
  key: Uint8Array,
  changes: readonly Change[],
  version: number,
  timeMs: number,
): Uint8Array | undefined {
  const merges: Uint8Array[] = [];
  let base: Uint8Array | undefined;
  for (let i = changes.length - 1; i >= 0; i--) {
    const { version: at, kind, value } = changes[i] as Change;
    if (at > version) continue;
    if (kind === KIND_MERGE) {
      merges.unshift(value);
      continue;
    }
    const isGone = kind === KIND_DELETE || (kind === KIND_EXPIRING && isExpired(value, timeMs));
    if (!isGone) base = kind === KIND_EXPIRING ? expiringValue(value) : value;
    break;
  }
  return merges.length === 0 ? base : fold(key, base, merges, undefined);
}
