// Selects the marks to draw on the scrubber. Overlapping marks are unreadable, so only the more
// important of two is drawn.

import type { PlacedMark } from '../play/player.svelte.ts';
import type { MarkKind } from '../play/scenario.ts';

/** Width of a mark, including the gap after it. */
const MARK_PX = 11;
const WEIGHT: Readonly<Record<MarkKind, number>> = {
  write: 0,
  sync: 1,
  fork: 1,
  crash: 2,
  error: 3,
};

/** Returns the marks that fit on a scrubber `widthPx` wide for a run of `length` events. */
export function drawnMarks(
  marks: readonly PlacedMark[],
  length: number,
  widthPx: number,
): readonly PlacedMark[] {
  const apart = (MARK_PX * length) / Math.max(widthPx, 1);
  const drawn: PlacedMark[] = [];
  for (const mark of marks.toSorted((a, b) => WEIGHT[b.kind] - WEIGHT[a.kind]))
    if (drawn.every(({ cursor }) => Math.abs(cursor - mark.cursor) >= apart)) drawn.push(mark);
  return drawn;
}
