// The HTML that embeds a figure in another site (see src/kit/page/alone.ts).

/** A phone, a narrow and a typical text column, and the widest layout. */
const COLUMN_WIDTHS_PX = [358, 560, 700, 960];
/** The embedded page adds a link to the chapter below the figure. */
const SOURCE_LINK_PX = 44;
/** The parts that an embedded figure opens without. */
const PANELS = '.figure-note, .figure-tools, .figure-sharing, .share-panel';

/** Returns an `<iframe>` that is tall enough for the figure in a column of any width. */
export function embedCode(figure: HTMLElement, shareUrl: string, title: string): string {
  const url = new URL(shareUrl);
  url.search = '?embed';
  const frame = document.createElement('iframe');
  const attributes = {
    src: url.href,
    title,
    width: '100%',
    height: String(tallestPx(figure) + SOURCE_LINK_PX),
    loading: 'lazy',
    allow: 'fullscreen',
    style: 'border: 0',
  };
  for (const [name, value] of Object.entries(attributes)) frame.setAttribute(name, value);
  return frame.outerHTML;
}

/** A figure's layout depends on its width and its wrapper's, so it is measured between two paints. */
function tallestPx(figure: HTMLElement): number {
  const boxes = [figure, figure.closest<HTMLElement>('.opening-figure') ?? figure];
  const styles = boxes.map(({ style }) => [style, style.cssText] as const);
  const panels = [...figure.querySelectorAll(PANELS)].filter(
    ({ parentElement }) => !parentElement?.closest(PANELS),
  );
  const heights = COLUMN_WIDTHS_PX.map((widthPx) => {
    for (const { style } of boxes) style.minWidth = style.maxWidth = `${widthPx}px`;
    return panels.reduce((px, panel) => px - panel.clientHeight, figure.offsetHeight);
  });
  for (const [style, cssText] of styles) style.cssText = cssText;
  return Math.max(...heights);
}
