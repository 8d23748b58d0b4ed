// Finds the figures on the page for the browser console (engine/console/figure/). page.ts loads this
// module on the console's first request.

import type { FigureControl, FigureHandle, PageFigure } from '../engine.ts';
import type { LivePlayer } from '../play/live-player.svelte.ts';
import type { AnyPlayer } from '../play/player.svelte.ts';
import { type FigureView, handleOf, liveHandleOf, pause } from './handles.ts';

/** A figure's root element. Its player is set on hydration (see `Playback.mount`). */
type FigureElement = HTMLElement & { readonly ferrisFigure?: AnyPlayer | LivePlayer };

const FIGURES = '.figure:has([data-control="play"])';
const CONTROLS = 'button.action, input[type="radio"]';
/** The kit's own controls, which are not actions. */
const FRAME = '[data-control], .figure-tools, .figure-code-panel, .figure-note, .figure-controls';
/** Long enough to load a figure over a slow connection. */
const LOAD_MS_MAX = 30_000;

export function pageFigures(): PageFigure[] {
  const roots = [...document.querySelectorAll<FigureElement>(FIGURES)];
  const [nearest] = roots.toSorted((a, b) => distancePx(a) - distancePx(b));
  return roots.map((root) => ({
    id: root.dataset['figure'] ?? 'live',
    question: textOf(root.querySelector('.figure-question')) || (root.ariaLabel ?? ''),
    isInView: root === nearest,
    connect: () => connect(root),
  }));
}

/** Returns the distance from the middle of the window. A hidden figure is the farthest. */
function distancePx(root: HTMLElement): number {
  if (root.closest('details:not([open])') || root.offsetHeight === 0) return Number.MAX_VALUE;
  const { top, bottom } = root.getBoundingClientRect();
  return Math.max(top - innerHeight / 2, innerHeight / 2 - bottom, 0);
}

async function connect(root: FigureElement): Promise<FigureHandle> {
  const endMs = performance.now() + LOAD_MS_MAX;
  // `client:use` hydrates a figure when the reader points at it.
  root.dispatchEvent(new PointerEvent('pointerover', { bubbles: true }));
  while (root.ferrisFigure === undefined || root.dataset['state'] === 'loading') {
    if (performance.now() > endMs) throw new Error('The figure did not load. Reload the page.');
    await pause();
  }
  const player = root.ferrisFigure;
  const view = viewOf(root);
  return 'source' in player ? liveHandleOf(player, view) : handleOf(player, view);
}

function viewOf(root: HTMLElement): FigureView {
  const isOnScreen = (): boolean => distancePx(root) < innerHeight / 2;
  const reveal = (): void => {
    for (let at: Element | null = root; at; at = at.parentElement)
      if (at instanceof HTMLDetailsElement) at.open = true;
    if (distancePx(root) > 0) root.scrollIntoView({ behavior: 'instant' });
  };
  return {
    reveal,
    get isVisible() {
      return root.isConnected && !document.hidden && isOnScreen();
    },
    get caption() {
      return textOf(root.querySelector('.figure-caption'));
    },
    controls: () =>
      [...root.querySelectorAll<HTMLButtonElement | HTMLInputElement>(CONTROLS)]
        .filter((element) => !element.closest(FRAME))
        .map((element) => controlOf(element, reveal)),
    link(fragmentOf) {
      if (!root.querySelector('[data-control="share"]')) return undefined;
      return location.origin + location.pathname + fragmentOf(root.dataset['figure'] ?? '');
    },
  };
}

function controlOf(
  element: HTMLButtonElement | HTMLInputElement,
  reveal: () => void,
): FigureControl {
  const isDisabled = element.disabled || element.ariaDisabled === 'true';
  const group = element.closest('[role="radiogroup"]')?.firstElementChild;
  const label = element.ariaLabel ?? textOf(element.closest('label') ?? element);
  return {
    label: group ? `${textOf(group).replace(/:$/, '')}: ${label}` : label,
    unavailable: isDisabled ? element.title || 'Its button is disabled.' : undefined,
    press() {
      reveal();
      element.click();
    },
  };
}

function textOf(element: Element | null): string {
  return element?.textContent.replace(/\s+/g, ' ').trim() ?? '';
}
