// Key ranges as the figures see them: with string keys, and the servers that have a replica.

/** One server's replica of a range. */
export interface KeyReplica {
  readonly node: number;
  /** False while the replica is being copied. */
  readonly serves: boolean;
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
  return ranges.find(({ start, end }) => start <= key && (end === undefined || key < end));
}

/** Describes a range as a noun phrase. */
export function keysText({ start, end }: Pick<KeyRange, 'start' | 'end'>): string {
  if (end === undefined) return `keys from ${start || 'the first one'} on`;
  return start === '' ? `keys before ${end}` : `keys ${start} up to ${end}`;
}
