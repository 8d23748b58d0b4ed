// The rows of MergeTables.svelte. The newest table is on top, even while a compaction is writing it.

import { mix } from '../../../kit/draw/ramp.ts';
import { installedOf, type MergeState } from './merge-projection.ts';
import { type SmallTable, TABLES_MAX } from './merge-world.ts';

export interface Shelf extends SmallTable {
  /** The position, counted upward from 1, because a new table leaves the older ones in place. */
  readonly row: number;
  readonly concept: 'durable' | 'volatile' | 'lost';
  readonly opacity?: number;
}

/** The rows above the stack, which hold a compaction's output and a gap. */
const OUTPUT_ROWS = 1.3;

/** Returns the number of rows that share the drawing's height. */
export function rowCountOf(state: MergeState): number {
  return Math.max(stackOf(state).length, TABLES_MAX) + OUTPUT_ROWS;
}

function stackOf(state: MergeState): SmallTable[] {
  return [...state.deleted, ...state.tables.filter((table) => table !== installedOf(state))];
}

/** Returns the tables to draw, from top to bottom. */
function shelvesOf(state: MergeState): Shelf[] {
  const { deleted, output } = state;
  const shelves = stackOf(state).map(
    (table, i, { length }): Shelf => ({
      ...table,
      row: length - i,
      concept: i < deleted.length ? 'lost' : 'durable',
    }),
  );
  const merged = output ?? installedOf(state);
  if (!merged) return shelves;
  const concept = output ? 'volatile' : 'durable';
  return [{ ...merged, row: shelves.length + OUTPUT_ROWS, concept }, ...shelves];
}

/** Returns the tables of `after` on their way from `before`. A new table fades in from above. */
export function shelvesBetween(before: MergeState, after: MergeState, progress: number): Shelf[] {
  const earlier = shelvesOf(before);
  return shelvesOf(after).map((shelf) => {
    const from = earlier.find(({ number }) => number === shelf.number)?.row;
    const row = mix(from ?? rowCountOf(before) + 1, shelf.row, progress);
    return { ...shelf, row, opacity: from ? 1 : progress };
  });
}
