// The configurations that the linearizability search has visited, so that it visits none twice.
//
// A configuration is the set of placed operations and the resulting state. Orders that reach the
// same configuration have the same continuations, so only the first is explored. This memoization
// is what Lowe (2017) added to the search of Wing and Gong (1993). To prune more than a plain set
// would, a configuration has two parts:
//
//     key       the placed completed operations and the state; compared for equality
//     spent     the placed operations of unknown outcome; compared as sets
//
// Operations of unknown outcome need not be placed, so spending fewer of them only leaves more
// choices. If a configuration that spent {a} has failed, one with the same key that spent {a, c}
// will fail too.

/** A set of small integers, stored as the bits of a bigint. */
export type BitSet = bigint;

export const EMPTY: BitSet = 0n;

/** The visited configurations of one search. */
export class DeadEnds {
  readonly #spentAt = new Map<string, BitSet[]>();

  /** Records a visit. Returns false if an earlier visit with this key spent a subset of `spent`. */
  visit(key: string, spent: BitSet): boolean {
    const visits = this.#spentAt.get(key);
    if (visits === undefined) {
      this.#spentAt.set(key, [spent]);
      return true;
    }
    if (visits.some((other) => (other & spent) === other)) return false;
    visits.push(spent);
    return true;
  }
}
