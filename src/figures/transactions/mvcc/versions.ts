// A version of a key, as both grids of this page draw it: alive from its own number up to that of
// the next version of its key.
//
//     crab   [8      ][9           ][10
//     eel       [5       ][deleted
//            1  2  3  4  5  6  7  8          as of 4: crab 8, eel 5

export interface Version {
  readonly key: string;
  /** Its number: that of the write that made it. */
  readonly sequence: number;
  /** Null: deleted. */
  readonly value: string | null;
}

/** Numbers that a grid has room for. */
export const VERSIONS_MAX = 12;
export const KEYS: readonly string[] = ['crab', 'eel', 'ray', 'tuna'];

/** The number at which a newer version of the key takes over, if one does. */
export function endOf(
  versions: readonly Version[],
  { key, sequence }: Version,
): number | undefined {
  return versions.find((other) => other.key === key && other.sequence > sequence)?.sequence;
}

/** Prices rise by one with each version, so a value tells which version was read. */
export function nextPrice(versions: readonly Version[], key: string): string {
  const first = 10 * (KEYS.indexOf(key) + 1);
  return String(first + versions.filter((version) => version.key === key).length);
}

export function isKey(given: unknown): given is string {
  return typeof given === 'string' && KEYS.includes(given);
}
