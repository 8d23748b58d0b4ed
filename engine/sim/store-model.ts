// The reference model of a store: a map from each key to its entries. It covers all five kinds of
// entries, snapshots (copies of the map) and the clock, but not levels, files or caches. The model and
// crash tests compare a store with it, and so do the book's trials of edited code.
//
//     key    known
//     a      put 5 (until 130), then add 1, then max 9       at 129: 9       at 130: from nothing
//
// A merge over a value that expires counts from nothing once the value is gone, so the chain is
// kept and folded when it is read.

import { compareBytes, concatBytes } from '../base/bytes.ts';
import { fold, type OperatorName, operatorId, type UserMerge } from '../lsm/operators.ts';

export type Entry = readonly [key: Uint8Array, value: Uint8Array];

/** One entry of a batch. */
export type Operation =
  | { do: 'put'; key: Uint8Array; value: Uint8Array; expiresMs?: number | undefined }
  | { do: 'delete'; key: Uint8Array }
  | { do: 'delete range'; from: Uint8Array; to: Uint8Array }
  | { do: 'merge'; key: Uint8Array; operator: OperatorName; operand: Uint8Array };

/** The model's custom merge operator. It appends, up to a limit, so the order of merges matters. */
export const appendBytes: UserMerge = (_key, base, operand) =>
  concatBytes(base ?? new Uint8Array(0), operand).slice(-20);

interface Known {
  readonly key: Uint8Array;
  readonly value: Uint8Array | undefined;
  readonly expiresMs: number | undefined;
  /** Oldest first. */
  readonly merges: readonly { operator: OperatorName; operand: Uint8Array }[];
}

/** The expected contents of a store. A key's state is immutable, so copies are cheap. */
export class Model {
  readonly #known: Map<string, Known>;

  constructor(known: Iterable<readonly [string, Known]> = []) {
    this.#known = new Map(known);
  }

  /** Returns an independent copy. */
  copy(): Model {
    return new Model(this.#known);
  }

  apply(operation: Operation): void {
    if (operation.do === 'delete range') this.#deleteRange(inOrder(operation));
    else if (operation.do === 'delete') this.#known.delete(nameOf(operation.key));
    else if (operation.do === 'put') {
      const { key, value, expiresMs } = operation;
      this.#known.set(nameOf(key), { key, value, expiresMs, merges: [] });
    } else this.#merge(operation);
  }

  /** Returns the entries that are visible at `nowMs`, in key order. */
  at(nowMs: number): Entry[] {
    const entries: Entry[] = [];
    for (const known of this.#known.values()) {
      const value = shownOf(known, nowMs);
      if (value !== undefined) entries.push([known.key, value]);
    }
    return entries.sort(([a], [b]) => compareBytes(a, b));
  }

  /** The value of one key at `nowMs`. */
  get(key: Uint8Array, nowMs: number): Uint8Array | undefined {
    const known = this.#known.get(nameOf(key));
    return known && shownOf(known, nowMs);
  }

  #merge({ key, operator, operand }: Operation & { do: 'merge' }): void {
    const name = nameOf(key);
    const before = this.#known.get(name);
    const known = before ?? { key, value: undefined, expiresMs: undefined, merges: [] };
    this.#known.set(name, { ...known, merges: [...known.merges, { operator, operand }] });
  }

  #deleteRange([from, to]: readonly [Uint8Array, Uint8Array]): void {
    for (const [name, { key }] of this.#known) {
      if (compareBytes(key, from) >= 0 && compareBytes(key, to) < 0) this.#known.delete(name);
    }
  }
}

/** Converts each byte to one character, so that different bytes give different strings. */
export function nameOf(bytes: Uint8Array): string {
  return String.fromCharCode(...bytes);
}

function shownOf({ key, value, expiresMs, merges }: Known, nowMs: number): Uint8Array | undefined {
  let shown = expiresMs !== undefined && expiresMs <= nowMs ? undefined : value;
  for (const { operator, operand } of merges) {
    if (operator === 'own') shown = appendBytes(key, shown, operand);
    else shown = fold(key, shown, [Uint8Array.of(operatorId(operator), ...operand)], undefined);
  }
  return shown;
}

/** Returns the bounds of a range delete, the lower one first. */
export function inOrder({
  from,
  to,
}: {
  from: Uint8Array;
  to: Uint8Array;
}): [Uint8Array, Uint8Array] {
  return compareBytes(from, to) <= 0 ? [from, to] : [to, from];
}
