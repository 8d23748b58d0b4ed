// Counts with thousands separators, because the lab's counts are large.

/** Returns "1 key" or "10,000 keys". */
export function counted(count: number, noun: string): string {
  return `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`;
}
