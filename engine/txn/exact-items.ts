// The exact elements of a decoded tuple, which let a scanned key identify its entry.
//
//     stored              'price'   the double 4.0
//     decoded           [ 'price',  4             ]     packing the number 4 gives an integer
//     exact items       [ 'price',  new Double(4) ]
//
// 1. Only an array with such an element has a record, so other keys cost nothing to decode.
// 2. The record is a non-enumerable property, which comparisons, JSON and copies ignore. Unlike an
//    entry in a WeakMap, it is also found through a reactive proxy of the array.
// 3. The record applies only while the array is unmodified. A nested array has its own record.

const EXACT_ITEMS = /* @__PURE__ */ Symbol('exact items');

/** The record is a function, because reactive proxies wrap objects but not functions. */
interface Decoded<T> extends ReadonlyArray<T> {
  readonly [EXACT_ITEMS]?: (current: readonly T[]) => readonly T[];
}

/** @param replacements a sparse array with the exact form of the items that need one */
export function rememberExactItems<T>(items: readonly T[], replacements: readonly T[]): void {
  const decoded = items.slice();
  const value = (current: readonly T[]): readonly T[] =>
    isUnmodified(current, decoded) ? current.map((item, i) => replacements[i] ?? item) : current;
  Object.defineProperty(items, EXACT_ITEMS, { value });
}

/** Returns the items to pack for `items`, which is `items` itself unless it has a valid record. */
export function exactItemsOf<T>(items: Decoded<T>): readonly T[] {
  return items[EXACT_ITEMS]?.(items) ?? items;
}

/** Objects are not compared, because a proxy returns other objects, and they are never replaced. */
function isUnmodified(current: readonly unknown[], decoded: readonly unknown[]): boolean {
  if (current.length !== decoded.length) return false;
  return decoded.every((item, i) =>
    typeof item === 'object' && item !== null
      ? typeof current[i] === 'object'
      : Object.is(item, current[i]),
  );
}
