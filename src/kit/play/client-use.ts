// The `client:use` directive, which hydrates an Astro island when the reader first uses it. It
// suits islands that many readers skip (predictions, exercises) and whose static HTML is correct.
//
// 1. Hovering, touching, dragging over the island or focusing anything in it counts as use.
// 2. page.ts queues a click that arrives while the scripts are loading, and replays it afterward.
// 3. After any interaction with the page, the island's scripts are prefetched as it nears the
//    viewport, and it hydrates once it is visible and the browser is idle. Otherwise the first
//    click would wait half a second on a phone.
// 4. If this browser has stored progress, the static HTML may be out of date, so the island
//    hydrates as soon as it is visible. It hydrates immediately if a share link targets a figure
//    that it contains or names in `data-opens`.

import type { ClientDirective } from 'astro';
import { PROGRESS_KEY } from '../exercise/progress-key.ts';
import { whenIdle } from './idle.ts';
import { figureOfLink } from './link-figure.ts';

const SIGNS = ['pointerover', 'pointerdown', 'focusin', 'dragenter'] as const;

const SIGNS_OF_READING = ['pointermove', 'pointerdown', 'keydown'] as const;
const reading = new Promise<void>((resolve) => {
  for (const sign of SIGNS_OF_READING)
    addEventListener(sign, () => resolve(), { once: true, passive: true });
});

/** Preloads all modules at once. Discovering them through their imports takes six round trips. */
function nameModules(): void {
  const list = document.getElementById('modules-on-use');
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

  const fetchScripts = () => {
    nameModules();
    loading ??= load().catch((error: unknown) => {
      loading = undefined; // network failure: the next click retries
      throw error;
    });
    return loading;
  };

  const start = async (sign?: Event) => {
    if (started) return;
    started = true;
    try {
      const hydrate = await fetchScripts();
      if (sign) await nextFrame(); // lets page.ts paint the pressed state
      await hydrate();
    } catch (error) {
      started = false;
      throw error;
    }
    for (const sign of SIGNS) island.removeEventListener(sign, start);
  };

  const startAhead = () =>
    fetchScripts().then(
      () => whenVisible(island, () => void whenIdle().then(() => start())),
      () => {}, // a failed prefetch is not an error
    );

  for (const sign of SIGNS) island.addEventListener(sign, start, { passive: true });
  if (keepsProgress()) whenVisible(island, () => void start());
  else if (!savesData()) void reading.then(() => whenVisible(island, startAhead, NEAR));
  const startIfLinked = () => isLinked(island) && start();
  addEventListener('hashchange', startIfLinked);
  startIfLinked();
};

/** Prefetch margin: half a viewport. */
const NEAR = '50%';

/** Resolves after the next frame has been painted. */
const nextFrame = () =>
  new Promise<void>((resolve) => requestAnimationFrame(() => setTimeout(resolve)));

/** Reports whether the reader has enabled the browser's data saver. */
function savesData(): boolean {
  const { connection } = navigator as { connection?: { readonly saveData?: boolean } };
  return connection?.saveData === true;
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
