// Puts the figure that the text is about next to it, in a wide window (beside.css).
//
// 1. A figure scrolls with the page where an exercise or an experiment needs the margin.
// 2. A figure that the reader uses or calls stays until they scroll on. Using an exercise calls
//    its figure.
// 3. A waiting figure appears when find-in-page stops in it.
//
// The figures are outside the flow, so scrolling never alters the layout of the text.

import type { FigureElement } from '../ui/figure-view.ts';
import {
  all,
  content,
  currentReading,
  figureIdOf,
  headerPx,
  NOTCH_PX,
  type Reading,
  topOf,
} from './reading.ts';

/** Must match the media query in beside.css. */
export const hasMargin = matchMedia('screen and (min-width: 72rem) and (min-height: 32rem)');

/** The blocks that extend into the margin. */
const WIDE = ':is(.exercise, .figure, .shell-experiment):not(.figure-slot *, .still *, .sweep)';
/** The space above and below a figure. Must match its `top` in beside.css. */
const GAP_PX = 12;

/** Receives the figure in the margin, whenever the reader may have moved. */
type OnReading = (figure: FigureElement | null, reading: Reading) => void;

let shown: FigureElement | null = null;
/** The place in the text that the shown figure belongs to. Undefined if the reader called it. */
let anchor: HTMLElement | undefined;
let heldAtPx = Infinity;

export function figureNamed(id: string | undefined): FigureElement | null {
  return content.querySelector(`[data-figure="${id}"]`);
}

/** Shows all of a figure, until the reader has scrolled by a notch. */
export function holdInMargin(figure: FigureElement): void {
  heldAtPx = scrollY;
  show(figure, undefined);
}

export function fillMargin(onReading: OnReading): void {
  const update = (): void => {
    if (!hasMargin.matches) show(null, undefined);
    else if (Math.abs(scrollY - heldAtPx) < NOTCH_PX) show(shown, anchor);
    else {
      heldAtPx = Infinity;
      const reading = currentReading();
      show(figureNamed(figureIdOf(reading.mention)), reading.mention);
      content.dataset['follows'] = reading.cue?.dataset['index'] ?? '';
      onReading(shown, reading);
    }
  };
  const holdTarget = ({ target, type }: Event): void => {
    const figure =
      (target as Element).closest<HTMLElement>('.figure-slot .figure') ??
      (target as Element).closest('.figure-slot')?.querySelector<HTMLElement>('.figure');
    if (!figure || !hasMargin.matches) return;
    // A figure must not move from under the pointer.
    if (figure === shown && type !== 'figure-reveal') heldAtPx = scrollY;
    else holdInMargin(figure);
  };
  for (const type of ['focusin', 'pointerdown', 'figure-reveal'])
    content.addEventListener(type, holdTarget);
  for (const type of ['scroll', 'resize', 'hashchange'])
    addEventListener(type, update, { passive: true });
  content.addEventListener('toggle', update, true);
  content.addEventListener('scroll', ({ target }) => revealMatch(target as Element), true);
  keepPlace();
  content.dataset['follows'] = '';
  update();
  all('.figure-slot .figure').forEach(revealMatch); // a link to a text can precede this script
}

/** Browsers have no event for a match, but they scroll a waiting figure sideways to reach one. */
function revealMatch(figure: Element): void {
  if (figure.matches('.figure-slot .figure:not([data-beside])') && figure.scrollLeft > 0)
    figure.dispatchEvent(new Event('figure-reveal', { bubbles: true }));
}

/** Keeps the reader at the same paragraph when a resize moves the figures into or out of the text. */
function keepPlace(): void {
  let place: { readonly block: Element; readonly top: number } | undefined;
  let widthPx = innerWidth;
  const remember = (): void => {
    if (innerWidth !== widthPx) return;
    const block = all(':scope > :is(p, ol, ul, details, .sl-heading-wrapper)').find(
      (one) => topOf(one) > 0,
    );
    place = block && scrollY > 0 ? { block, top: topOf(block) } : undefined;
  };
  addEventListener('scroll', remember, { passive: true });
  addEventListener('resize', () => {
    if (place && innerWidth !== widthPx) scrollBy(0, topOf(place.block) - place.top);
    widthPx = innerWidth;
  });
}

function show(figure: FigureElement | null, mention: HTMLElement | undefined): void {
  const next = figure && place(figure, mention) ? figure : null;
  anchor = mention;
  if (next === shown) return;
  shown?.ferrisFigure?.pause(); // it would otherwise resume when scrolling brings it back
  shown?.removeAttribute('data-beside');
  shown = next;
  shown?.setAttribute('data-beside', '');
}

/** Keeps a figure between the wide blocks around its mention, and reports whether it fits there. */
function place(figure: HTMLElement, mention: HTMLElement | undefined): boolean {
  let [minPx, maxPx] = [-Infinity, Infinity];
  if (mention)
    for (const block of all(`${WIDE}:not(details:not([open]) *)`)) {
      const { top, bottom } = block.getBoundingClientRect();
      if (top <= topOf(mention)) minPx = Math.max(minPx, bottom + GAP_PX);
      else maxPx = Math.min(maxPx, top - GAP_PX - figure.offsetHeight);
    }
  const fixedPx = headerPx() + GAP_PX;
  const topPx = Math.min(Math.max(fixedPx, minPx), maxPx);
  figure.toggleAttribute('data-docked', topPx !== fixedPx);
  if (topPx !== fixedPx) figure.style.setProperty('--docked-top', `${topPx + scrollY}px`);
  return minPx <= maxPx;
}
