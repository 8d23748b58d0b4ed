// Extracts the figure ID from a share link. This is separate from link.ts because every figure
// needs it on page load, but few need to decode or encode a link.

/** Returns the figure ID in a URL fragment, or undefined if the fragment is not a share link. */
export function figureOfLink(fragment: string): string | undefined {
  return /^#f=([a-z0-9-]{1,64})\./.exec(fragment)?.[1];
}

/** Scrolls to a figure, unless it is shown alone: in a frame, that would scroll the host page. */
export function reveal(figure: Element): void {
  if (document.documentElement.hasAttribute('data-alone')) return;
  // A figure beside the text has no position of its own (src/kit/cue/margin.ts).
  (figure.closest('.figure-slot') ?? figure).scrollIntoView();
  figure.dispatchEvent(new Event('figure-reveal', { bubbles: true }));
}

/** Calls `handle` when the fragment changes, unless a script has replaced it since. */
export function onNewAddress(handle: (event: HashChangeEvent) => void): () => void {
  const listener = (event: HashChangeEvent) => event.newURL === location.href && handle(event);
  addEventListener('hashchange', listener);
  return () => removeEventListener('hashchange', listener);
}

/** Removes the fragment from the URL, without scrolling. */
export function clearLink(): void {
  history.replaceState(history.state, '', location.pathname + location.search);
}

/** Follows a share link on this page. The fragment is cleared first, so it also works twice. */
export function followLink(fragment: string): void {
  clearLink();
  location.hash = fragment;
}

/** Returns the notice that precedes the replacement of the removed figure that the URL names. */
export function replacementNotice(): HTMLElement | undefined {
  const name = figureOfLink(location.hash) ?? location.hash.slice(1);
  return [...document.querySelectorAll<HTMLElement>('[data-replaces]')].find(({ dataset }) =>
    dataset.replaces?.split(' ').includes(name),
  );
}

/** Returns the figure that such a notice introduces. */
export function figureAfter(notice: HTMLElement | undefined): HTMLElement | undefined {
  return [...document.querySelectorAll<HTMLElement>('.figure:not(.still *)')].find(
    (figure) => notice?.compareDocumentPosition(figure) === Node.DOCUMENT_POSITION_FOLLOWING,
  );
}
