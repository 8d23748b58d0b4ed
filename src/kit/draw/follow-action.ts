// Keeps the action in view in a drawing that has outgrown its width.

import { magnificationOf } from '../ui/magnification.ts';

/** A part that is nearer to an edge than this fraction of the width moves to the middle. */
const EDGE = 0.15;

/** Scrolls `scroller`, and never the page, so that the first match of `selector` is visible. */
export function followAction(scroller: HTMLElement, selector: string): void {
  const part = scroller.querySelector(selector);
  if (!part || scroller.scrollWidth <= scroller.clientWidth) return;
  const [inner, outer] = [part.getBoundingClientRect(), scroller.getBoundingClientRect()];
  const edgePx = EDGE * outer.width;
  if (inner.left >= outer.left + edgePx && inner.right <= outer.right - edgePx) return;
  const offsetPx = inner.left + inner.width / 2 - outer.left - outer.width / 2;
  scroller.scrollLeft += offsetPx / magnificationOf(scroller);
}
