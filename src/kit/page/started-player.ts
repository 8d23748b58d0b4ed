// Starts a figure from elsewhere on the page.

import { LOAD_FAILED } from './load-failure.ts';

/** Long enough to load a figure over a slow connection. */
const LOAD_MS_MAX = 30_000;
const POLL_MS = 50;

/**
 * Hydrates a figure if necessary, and returns its player (see `Playback.mount`).
 * @throws if the figure does not load
 */
export async function startedPlayer<P>(
  figure: HTMLElement & { readonly ferrisFigure?: P },
): Promise<P> {
  let endMs = performance.now() + LOAD_MS_MAX;
  figure
    .closest('astro-island[ssr]')
    ?.addEventListener(LOAD_FAILED, () => (endMs = 0), { once: true });
  // `client:use` hydrates a figure when the reader points at it.
  figure.dispatchEvent(new PointerEvent('pointerover', { bubbles: true }));
  while (figure.ferrisFigure === undefined || figure.dataset['state'] === 'loading') {
    if (performance.now() > endMs) throw new Error('The figure did not load. Reload the page.');
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
  return figure.ferrisFigure;
}
