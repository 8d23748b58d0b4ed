// The shapes of a store's tables. A table is a slab, whose width is its key range and whose area is
// its bytes, so heights are measured in bytes per key.
//
//     level 0    ================      a slab rests on the older ones that it overlaps
//                ================
//     level 1    [    ][    ][  ]      the tables of a deeper level don't overlap

import type { LevelsState, LevelTable } from '../../../systems/store/projections/levels.ts';
import { numberOf } from './workload.ts';

export interface Slab extends LevelTable {
  /** The number of the first key, and of the key after the last. */
  readonly start: number;
  readonly end: number;
  /** The distance from the floor of its level. */
  readonly bottom: number;
  readonly height: number;
  /** A pending table is synced, but the manifest doesn't list it yet. */
  readonly role: 'live' | 'input' | 'pending';
}

/** A table with a shorter range would be a spike, because of its footer. */
const KEYS_MIN = 40;

/** Stacks tables, given oldest first, on one floor. */
export function stacked(tables: readonly LevelTable[], role: Slab['role']): Slab[] {
  const slabs: Slab[] = [];
  for (const table of tables) {
    const [start, end] = [numberOf(table.smallestKey), numberOf(table.largestKey) + 1];
    const bottom = topOf(slabs.filter((older) => older.start < end && start < older.end));
    const height = table.size / Math.max(end - start, KEYS_MIN);
    slabs.push({ ...table, start, end, bottom, height, role });
  }
  return slabs;
}

export function topOf(slabs: readonly Slab[]): number {
  return Math.max(0, ...slabs.map(({ bottom, height }) => bottom + height));
}

/** Returns the slabs of all levels. A compaction's outputs are drawn in front of its inputs. */
export function slabsOf({ levels, waiting, compaction, flushing }: LevelsState): Slab[] {
  const roleOf = ({ number }: Slab): Slab['role'] => {
    if (waiting.some((table) => table.number === number)) return 'pending';
    return compaction?.inputs.includes(number) ? 'input' : 'live';
  };
  const flushed = flushing ? waiting.slice(-1) : [];
  const outputs = waiting.filter((table) => !flushed.includes(table));
  return [[...flushed, ...levels[0]!], ...levels.slice(1), outputs]
    .flatMap((tables) => stacked(tables.toReversed(), 'live'))
    .map((slab) => ({ ...slab, role: roleOf(slab) }));
}
