// The script that runs on every page before any figure hydrates. It:
//
// - scrolls to the figure named by a share link, or to the figure or page that replaces it;
// - shows one figure without its page, for an embed or a symptom;
// - lets the keyboard scroll the page when the focused control is out of sight (unseen-focus.ts);
// - keeps the focus near a control that its own press disables or removes (keep-focus.ts);
// - opens the Code panel for a link to `#edit-code`, and its editor for a `data-opens-code` button;
// - highlights a concept in the nearest figure while its term is hovered or focused;
// - makes scrollable tables and code blocks reachable by keyboard;
// - keeps a browser's translator away from code;
// - lets the browser console find the figures.

import { figureOfLink, onNewAddress, replacementNotice, reveal } from '../play/link-figure.ts';
import { keepFocus } from './keep-focus.ts';
import { releaseUnseenFocus } from './unseen-focus.ts';

const figures = () => document.querySelectorAll<HTMLElement>('[data-figure]');

function scrollToShared(): void {
  // A browser opens a closed section for an anchor inside it, but not for the section's own.
  const anchored = document.getElementById(location.hash.slice(1));
  if (anchored) unfold(anchored);
  const notice = replacementNotice();
  for (const other of document.querySelectorAll<HTMLElement>('[data-replaces]'))
    other.hidden = other !== notice;
  if (notice) {
    unfold(notice);
    reveal(notice);
    return;
  }
  const id = figureOfLink(location.hash);
  if (!id) return;
  const figure = document.querySelector(`[data-figure="${id}"]`);
  if (figure) {
    unfold(figure);
    reveal(figure);
  } else followMoved(id);
}

/** Opens any collapsed `<details>` elements around an element. */
function unfold(element: Element): void {
  let folded = element.closest('details');
  while (folded) {
    folded.open = true;
    folded = folded.parentElement?.closest('details') ?? null;
  }
}

/** Redirects to the page that a figure has moved to (see src/site/Moved.astro). */
function followMoved(id: string): void {
  const link = document.querySelector<HTMLAnchorElement>(`a[data-moved~="${id}"]`);
  if (link) location.replace(link.href + location.search + location.hash);
}

/** Handles a click on a link to the current URL, for which the browser fires no `hashchange`. */
function followSameLink({ target }: MouseEvent): void {
  const link =
    target instanceof Element ? target.closest<HTMLAnchorElement>('a[href*="#f="]') : null;
  if (link?.href !== location.href) return;
  dispatchEvent(new HashChangeEvent('hashchange', { oldURL: link.href, newURL: link.href }));
}

function openEditor({ target }: MouseEvent): void {
  if (target instanceof Element && target.closest('[data-opens-code]')) openCode(true);
}

function openCode(edits: boolean): void {
  const code = document.querySelector<HTMLElement>('.opening-figure .figure-code');
  code?.toggleAttribute('data-edits', edits);
  code?.dispatchEvent(new Event('pointerover', { bubbles: true })); // starts a `client:use` island
  code?.click();
}

/** Returns the vertical distance from a figure to viewport coordinate `y`. */
function distancePx(figure: HTMLElement, y: number): number {
  const { top, bottom } = figure.getBoundingClientRect();
  return Math.max(top - y, y - bottom, 0);
}

function highlight(word: EventTarget | null, lit: boolean): void {
  const concept =
    word instanceof HTMLElement && word.closest<HTMLElement>('.concept[data-concept]');
  if (!concept || concept.closest('[data-figure]')) return;
  const y = concept.getBoundingClientRect().top;
  const [nearest] = [...figures()].sort((a, b) => distancePx(a, y) - distancePx(b, y));
  for (const shape of (document.querySelector('[data-beside]') ?? nearest)?.querySelectorAll(
    `.shape[data-concept="${concept.dataset.concept}"]`,
  ) ?? [])
    shape.toggleAttribute('data-lit', lit);
}

/** Makes overflowing tables and code blocks focusable, so the keyboard can scroll them. */
function makeScrollableFocusable(): void {
  for (const box of document.querySelectorAll<HTMLElement>('main :is(table, pre)'))
    if (box.scrollWidth > box.clientWidth && !box.hasAttribute('tabindex')) box.tabIndex = 0;
}

if (document.documentElement.hasAttribute('data-alone'))
  import('./alone.ts').then(
    ({ showAlone }) => showAlone(),
    () => document.documentElement.removeAttribute('data-alone'),
  );
Object.assign(window, {
  ferrisFigures: async () => (await import('../../tools/console/page-figures.ts')).pageFigures(),
});
for (const code of document.querySelectorAll<HTMLElement>('code, pre, kbd')) code.translate = false;
scrollToShared();
makeScrollableFocusable();
addEventListener('resize', makeScrollableFocusable);
onNewAddress(scrollToShared);
document.addEventListener('keydown', releaseUnseenFocus, true);
document.addEventListener('click', keepFocus, true);
document.addEventListener('click', followSameLink);
document.addEventListener('click', openEditor);
if (location.hash === '#edit-code') openCode(false);
for (const type of ['pointerover', 'focusin'])
  document.addEventListener(type, (e) => highlight(e.target, true));
for (const type of ['pointerout', 'focusout'])
  document.addEventListener(type, (e) => highlight(e.target, false));
