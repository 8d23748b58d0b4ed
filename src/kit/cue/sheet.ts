// Brings a figure to the reader in a window without a margin. The figure rises above the page as a
// sheet, while its place in the text keeps its height, so the page does not move. The sheet has an
// entry in the browser's history, so that Back closes it.

import { coverPage } from '../ui/cover-page.ts';
import type { FigureElement, Sheet } from '../ui/figure-view.ts';
import { hasMargin } from './margin.ts';

let isLeaving = false;

function leave(): void {
  if (!isLeaving) history.back();
  isLeaving = true;
}

/** A reload closes the sheet, and would leave an entry in which Back does nothing. */
export function dropStaleEntry(): void {
  if (!history.state?.isSheet) return;
  const address = location.href;
  addEventListener('popstate', () => keepAddress(address), { once: true });
  history.back();
}

/**
 * Share changes the address of the sheet's entry. Going back must not reopen an earlier link, and
 * `onNewAddress` ignores a change that has been undone.
 */
function keepAddress(address: string): void {
  history.replaceState(history.state, '', address);
}

/**
 * Opens the sheet, or only changes its links if it is open.
 * @param opener the element that called the figure, which regains the focus afterward
 */
export function openSheet(
  figure: FigureElement,
  opener: HTMLElement,
  links: Omit<Sheet, 'onclose'> = {},
): void {
  const slot = figure.closest<HTMLElement>('.figure-slot');
  if (!slot) return;
  const sheet = { ...links, onclose: leave };
  if (figure.hasAttribute('data-sheet')) {
    figure.ferrisView?.setSheet(sheet);
    return;
  }
  const { top } = opener.getBoundingClientRect();
  const listeners = new AbortController();
  const { signal } = listeners;

  slot.style.height = `${slot.getBoundingClientRect().height}px`;
  slot.dataset['vacant'] = '';
  figure.ferrisView?.setSheet(sheet);
  const uncover = coverPage(figure);
  figure.focus({ preventScroll: true });
  // The figure may return with another height, so the old scroll position must not be restored.
  history.scrollRestoration = 'manual';
  history.pushState({ isSheet: true }, '');
  history.scrollRestoration = 'auto';
  isLeaving = false;
  let address = location.href;
  let section: string | undefined;

  const close = (): void => {
    listeners.abort();
    keepAddress(address);
    figure.ferrisFigure?.pause();
    uncover();
    figure.ferrisView?.setSheet(undefined);
    delete slot.dataset['vacant'];
    requestAnimationFrame(() => {
      slot.style.height = '';
      const isInWindow = top < innerHeight - 16; // unless the phone was rotated
      scrollBy(0, opener.getBoundingClientRect().top - (isInWindow ? top : innerHeight / 2));
      opener.focus({ preventScroll: true });
      history.scrollRestoration = 'auto';
      if (section) location.assign(section);
    });
  };
  /** A link to a section of this page is followed after the sheet has left the history. */
  const deferLink = (event: MouseEvent): void => {
    const link = (event.target as Element).closest<HTMLAnchorElement>('.figure-caption a');
    if (link?.pathname !== location.pathname) return;
    event.preventDefault();
    section = link.href;
    leave();
  };
  figure.addEventListener('click', deferLink, { signal });
  addEventListener('popstate', close, { signal });
  addEventListener('click', () => (address = location.href), { signal });
  watchDismissal(figure, signal);
}

/** Escape, a press on the dimmed page and a wider window close the sheet. */
function watchDismissal(figure: HTMLElement, signal: AbortSignal): void {
  const isOutside = ({ clientX, clientY }: PointerEvent): boolean => {
    const { top, left, right } = figure.getBoundingClientRect();
    return (
      !('fullScreen' in figure.dataset) && (clientY < top || clientX < left || clientX > right)
    );
  };
  const onkeydown = ({ key, defaultPrevented }: KeyboardEvent): void => {
    if (key === 'Escape' && !defaultPrevented && !('fullScreen' in figure.dataset)) leave();
  };
  // A drag of the slider can end outside the sheet.
  let beganOutside = false;
  addEventListener('pointerdown', (event) => (beganOutside = isOutside(event)), { signal });
  addEventListener('pointerup', (event) => beganOutside && isOutside(event) && leave(), { signal });
  addEventListener('keydown', onkeydown, { signal });
  hasMargin.addEventListener('change', leave, { signal });
}
