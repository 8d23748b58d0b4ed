// Formats and parses human-readable sizes, counts and times, such as `4 MiB` and `12.3 ms`.

const UNITS: readonly (readonly [unit: string, bytes: number])[] = [
  ['GiB', 2 ** 30],
  ['MiB', 2 ** 20],
  ['KiB', 2 ** 10],
];

/** Formats a size exactly, for editing, in the largest unit that needs no fraction. */
export function editableBytes(bytes: number): string {
  const fitting = UNITS.find(([, size]) => bytes >= size && bytes % size === 0);
  return fitting ? `${bytes / fitting[1]} ${fitting[0]}` : `${bytes} B`;
}

/** Parses `4 MiB`, `4m`, `1.5 KiB` or `4096`. Returns NaN for invalid input. */
export function parseBytes(text: string): number {
  const match = /^\s*(\d+(?:\.\d+)?)\s*(?:([kmg])(?:i?b)?|b|bytes)?\s*$/i.exec(text);
  if (match === null) return Number.NaN;
  const [, number, unit] = match;
  const size = UNITS.find(([name]) => name[0] === unit?.toUpperCase())?.[1] ?? 1;
  return Math.round(Number(number) * size);
}

/** Formats a size compactly: `812 B`, `3.4 KiB`, `1.2 MiB`. */
export function shortBytes(bytes: number): string {
  const fitting = UNITS.find(([, size]) => bytes >= size);
  return fitting ? `${digits(bytes / fitting[1])} ${fitting[0]}` : `${Math.round(bytes)} B`;
}

/** Formats a count compactly: `950`, `12.3k`, `1.2M`. */
export function shortCount(count: number): string {
  if (count >= 1e6) return `${digits(count / 1e6)}M`;
  return count >= 1e4 ? `${digits(count / 1e3)}k` : Math.round(count).toLocaleString('en');
}

/**
 * Formats microseconds as `0.3 ms`, `25 ms` or `1.2 s`. A time below the clock's resolution is
 * shown as a bound, such as `< 0.1 ms`.
 */
export function shortTime(us: number, stepUs = 0): string {
  if (us < stepUs) return `< ${shortTime(stepUs)}`;
  if (us >= 1e6) return `${digits(us / 1e6)} s`;
  if (us >= 1e3) return `${digits(us / 1e3)} ms`;
  return us >= 100 ? `${digits(us / 1e3)} ms` : `${digits(us)} µs`;
}

/** Formats a number with at most three digits and no trailing zeros. */
function digits(number: number): string {
  const places = number >= 100 ? 0 : number >= 10 ? 1 : 2;
  return number.toFixed(places).replace(/\.0+$|(\.\d*[1-9])0+$/, '$1');
}
