// The record that a client keeps of the conflicts of its races (race.ts). These queries look alike:
//
//     WHERE state = 'new'  ORDER BY created      LIMIT 1     the skipped jobs are being deleted
//     WHERE state = 'open' ORDER BY created DESC LIMIT 1     the other open orders are being updated
//
// The first commits only with the rival, and the second only with the favorite. That depends on the
// writes of other clients, so only a conflict can reveal it.
//
// 1. A conflict on a key that the rival read earns the favorite a credit of twice the wasted keys.
//    A key that the transaction also wrote does not count.
// 2. A favorite with enough credit runs alone, and pays for the keys that it reads beyond the rival's.
// 3. If the credit is too small to finish, it is lost, and the next trial needs twice as much.
// 4. A conflict on a key that the favorite read also cancels the credit.

import { compareBytes, equalBytes } from '../../base/bytes.ts';
import type { KeyRange, Steps } from '../requests.ts';

/** The reads of one plan. Outside a transaction, they are only counted. */
export interface Footprint {
  keyCount: number;
  /** The keys of each `get`, and the range of each `scan`. */
  readonly reads: (Uint8Array[] | KeyRange)[];
}

/** A conflict is assumed to waste at least this many keys. */
const WASTED_KEYS_MIN = 250;
const CREDIT_KEYS_MAX = 25_000;
const QUERIES_MAX = 1000;

/** The keys that the favorite of one query may read before its rival starts. */
class Credit {
  #keys = 0;
  #requiredKeys = 0;
  #rivalKeys = 0;
  /** True if the favorite finished in its last trial, and has not conflicted since. */
  #isProven = false;

  /** Runs the favorite if the credit allows a trial. Returns true if the favorite has won. */
  *spendOn(favorite: {
    footprint: Footprint;
    advance(keysMax: number): Steps<boolean>;
  }): Steps<boolean> {
    const keys = this.#keys;
    if (keys === 0 || keys < Math.min(this.#requiredKeys, CREDIT_KEYS_MAX)) return false;
    const budget = this.#isProven
      ? Math.min(keys, 2 * (this.#requiredKeys + this.#rivalKeys))
      : keys;
    // A first trial pays in advance, so that neither concurrent transactions nor a retry after
    // a timeout repeat it.
    if (!this.#isProven) this.cancel(2 * budget);
    if (!(yield* favorite.advance(budget))) {
      if (this.#isProven) this.cancel(2 * budget);
      return false;
    }
    const { keyCount } = favorite.footprint;
    this.#keys = Math.max(0, keys - Math.max(0, keyCount - this.#rivalKeys));
    this.#requiredKeys = keyCount;
    this.#isProven = true;
    return true;
  }

  onRivalConflict(rivalKeys: number): void {
    this.#rivalKeys = Math.max(rivalKeys, WASTED_KEYS_MIN);
    this.#keys = Math.min(this.#keys + 2 * this.#rivalKeys, CREDIT_KEYS_MAX);
  }

  /** @param requiredKeys the credit that the next trial needs */
  cancel(requiredKeys = this.#requiredKeys): void {
    this.#keys = 0;
    this.#requiredKeys = requiredKeys;
    this.#isProven = false;
  }
}

/** The credits of the queries that have conflicted. The oldest is evicted first. */
export class RaceHistory {
  readonly #credits = new Map<string, Credit>();

  find(query: string): Credit | undefined {
    return this.#credits.get(query);
  }

  /** Returns the conflict listener of a race, given the footprints that joined the read set. */
  listener(query: string, favorite?: Footprint, rival?: Footprint): (key: Uint8Array) => void {
    return (key) => {
      if (favorite && contains(favorite, key)) this.find(query)?.cancel();
      else if (rival && contains(rival, key))
        this.#findOrAdd(query).onRivalConflict(rival.keyCount);
    };
  }

  #findOrAdd(query: string): Credit {
    const credits = this.#credits;
    if (!credits.has(query)) credits.set(query, new Credit());
    if (credits.size > QUERIES_MAX) credits.delete(credits.keys().next().value!);
    return credits.get(query)!;
  }
}

function contains({ reads }: Footprint, key: Uint8Array): boolean {
  return reads.some((read) =>
    Array.isArray(read)
      ? read.some((each) => equalBytes(each, key))
      : compareBytes(read.start, key) <= 0 && compareBytes(key, read.end) < 0,
  );
}
