// The reader's write, as the tour's links carry it to a lab. It is in the URL's fragment, which the
// browser does not send to the server.

export interface Write {
  readonly key: string;
  readonly value: string;
}

/** A longer write would not fit the tour's card, and could fill the memtable before its stop. */
export const TEXT_LENGTH_MAX = 16;

export function fragmentOf({ key, value }: Write): string {
  return `#${new URLSearchParams({ key, value })}`;
}

/** Returns the write in a fragment, unless it has none or an invalid one. */
export function carriedWrite(fragment: string): Write | undefined {
  const fields = new URLSearchParams(fragment.slice(1));
  const [key, value] = [fields.get('key'), fields.get('value')];
  if (!key || !value || Math.max(key.length, value.length) > TEXT_LENGTH_MAX) return undefined;
  return { key, value };
}
