// Counts with their nouns, for captions and labels.

/** Returns the count followed by the matching form of the noun: "1 table", "3 tables". */
export function plural(count: number, one: string, many = `${one}s`): string {
  return `${count} ${count === 1 ? one : many}`;
}
