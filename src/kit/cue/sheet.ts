// Brings a figure to the reader in a window without a margin. The figure rises above the page as a
// sheet, while its place in the text keeps its height, so the page does not move. The sheet has an
// entry in the browser's history, so that Back closes it.

import { coverPage } from '../runner/cover-page.ts';
import { hasMargin, pause } from './margin.ts';

/** @param opener the words that called the figure, which regain the focus afterward */
export function openSheet(figure: HTMLElement, opener: HTMLElement): void {
  const slot = figure.closest<HTMLElement>('.figure-slot');
  if (!slot || figure.hasAttribute('data-sheet')) return;
  const { top } = opener.getBoundingClientRect();
  const listeners = new AbortController();
  const { signal } = listeners;
  let isLeaving = false;
  const leave = (): void => {
    if (!isLeaving) history.back();
    isLeaving = true;
  };

  const button = Object.assign(document.createElement('button'), {
    className: 'sheet-close',
    textContent: 'Close',
    onclick: leave,
  });
  slot.style.height = `${slot.getBoundingClientRect().height}px`;
  slot.dataset['vacant'] = '';
  figure.dataset['sheet'] = '';
  figure.setAttribute('role', 'dialog');
  figure.append(button);
  const uncover = coverPage(figure);
  figure.focus({ preventScroll: true });
  // The figure may return with another height, so the old scroll position must not be restored.
  history.scrollRestoration = 'manual';
  history.pushState(history.state, '');
  history.scrollRestoration = 'auto';

  const close = (): void => {
    listeners.abort();
    pause(figure);
    uncover();
    button.remove();
    for (const name of ['data-sheet', 'role']) figure.removeAttribute(name);
    delete slot.dataset['vacant'];
    requestAnimationFrame(() => {
      slot.style.height = '';
      const isInWindow = top < innerHeight - opener.offsetHeight; // unless the phone was rotated
      scrollBy(0, opener.getBoundingClientRect().top - (isInWindow ? top : innerHeight / 2));
      opener.focus({ preventScroll: true });
      history.scrollRestoration = 'auto';
    });
  };
  addEventListener('popstate', close, { signal });
  addEventListener(
    'keydown',
    (event) => event.key === 'Escape' && !event.defaultPrevented && leave(),
    { signal },
  );
  addEventListener(
    'pointerup',
    ({ clientY }) => clientY < figure.getBoundingClientRect().top && leave(),
    { signal },
  );
  hasMargin.addEventListener('change', leave, { signal });
}
