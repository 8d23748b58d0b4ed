// Step-by-step versions of a lookup's two binary searches, over the bytes that the engine wrote.
//
// The engine's searches take a few nanoseconds and do not trace individual probes, so the figure
// repeats them here. world.ts compares each result with the engine's and throws if they differ.

import type { BlockShape, TableShape } from './shape.ts';

/** The position of a probed key relative to the lookup key. */
export type Order = 'before' | 'here' | 'after';

export interface Probe {
  readonly at: number;
  readonly order: Order;
}

/** Compares two keys. The figure's keys are ASCII, so string order equals byte order. */
export function orderOf(probed: string, key: string): Order {
  if (probed === key) return 'here';
  return probed < key ? 'before' : 'after';
}

/** Searches the index for the last block whose separator is at or before `key`. */
export function searchIndex(
  { blocks }: TableShape,
  key: string,
): { probes: Probe[]; found: number } {
  return search(blocks.length, (at) => {
    const order = orderOf(blocks[at]?.separator ?? '', key);
    return { order, isLower: order !== 'after' };
  });
}

/** Searches a block for the last restart point whose key is before `key`. */
export function searchRestarts(block: BlockShape, key: string): { probes: Probe[]; found: number } {
  return search(block.restarts.length, (at) => {
    const order = orderOf(block.entries[block.restarts[at] as number]?.key ?? '', key);
    return { order, isLower: order === 'before' };
  });
}

/** Scans forward from a restart point to the first entry at or after `key`. */
export function walk(block: BlockShape, restart: number, key: string): Probe[] {
  const probes: Probe[] = [];
  for (let at = block.restarts[restart] as number; at < block.entries.length; at++) {
    const order = orderOf(block.entries[at]?.key ?? '', key);
    probes.push({ at, order });
    if (order !== 'before') break;
  }
  return probes;
}

/** Finds the last of `count` positions that is lower, or 0 if none is. Never probes position 0. */
function search(
  count: number,
  look: (at: number) => { readonly order: Order; readonly isLower: boolean },
): { probes: Probe[]; found: number } {
  const probes: Probe[] = [];
  let low = 0;
  let high = count - 1;
  while (low < high) {
    const middle = (low + high + 1) >>> 1;
    const { order, isLower } = look(middle);
    probes.push({ at: middle, order });
    if (isLower) low = middle;
    else high = middle - 1;
  }
  return { probes, found: low };
}
