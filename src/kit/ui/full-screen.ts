// Enlarges a figure to fill the screen. The figure stays where it is in the document and is only
// promoted to the browser's top layer, so it keeps its run, its inputs and any imported file.

import { coverPage } from './cover-page.ts';
import { controlFromAnywhere, WIDTH_PX } from './presenting.ts';

export async function showFullScreen(figure: HTMLElement): Promise<void> {
  const opener = document.activeElement as HTMLElement | null;
  const { scrollX, scrollY } = window;
  // Without this API, as on an iPhone, the figure still fills the window.
  if (!document.fullscreenElement)
    await document.documentElement.requestFullscreen?.().catch(() => {});

  const exitButton = Object.assign(document.createElement('button'), {
    type: 'button',
    className: 'action figure-exit',
    textContent: 'Exit full screen',
  });
  const uncover = coverPage(figure);
  const listening = new AbortController();
  const panels = new MutationObserver(() => fitToWindow(figure));
  // A page may replace its figure, as the tour does at each stop.
  const island = figure.closest('astro-island');
  const removals = new MutationObserver(() => {
    if (figure.isConnected) return;
    const successor = island?.querySelector<HTMLElement>('.figure');
    if (!successor) return exit();
    release();
    void showFullScreen(successor);
  });
  const release = () => {
    panels.disconnect();
    removals.disconnect();
    listening.abort();
    exitButton.remove();
    uncover();
    delete figure.dataset.fullScreen;
  };
  const exit = () => {
    release();
    if (document.fullscreenElement) void document.exitFullscreen();
    (opener?.isConnected ? opener : figure).focus({ preventScroll: true });
    scrollTo(scrollX, scrollY);
  };

  (figure.querySelector('.figure-controls') ?? figure).append(exitButton);
  figure.dataset.fullScreen = '';
  fitToWindow(figure);
  figure.focus({ preventScroll: true });

  panels.observe(figure, { attributeFilter: ['data-tools'] });
  removals.observe(island ?? document.body, { childList: true, subtree: true });
  const { signal } = listening;
  exitButton.addEventListener('click', exit);
  addEventListener('resize', () => fitToWindow(figure), { signal });
  addEventListener('keydown', ({ key }) => key === 'Escape' && exit(), { signal });
  addEventListener('keydown', (event) => controlFromAnywhere(figure, event), { signal });
  addEventListener('fullscreenchange', () => document.fullscreenElement || exit(), { signal });
}

/** Uses a transform, because WebKit's `zoom` does not scale lengths in rem. */
function fitToWindow(figure: HTMLElement): void {
  figure.style.removeProperty('--screen-scale');
  const toolsPx = Number.parseFloat(getComputedStyle(figure).paddingRight);
  const scale = Math.min(
    innerWidth / (WIDTH_PX + toolsPx),
    innerHeight / (figure.scrollHeight + 8),
  );
  figure.style.setProperty('--screen-scale', String(Math.max(1, scale)));
}
