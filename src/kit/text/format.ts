// Formatting of counts, sizes and lists, for captions and labels.

/** Returns the count followed by the matching form of the noun: "1 table", "3 tables". */
export function plural(count: number, one: string, many = `${one}s`): string {
  return `${count} ${count === 1 ? one : many}`;
}

/** Returns a number with thousands separators: "12,500". */
export function grouped(value: number): string {
  return value.toLocaleString('en-US');
}

/** Like `plural`, for a count that may need thousands separators: "12,500 rows". */
export function counted(count: number, one: string, many = `${one}s`): string {
  return `${grouped(count)} ${count === 1 ? one : many}`;
}

/** Joins names as in prose: "A, B and C". */
export function listText(items: readonly (string | number)[]): string {
  return items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`;
}

export function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Returns a size in the largest unit that keeps it at 1 or more: "512 bytes", "3.5 KiB". */
export function sizeText(bytes: number): string {
  if (bytes < 1024) return plural(bytes, 'byte');
  const [value, unit] = bytes < 1024 * 1024 ? [bytes / 1024, 'KiB'] : [bytes / 1024 / 1024, 'MiB'];
  return `${Number(value.toFixed(value < 10 ? 1 : 0))} ${unit}`;
}

/** Returns a fraction as a CSS percentage. */
export function cssPercent(part: number, whole = 1): string {
  return `${Number(((100 * part) / (whole || 1)).toFixed(3))}%`;
}
