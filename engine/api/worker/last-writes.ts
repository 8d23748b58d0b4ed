// Gives a worker the time to log the writes that its page makes while it leaves.
//
// The browser ends a worker together with its page, and discards the messages that it has not read.
// A page that is leaving runs no further tasks and cannot await a response, so it blocks briefly.

/** A worker normally logs a write within a millisecond. The sync may finish after the page. */
const NAVIGATING_MS = 50;
/** A tab that closes is already hidden, so the user does not wait. Its worker is ended sooner. */
const CLOSING_MS = 200;

/**
 * Blocks in `pagehide` if a write is pending. Returns a function to call after each message to the
 * worker, which does the same from then on.
 */
export function protectLastWrites(isWriting: () => boolean, signal: AbortSignal): () => void {
  let blockMs = 0;
  const block = (): void => {
    if (blockMs === 0 || !isWriting()) return;
    for (const endMs = performance.now() + blockMs; performance.now() < endMs; );
  };
  const follow = ({ type }: Event): void => {
    if (type === 'pageshow') blockMs = 0;
    else blockMs = document.visibilityState === 'hidden' ? CLOSING_MS : NAVIGATING_MS;
    block();
  };
  for (const type of ['pagehide', 'pageshow'])
    globalThis.addEventListener?.(type, follow, { signal, capture: true });
  return block;
}
