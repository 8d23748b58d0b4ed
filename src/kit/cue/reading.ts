// Works out what the reader is reading, and thus what the margin should show. A figure's place in
// the text and each paragraph's main cue are *mentions* of a figure, which take effect in order.
//
// 1. A mention takes effect at the reading line. The first of a section does so with its heading.
// 2. A cue lasts for at least one notch of a mouse wheel, even if that delays what follows it.
// 3. Whatever follows an unanswered prediction waits until half of the choices have left the window.
// 4. A section without a mention has no figure, once its heading is well above the reading line.
// 5. An exercise is about its own figure, so it takes effect at a lower line, where a short window
//    shows all of it. Rule 3 does not delay it, and rule 2 only until the reading line.
// 6. While a linked heading is at the top of the window, the reader is at its first mention.

import type { Moment } from '../play/moment.ts';

/** The reading line, as a fraction of the window's height. */
const READING_LINE = 0.45;
const EXERCISE_LINE = 0.56;
/** The first mention of a section takes effect at most this many windows ahead. */
const LOOKAHEAD = 1.5;
/** The page keeps its first screen through this much scrolling. */
const FIRST_SCREEN_PX = 90;
/** The longest step of a mouse wheel at the browsers' default settings. */
export const NOTCH_PX = 120;
const UNANSWERED = '.predict:has(.verdict[data-verdict="open"]) .predict-choices';
const EXERCISE = '.figure-slot:has(.exercise)';
const STOPS = `:is(h2, ${UNANSWERED}, .figure-slot, .cue[data-main]):not(details:not([open]) *)`;

export interface Reading {
  /** The number of the section, from 1. The introduction belongs to the first section. */
  readonly section: number;
  /** A `.cue`, or a `.figure-slot`. A slot without a figure empties the margin. */
  readonly mention: HTMLElement | undefined;
  /** The cue whose result the figure should show. Without one, it shows its own run. */
  readonly cue: HTMLElement | undefined;
}

export const content = document.querySelector('.sl-markdown-content') as HTMLElement;
export const all = (selector: string): HTMLElement[] => [
  ...content.querySelectorAll<HTMLElement>(selector),
];
export const headerPx = (): number => document.querySelector('header')?.offsetHeight ?? 0;

/** A cue takes effect with its paragraph. */
export function topOf(element: Element): number {
  const block = element.matches('.cue') ? element.closest('p, li, table') : null;
  return (block ?? element).getBoundingClientRect().top;
}

/** Returns the ID of the figure that a mention is about. */
export function figureIdOf(mention: HTMLElement | undefined): string | undefined {
  return (
    mention?.dataset['of'] ?? mention?.querySelector<HTMLElement>('.figure')?.dataset['figure']
  );
}

/** Returns the choices of the unanswered prediction above which a cue is the last picture, if any. */
function choicesAfter(cue: HTMLElement): HTMLElement | undefined {
  const block = cue.closest('p, li, table') ?? cue;
  const isLater = (stop: Element) =>
    block.compareDocumentPosition(stop) === Node.DOCUMENT_POSITION_FOLLOWING;
  const next = all(`h2, ${UNANSWERED}, .cue[data-main="follows"]`).find(isLater);
  return next?.matches('.predict-choices') ? next : undefined;
}

/** A sheet and full screen cover the page, and make it inert. */
function isOnScreen(choices: HTMLElement | undefined): boolean {
  const box = choices?.closest('[inert]') ? undefined : choices?.getBoundingClientRect();
  return !!box && box.top < innerHeight && box.top > headerPx();
}

export function premiseOf(cue: HTMLElement): Pick<Moment, 'isPremise' | 'isAsked'> {
  return { isPremise: () => !!choicesAfter(cue), isAsked: () => isOnScreen(choicesAfter(cue)) };
}

/** Implements rule 6. The reading line can be beyond the end of a short section. */
function linkedReading(): Reading | undefined {
  const [heading] = all(':is(h2, h3):target');
  if (!heading || topOf(heading) < 0 || topOf(heading) > headerPx() + NOTCH_PX / 2)
    return undefined;
  const stops = all(`${STOPS}, h3:target`);
  const start = stops.indexOf(heading) + 1;
  const [first, second] = stops.slice(start);
  const isPlaceOfCue =
    first?.matches('.figure-slot') && second?.matches('.cue') && !first.matches(EXERCISE);
  const mention = isPlaceOfCue ? second : first?.matches('.cue, .figure-slot') ? first : undefined;
  // Without a mention in view, the other rules apply to a subsection.
  if (heading.matches('h3') && !(mention && topOf(mention) < innerHeight)) return undefined;
  const section = stops.slice(0, start).filter((stop) => stop.matches('h2')).length;
  return { section, mention, cue: mention?.matches('.cue') ? mention : undefined };
}

export function currentReading(): Reading {
  return linkedReading() ?? scrolledReading();
}

function scrolledReading(): Reading {
  const linePx = innerHeight * READING_LINE;
  let [mention] = all('.figure-slot.opening-figure');
  let headingCount = 0;
  let isSectionEmpty = false;
  // The distance to scroll until the next stop can take effect.
  let waitPx = FIRST_SCREEN_PX - scrollY;
  const stops = all(STOPS);
  const exerciseAbove = (line: number): number =>
    stops.findLastIndex((stop) => stop.matches(EXERCISE) && topOf(stop) < innerHeight * line);
  const [exerciseIndex, nearIndex] = [exerciseAbove(READING_LINE), exerciseAbove(EXERCISE_LINE)];
  for (const [index, stop] of stops.entries()) {
    const topPx = topOf(stop);
    if (index <= exerciseIndex) waitPx = Math.min(waitPx, 0);
    if (stop.matches('.predict-choices')) {
      if (index > nearIndex) waitPx = Math.max(waitPx, topPx + stop.offsetHeight / 2 - headerPx());
      continue;
    }
    const isHeading = stop.matches('h2');
    const ownLine = stop.matches(EXERCISE) ? EXERCISE_LINE : READING_LINE;
    const line = isSectionEmpty && !isHeading ? LOOKAHEAD : ownLine;
    waitPx = Math.max(waitPx, topPx - innerHeight * line);
    if (waitPx > 0) break;
    isSectionEmpty = isHeading;
    if (isHeading) {
      headingCount++;
      if (topPx < linePx / 2) mention = undefined;
    } else if (stop.matches('.cue')) {
      mention = stop;
      waitPx += NOTCH_PX;
    } else if (figureIdOf(stop) !== figureIdOf(mention)) {
      mention = stop; // a figure's place must not undo the paragraph that precedes it
    }
  }
  if ((mention?.closest('details')?.getBoundingClientRect().bottom ?? Infinity) < headerPx())
    mention = undefined;
  const cue = mention?.matches('.cue') ? mention : undefined;
  return { section: Math.max(headingCount, 1), mention, cue };
}
