// The key line as a picture needs it: keys from left to right, cut into ranges, and which servers
// have a copy of each.
//
//     key        a  b  c  d  e  f          columns: the keys, and wherever a range begins
//     server 1   [███████][██████]
//     server 2   [███████]                 filled: it serves
//     server 3            [██░░░░]         filled as far as it is copied

/** One server's copy of a range. */
export interface KeyCopy {
  readonly node: number;
  /** False while it is being made. */
  readonly serves: boolean;
  /** Of one that is being made: keys before this one are there. */
  readonly copiedTo?: string | undefined;
}

export interface KeyRange {
  readonly start: string;
  /** Undefined: there is no key behind it. */
  readonly end: string | undefined;
  readonly copies: readonly KeyCopy[];
}

/** The range that holds a key. */
export function rangeAt<R extends Pick<KeyRange, 'start' | 'end'>>(
  ranges: readonly R[],
  key: string,
): R | undefined {
  return ranges.find(({ start, end }) => start <= key && isBefore(key, end));
}

/** What the columns stand for: each range has one at least. */
export function columnsOf(keys: readonly string[], ranges: readonly KeyRange[]): string[] {
  const starts = ranges
    .filter(({ start, end }) => !keys.some((key) => key >= start && isBefore(key, end)))
    .map(({ start }) => start);
  return [...new Set([...keys, ...starts])].sort((a, b) => (a < b ? -1 : 1));
}

/** The first column that is at or after a key; undefined stands after the last one. */
export function columnAt(columns: readonly string[], key: string | undefined): number {
  const found = key === undefined ? -1 : columns.findIndex((column) => column >= key);
  return found < 0 ? columns.length : found;
}

/** How much of a copy is there, from 0 to 1. */
export function partOf(columns: readonly string[], range: KeyRange, copy: KeyCopy): number {
  if (copy.serves) return 1;
  const from = columnAt(columns, range.start);
  const to = columnAt(columns, range.end);
  const at = Math.min(Math.max(columnAt(columns, copy.copiedTo ?? range.start), from), to);
  return (at - from) / (to - from);
}

/** In words, for the ear and for a pointer that rests. */
export function keysText({ start, end }: Pick<KeyRange, 'start' | 'end'>): string {
  if (end === undefined) return `keys from ${start || 'the first one'} on`;
  return start === '' ? `keys before ${end}` : `keys ${start} up to ${end}`;
}

function isBefore(key: string, end: string | undefined): boolean {
  return end === undefined || key < end;
}
