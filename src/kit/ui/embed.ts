// The URL and the HTML that show a figure without its page (alone.ts).

/** @param theme `light` or `dark`. By default, the figure follows the viewer's preference. */
export function embedUrl(shareUrl: string, theme?: string): string {
  const url = new URL(shareUrl);
  url.search = theme === undefined ? '?embed' : `?embed&theme=${theme}`;
  return url.href;
}

export function embedCode(shareUrl: string, title: string, heightPx: number): string {
  const frame = document.createElement('iframe');
  const attributes = { src: embedUrl(shareUrl), title, width: '100%', height: `${heightPx}` };
  for (const [name, value] of Object.entries(attributes)) frame.setAttribute(name, value);
  frame.setAttribute('loading', 'lazy');
  frame.setAttribute('style', 'border: 0');
  return frame.outerHTML;
}
