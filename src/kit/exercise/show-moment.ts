// Seeks a figure to a cursor position from elsewhere on the page. A figure may not be hydrated yet,
// so it is scrolled into view and sent a pointer event, which covers both hydration triggers.

/** Long enough to load a figure over a slow connection. */
const WAIT_MS = 30_000;
const STEP_MS = 50;

/** A figure's root element. Its player is set on hydration (see `Playback.mount`). */
type FigureElement = Element & { readonly ferrisFigure?: { show(cursor: number): void } };

/**
 * Scrolls to the figure and, if `cursor` is given, seeks to that position in the initial run. Does
 * nothing if the figure does not exist.
 */
export async function showMoment(figure: string, cursor?: number): Promise<void> {
  const root = document.querySelector<FigureElement>(`[data-figure="${CSS.escape(figure)}"]`);
  root?.scrollIntoView({ block: 'center' });
  root?.dispatchEvent(new PointerEvent('pointerover', { bubbles: true }));
  for (let waitedMs = 0; root && waitedMs < WAIT_MS; waitedMs += STEP_MS) {
    if (root.ferrisFigure) {
      if (cursor !== undefined) root.ferrisFigure.show(cursor);
      return;
    }
    await new Promise((resolve) => setTimeout(resolve, STEP_MS));
  }
}
