// Tells the reader that a press had no effect, because its figure could not be downloaded.

/** Astro's event for an island whose scripts have failed to load. */
export const LOAD_FAILED = 'astro:hydration-error';

/** Shows a notice at the bottom of the window, until the next press elsewhere. */
export function showLoadFailure(): void {
  if (document.querySelector('.load-failure')) return;
  const notice = Object.assign(document.createElement('p'), {
    className: 'load-failure',
    role: 'alert',
    textContent: 'The figure could not be loaded. Check your connection and try again.',
  });
  // Some browsers download a script that has failed only after a reload.
  const reload = Object.assign(document.createElement('button'), {
    className: 'action',
    textContent: 'Reload the page',
    onclick: () => location.reload(),
  });
  notice.append(reload);
  document.body.append(notice);
  addEventListener('click', ({ target }) => target === reload || notice.remove(), {
    capture: true,
    once: true,
  });
}
