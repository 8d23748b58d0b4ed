// The `client:use` directive, which hydrates an Astro island in time for the reader's first use of
// it. The island's static HTML must be correct, because the reader sees it until then.
//
// 1. A page's first island, its opening figure, loads after the first paint and hydrates at once. A
//    slow phone needs several seconds for this, which the reader spends on the introduction.
// 2. Many readers skip the other islands, so these wait for any interaction with the page. Each
//    then prefetches its scripts as it nears the viewport, and hydrates once it is visible and the
//    browser is idle.
// 3. With the browser's data saver on, rules 1 and 2 do not apply.
// 4. Any island hydrates when the reader hovers over it, touches it, drags over it or focuses
//    anything in it. early-input.ts queues input that arrives too early, and replays it afterward.
// 5. If this browser has stored progress, the static HTML may be out of date, so the island
//    hydrates as soon as it is visible. It hydrates immediately if a share link targets a figure
//    that it contains or names in `data-opens`.

import type { ClientDirective } from 'astro';
import { savesData } from '../play/data-saver.ts';
import { nextFrame, whenIdle } from '../play/idle.ts';
import { figureOfLink } from '../play/link-figure.ts';
import { queueEarlyInput } from './early-input.ts';
import { keepingSelection } from './keep-selection.ts';
import { LOAD_FAILED } from './load-failure.ts';
import { PROGRESS_KEY } from './progress-key.ts';
import { watchTranslation } from './undo-translation.ts';

// This script is inline, ahead of the first island. A module would run only after the whole page has
// arrived, and a reader on a slow connection can press a button before that.
queueEarlyInput();

const SIGNS = ['pointerover', 'pointerdown', 'focusin', 'dragenter'] as const;

const SIGNS_OF_READING = ['pointermove', 'pointerdown', 'keydown'] as const;
const reading = new Promise<void>((resolve) => {
  for (const sign of SIGNS_OF_READING)
    addEventListener(sign, () => resolve(), { once: true, passive: true });
});

/** Preloads all modules at once. Discovering them through their imports takes six round trips. */
function nameModules(): void {
  const list = document.getElementById('opening-modules');
  const addresses: string[] = JSON.parse(list?.textContent ?? '[]');
  list?.remove();
  for (const href of addresses)
    document.head.append(
      Object.assign(document.createElement('link'), { rel: 'modulepreload', href }),
    );
}

const use: ClientDirective = (load, _options, island) => {
  let started = false;
  let loading: ReturnType<typeof load> | undefined;
  const undoTranslation = watchTranslation(island);

  // Astro reports a failed download with this event, and resolves `load` as usual.
  island.addEventListener(LOAD_FAILED, () => {
    loading = undefined;
    started = false; // the next press retries
  });

  const fetchScripts = () => {
    nameModules();
    loading ??= load();
    return loading;
  };

  const start = async (sign?: Event) => {
    if (started) return;
    started = true;
    island.dataset.started = ''; // the offline cache waits for it (src/site/offline/Reading.astro)
    const attempt = fetchScripts();
    const hydrate = await attempt;
    if (sign) await nextFrame(); // lets early-input.ts paint the pressed state
    if (attempt !== loading) return;
    undoTranslation();
    await keepingSelection(island, hydrate);
    for (const sign of SIGNS) island.removeEventListener(sign, start);
  };

  const startAhead = () =>
    fetchScripts().then(() => whenVisible(island, () => void whenIdle().then(() => start())));

  for (const sign of SIGNS) island.addEventListener(sign, start, { passive: true });
  whenVisible(island, () => void (keepsProgress() && start()));
  if (!savesData()) {
    // An observer first reports after a frame has been rendered, so the first paint is not delayed.
    if (isOpening(island)) whenVisible(island, () => void start(), OPENING_NEAR);
    else void reading.then(() => whenVisible(island, startAhead, NEAR));
  }
  const startIfLinked = () => isLinked(island) && start();
  addEventListener('hashchange', startIfLinked);
  startIfLinked();
};

/** Prefetch margin: half a viewport. */
const NEAR = '50%';
/** On a small screen, the introduction can push the opening figure this far below the viewport. */
const OPENING_NEAR = '100%';

/** An embed may show any figure of the page, so alone.ts starts that one. */
function isOpening(island: HTMLElement): boolean {
  const isAlone = document.documentElement.hasAttribute('data-alone');
  return !isAlone && island === document.querySelector('astro-island');
}

function keepsProgress(): boolean {
  try {
    return localStorage.getItem(PROGRESS_KEY) !== null;
  } catch {
    return false;
  }
}

function isLinked(island: HTMLElement): boolean {
  const figure = figureOfLink(location.hash);
  if (figure === undefined) return false;
  return island.querySelector(`[data-figure="${figure}"], [data-opens~="${figure}"]`) !== null;
}

/** Observes the island's children, because the island itself has no layout box. */
function whenVisible(island: HTMLElement, start: () => void, rootMargin = '0px'): void {
  const watch = new IntersectionObserver(
    (entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
      watch.disconnect();
      start();
    },
    { rootMargin },
  );
  for (const child of island.children) watch.observe(child);
}

export default use;
