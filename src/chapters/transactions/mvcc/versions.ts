// The version model of the page's two grids. A version is visible from its own sequence number
// until that of the key's next version.
//
//     crab   [8      ][9           ][10
//     eel       [5       ][deleted
//            1  2  3  4  5  6  7  8          as of 4: crab 8, eel 5

export interface Version {
  readonly key: string;
  /** The sequence number of the write that created the version. */
  readonly sequence: number;
  /** Null for a delete. */
  readonly value: string | null;
}

/** The number of columns that fit in a grid. */
export const VERSIONS_MAX = 12;
export const KEYS: readonly string[] = ['crab', 'eel', 'ray', 'tuna'];

/** Returns the sequence number of the key's next version, if there is one. */
export function endOf(
  versions: readonly Version[],
  { key, sequence }: Version,
): number | undefined {
  return versions.find((other) => other.key === key && other.sequence > sequence)?.sequence;
}

/**
 * Returns a key's next price. Prices rise by one per version, so a value identifies its version.
 */
export function nextPrice(versions: readonly Version[], key: string): string {
  const first = 10 * (KEYS.indexOf(key) + 1);
  return String(first + versions.filter((version) => version.key === key).length);
}
