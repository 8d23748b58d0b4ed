// The keys of the ranges figures, and their three ranges. A range is identified by its index.

export const RANGES = [
  ['ant', 'bee', 'cod'],
  ['dab', 'eel', 'fly'],
  ['gnu', 'hen', 'jay'],
] as const;
export const KEYS: readonly string[] = RANGES.flat();
/** The key of an action that names none. */
export const KEY = 'cod';
export const STARTS = ['', 'dab', 'gnu'];

/** Returns the range of any key, whether or not the key exists. */
export function rangeOf(key: string): number {
  return STARTS.findLastIndex((start) => start <= key);
}

/** Returns the key if it exists, and otherwise the last key of its range. */
export function existingKey(key: string): string {
  return KEYS.includes(key) ? key : RANGES[rangeOf(key)]![2];
}

/** Names the range of a key: `ant–cod`. */
export function rangeName(key: string): string {
  const [first, , last] = RANGES[rangeOf(key)]!;
  return `${first}–${last}`;
}
