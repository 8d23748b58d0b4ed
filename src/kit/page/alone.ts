// Shows one figure without its page, for an embed (`?embed`) or a symptom (`?symptom=ID`, with the
// banner of src/site/SymptomBanner.astro). The URL's fragment names the figure, or else it is the first.
// It stays where it is in the document, so it hydrates and behaves as it does in its chapter.

import { figureAfter, figureOfLink, replacementNotice } from '../play/link-figure.ts';
import { controlFromAnywhere, WIDTH_PX } from '../ui/presenting.ts';

export function showAlone(): void {
  const page = document.documentElement;
  const figure = linkedFigure();
  if (figure === null) {
    page.removeAttribute('data-alone');
    return;
  }
  const query = new URLSearchParams(location.search);
  const theme = query.get('theme');
  if (theme === 'light' || theme === 'dark') page.dataset.theme = theme;

  figure.dataset.shown = '';
  for (let outer = figure.parentElement; outer !== document.body; outer = outer.parentElement) {
    if (outer === null) return;
    outer.dataset.around = '';
    if (outer instanceof HTMLDetailsElement) outer.open = true;
  }
  replacementNotice()?.setAttribute('data-shown', '');
  const banner = [...document.querySelectorAll('template')].find(
    ({ dataset }) => dataset.symptom === query.get('symptom'),
  );
  if (banner) document.body.prepend(banner.content.cloneNode(true));
  else document.body.append(sourceLink());
  const chapterLink = document.querySelector<HTMLAnchorElement>('.symptom-links a');
  if (chapterLink) chapterLink.hash = query.get('section') ?? '';
  // A point of a sweep links to a run in another figure, which is hidden.
  addEventListener('hashchange', () => linkedFigure() !== figure && location.reload());
  page.dataset.alone = 'ready';
  figure.dispatchEvent(new Event('pointerover', { bubbles: true })); // starts a `client:use` island
  if (banner) return;
  fillWindow(figure);
  addEventListener('keydown', (event) =>
    controlFromAnywhere(figure.querySelector('.figure') ?? figure, event),
  );
}

/** Below this, the labels of a drawing are too small to read, so the frame scrolls instead. */
const SCALE_MIN = 0.75;
const SCALE_STEP = 0.98;

/** Scales an embed to its frame, whose size its author chose, or to its window. */
function fillWindow(figure: HTMLElement): void {
  const { body } = document;
  const rescale = () => {
    if (document.querySelector('[data-full-screen]')) return;
    const leastScale = window === parent ? 1 : SCALE_MIN;
    for (
      let scale = Math.max(innerWidth / WIDTH_PX, 1);
      ;
      scale = Math.max(scale * SCALE_STEP, leastScale)
    ) {
      body.style.setProperty('--scale', String(scale));
      const sparePx = innerHeight - body.offsetHeight * scale;
      body.style.setProperty('--spare', `${Math.max(sparePx, 0)}px`);
      if (sparePx >= -1 || scale === leastScale) break;
    }
  };
  rescale();
  addEventListener('resize', rescale);
  // Fonts and the linked run can both change the height.
  void document.fonts.ready.then(rescale);
  new MutationObserver(rescale).observe(figure, {
    attributeFilter: ['data-state', 'data-full-screen'],
    subtree: true,
  });
}

/** A lab creates the figure for a link on demand, and lists the IDs that it accepts in `data-opens`. */
function linkedFigure(): HTMLElement | null {
  const named = document.getElementById(location.hash.slice(1))?.closest<HTMLElement>('.figure');
  if (named) return named;
  const id = figureOfLink(location.hash);
  const linked =
    figureAfter(replacementNotice()) ??
    (id && document.querySelector<HTMLElement>(`[data-figure="${id}"], [data-opens~="${id}"]`));
  if (!linked) return document.querySelector('main :is([data-challenge], .figure)');
  return linked.closest<HTMLElement>('[data-exercise], [data-challenge]') ?? linked;
}

function sourceLink(): HTMLElement {
  const link = Object.assign(document.createElement('a'), {
    className: 'alone-source',
    href: location.pathname + location.hash,
    target: '_blank',
    textContent: `From “${document.querySelector('h1')?.textContent?.trim()}” in the FerrisDB book`,
  });
  link.dataset.shown = '';
  return link;
}
