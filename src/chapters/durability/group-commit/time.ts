// The unit of virtual time in the group commit figure.

/** A tick is a tenth of a millisecond. */
export const TICKS_PER_MS = 10;

/** Formats ticks as milliseconds: `2.4 ms`. */
export function msText(ticks: number): string {
  return `${(ticks / TICKS_PER_MS).toFixed(1)} ms`;
}
