// Updates the values that a group of checkboxes has selected.

/** Returns the selection with one value checked or cleared, in the order of `all`. */
export function withChecked<T>(
  all: readonly T[],
  selected: readonly T[],
  value: T,
  isChecked: boolean,
): T[] {
  return all.filter((one) => (one === value ? isChecked : selected.includes(one)));
}
