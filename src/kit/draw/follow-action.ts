// Keeps the action in view in a drawing that has outgrown its width.

import type { HTMLAttributes } from 'svelte/elements';
import { magnificationOf } from '../ui/magnification.ts';

/** A part that is nearer to an edge than this fraction of the width moves to the middle. */
const EDGE = 0.15;

/** The attributes of an element that scrolls. With the focus, it takes the arrow keys from the player. */
export const SCROLLER: HTMLAttributes<HTMLElement> = {
  role: 'group',
  'aria-label': 'Drawing, which scrolls sideways',
  tabindex: 0,
  onkeydown(event) {
    const isOwn = event.target === event.currentTarget;
    if (isOwn && /^Arrow(Left|Right)$/.test(event.key)) event.stopPropagation();
  },
  // A click would otherwise focus it, and the arrow keys would stop stepping.
  onclick: ({ currentTarget }) => {
    if (document.activeElement === currentTarget)
      currentTarget.closest<HTMLElement>('.figure')?.focus({ preventScroll: true });
  },
};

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
