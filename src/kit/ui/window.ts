// Computes the visible rows of a virtualized list.

/** Rows drawn above and below the visible ones, so that a slow scroll shows no gap. */
const SPARE_ROWS = 4;

/** Returns the rows `[first, end)` to render, out of `count` rows that are each `rowPx` high. */
export function windowOf(
  count: number,
  rowPx: number,
  scrollTopPx: number,
  viewPx: number,
): { first: number; end: number } {
  const first = Math.floor(scrollTopPx / rowPx) - SPARE_ROWS;
  const end = Math.ceil((scrollTopPx + viewPx) / rowPx) + SPARE_ROWS;
  return { first: Math.min(Math.max(first, 0), count), end: Math.min(Math.max(end, 0), count) };
}

/** Returns the integers in `[first, end)`. */
export function indices({ first, end }: { first: number; end: number }): number[] {
  return Array.from({ length: Math.max(end - first, 0) }, (_, index) => first + index);
}
