// Finds the figures on the page for the browser console (engine/console/figure/). page.ts loads this
// module on the console's first request.

import { FerrisError, type FigureHandle, type PageFigure } from '../../kit/engine.ts';
import { startedPlayer } from '../../kit/page/started-player.ts';
import { figureAfter, reveal as scrollTo } from '../../kit/play/link-figure.ts';
import type { LivePlayer } from '../../kit/play/live-player.svelte.ts';
import type { AnyPlayer } from '../../kit/play/player.svelte.ts';
import type { FigureElement } from '../../kit/ui/figure-view.ts';
import {
  detachedHandleOf,
  type FigureView,
  handleOf,
  liveHandleOf,
  type ShownControl,
} from './handles.ts';

const FIGURES = '.figure:has([data-control="play"])';
const CONTROLS = 'button.action, input[type="radio"]';
/** The kit's own controls, and the buttons for which the console has a call with arguments. */
const FRAME =
  '[data-control], [data-unlisted], .figure-tools, .figure-code-panel, .figure-note, .figure-controls';
const REPLACED = 'the page has replaced this figure; type f = await ferrisdb.figure() again';

export function pageFigures(connectTo = connect): PageFigure[] {
  const roots = [...document.querySelectorAll<HTMLElement>(FIGURES)];
  const [nearest] = roots.toSorted((a, b) => distancePx(a) - distancePx(b));
  const notices = [...document.querySelectorAll<HTMLElement>('[data-replaces]')];
  return roots.map((root) => ({
    id: root.dataset['figure'] ?? 'live',
    formerIds: notices
      .filter((notice) => figureAfter(notice) === root)
      .flatMap(({ dataset }) => dataset['replaces']?.split(' ')),
    question: textOf(root.querySelector('.figure-question')) || (root.ariaLabel ?? ''),
    isInView: root === nearest,
    connect: () => connectTo(root),
  }));
}

/** Like `pageFigures`, but each connection has its own run, which leaves the reader's unchanged. */
export function figureCopies(): PageFigure[] {
  return pageFigures(async (root) => {
    const { constructor: Player, scenario } = await startedPlayer<AnyPlayer>(root);
    const copy: AnyPlayer = Reflect.construct(Player, [scenario]);
    return detachedHandleOf(copy, location.origin + location.pathname);
  });
}

/** Returns the distance from the middle of the window. A hidden figure is the farthest. */
function distancePx(root: HTMLElement): number {
  const isHidden = root.offsetHeight === 0 || getComputedStyle(root).opacity === '0';
  if (isHidden || root.closest('details:not([open])')) return Number.MAX_VALUE;
  const { top, bottom } = root.getBoundingClientRect();
  return Math.max(top - innerHeight / 2, innerHeight / 2 - bottom, 0);
}

async function connect(root: HTMLElement): Promise<FigureHandle> {
  const player = await startedPlayer<AnyPlayer | LivePlayer>(root);
  const view = viewOf(root);
  const handle = 'source' in player ? await liveHandleOf(player, view) : handleOf(player, view);
  return new Proxy(handle, {
    get(target, name: keyof FigureHandle) {
      // An action that has already started still resolves with its caption.
      if (root.isConnected || name === 'played' || name === 'caption') return target[name];
      throw new FerrisError('FERRIS_CLOSED', REPLACED);
    },
  });
}

function viewOf(root: HTMLElement): FigureView {
  const isOnScreen = (): boolean => distancePx(root) < innerHeight / 2;
  const reveal = (): void => {
    for (let at: Element | null = root; at; at = at.parentElement)
      if (at instanceof HTMLDetailsElement) at.open = true;
    if (distancePx(root) > 0) scrollTo(root);
  };
  return {
    reveal,
    step(direction) {
      reveal();
      root.dispatchEvent(new Event('figure-use', { bubbles: true }));
      (root as FigureElement).ferrisStory?.[direction]();
    },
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
): ShownControl {
  const isDisabled = element.disabled || element.ariaDisabled === 'true';
  return {
    // A browser may have translated the text on display.
    label:
      element.dataset['label'] ?? element.ariaLabel ?? textOf(element.closest('label') ?? element),
    verb: element.dataset['do'],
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
