// The layout model of the range map: keys from left to right, divided into ranges, and the servers
// that have a replica of each range.
//
//     key        a  b  c  d  e  f          columns: the keys, and wherever a range begins
//     server 1   [███████][██████]
//     server 2   [███████]                 filled: the replica is serving
//     server 3            [██░░░░]         partly filled: still being copied

/** One server's replica of a range. */
export interface KeyReplica {
  readonly node: number;
  /** False while the replica is being copied. */
  readonly serves: boolean;
  /** While the replica is being copied, it has the keys before this one. */
  readonly copiedTo?: string | undefined;
}

export interface KeyRange {
  readonly start: string;
  /** Undefined if the range has no upper bound. */
  readonly end: string | undefined;
  readonly copies: readonly KeyReplica[];
}

/** Returns the range that contains a key. */
export function rangeAt<R extends Pick<KeyRange, 'start' | 'end'>>(
  ranges: readonly R[],
  key: string,
): R | undefined {
  return ranges.find(({ start, end }) => start <= key && isBefore(key, end));
}

/** Returns the key of each column. Every range has at least one column. */
export function columnsOf(keys: readonly string[], ranges: readonly KeyRange[]): string[] {
  const starts = ranges
    .filter(({ start, end }) => !keys.some((key) => key >= start && isBefore(key, end)))
    .map(({ start }) => start);
  return [...new Set([...keys, ...starts])].sort((a, b) => (a < b ? -1 : 1));
}

/** Returns the first column at or after a key. An undefined key is past the last column. */
export function columnAt(columns: readonly string[], key: string | undefined): number {
  const found = key === undefined ? -1 : columns.findIndex((column) => column >= key);
  return found < 0 ? columns.length : found;
}

/** Returns the fraction of a replica that has been copied, from 0 to 1. */
export function partOf(columns: readonly string[], range: KeyRange, copy: KeyReplica): number {
  if (copy.serves) return 1;
  const from = columnAt(columns, range.start);
  const to = columnAt(columns, range.end);
  const at = Math.min(Math.max(columnAt(columns, copy.copiedTo ?? range.start), from), to);
  return (at - from) / (to - from);
}

/** Describes a range as a noun phrase. */
export function keysText({ start, end }: Pick<KeyRange, 'start' | 'end'>): string {
  if (end === undefined) return `keys from ${start || 'the first one'} on`;
  return start === '' ? `keys before ${end}` : `keys ${start} up to ${end}`;
}

function isBefore(key: string, end: string | undefined): boolean {
  return end === undefined || key < end;
}
