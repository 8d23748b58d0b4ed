// Delays a page that is leaving, so that a worker or the browser can finish the page's last writes.
// Such a page runs no further tasks, so it can only block for a fixed time.

/** A write normally reaches the storage within a few milliseconds. Its sync may finish later. */
const NAVIGATING_MS = 50;
/** A tab that closes is already hidden, so the user does not wait. Its process is ended sooner. */
const CLOSING_MS = 200;

/** Blocks the calling thread. */
export function holdPage(visibility: DocumentVisibilityState): void {
  const blockMs = visibility === 'hidden' ? CLOSING_MS : NAVIGATING_MS;
  for (const endMs = performance.now() + blockMs; performance.now() < endMs;);
}

/** Blocks a leaving page once, after its own listeners, if `isWriting` then returns true. */
export function holdPageAfterListeners(isWriting: () => boolean, signal: AbortSignal): void {
  /** The visibility at `pagehide`, while the page is leaving. */
  let leftWhile: DocumentVisibilityState | undefined;
  const hold = (): void => {
    if (leftWhile !== undefined && document.hidden && isWriting()) holdPage(leftWhile);
  };
  const listenLast = (type: string): void => {
    removeEventListener(type, hold);
    addEventListener(type, hold, { signal });
  };
  const hide = (): void => {
    leftWhile = document.visibilityState;
    listenLast('visibilitychange');
  };
  const show = (): void => {
    leftWhile = undefined;
  };
  // The two events can come in either order, so each puts `hold` after the listeners of the other.
  addEventListener('pagehide', hide, { signal, capture: true });
  addEventListener('visibilitychange', () => listenLast('pagehide'), { signal, capture: true });
  addEventListener('pageshow', show, { signal, capture: true });
  listenLast('pagehide');
}
