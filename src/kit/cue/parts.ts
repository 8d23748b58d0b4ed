// Finds and outlines the parts of a drawing that a cue names. It needs only the drawing's markup, so
// it also works before the figure has loaded.

/** Returns the selector of `data-part` names. `table-*` names every table. */
export function selectorOf(names: readonly string[]): string {
  const selectors = names.map((name) =>
    name.endsWith('*') ? `[data-part^="${name.slice(0, -1)}"]` : `[data-part~="${name}"]`,
  );
  return selectors.join();
}

export function partsIn(figure: Element | null, part: string | undefined): Element[] {
  return figure && part ? [...figure.querySelectorAll(selectorOf(part.split(' ')))] : [];
}

let pointing: MutationObserver | undefined;

/** Outlines these parts and no others, including any that the figure draws later. */
export function point(figure: Element | null = null, part?: string): void {
  const outline = (): void => {
    for (const name of ['data-pointed', 'data-pointing'])
      for (const one of document.querySelectorAll(`[${name}]`)) one.removeAttribute(name);
    const parts = partsIn(figure, part);
    for (const one of parts) one.setAttribute('data-pointed', '');
    parts[0]?.closest('.figure-stage')?.setAttribute('data-pointing', '');
    scrollWithinFigure(parts[0]);
  };
  pointing?.disconnect();
  if (figure && part) {
    pointing = new MutationObserver(outline);
    pointing.observe(figure, { subtree: true, childList: true, attributeFilter: ['data-part'] });
  }
  outline();
}

/** Scrolls a drawing that is taller than its room, and never the page. */
export function scrollWithinFigure(part: Element | null | undefined): void {
  const view = part?.closest('.figure-view');
  if (!part || !view) return;
  const [inner, outer] = [part.getBoundingClientRect(), view.getBoundingClientRect()];
  const belowPx = Math.max(inner.bottom + 8 - outer.bottom, 0);
  view.scrollBy(0, Math.min(belowPx, inner.top - 8 - outer.top));
}
