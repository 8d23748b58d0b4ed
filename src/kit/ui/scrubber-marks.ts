// Selects the marks to draw on the scrubber. Overlapping marks are unreadable, so only the more
// important of two is drawn.

import type { MarkKind } from '../events/marks.ts';
import type { Mark } from '../play/playback.svelte.ts';

/** Width of a mark, including the gap after it. */
const MARK_PX = 11;
const WEIGHT: Readonly<Record<MarkKind, number>> = {
  action: 0,
  crash: 1,
  error: 2,
};

/** Returns the marks that fit on a scrubber `widthPx` wide for a run of `length` events. */
export function drawnMarks(
  marks: readonly Mark[],
  length: number,
  widthPx: number,
): readonly Mark[] {
  const apart = (MARK_PX * length) / Math.max(widthPx, 1);
  const drawn: Mark[] = [];
  for (const mark of marks.toSorted((a, b) => WEIGHT[b.kind] - WEIGHT[a.kind]))
    if (drawn.every(({ cursor }) => Math.abs(cursor - mark.cursor) >= apart)) drawn.push(mark);
  return drawn;
}
