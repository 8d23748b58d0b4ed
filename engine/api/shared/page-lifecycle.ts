// Reports when a page is frozen or enters the back/forward cache, and when it continues.

/** Follows the page until `signal` is aborted. It does nothing in a worker, which gets no events. */
export function followPageLifecycle(
  suspend: () => void,
  resume: () => void,
  signal: AbortSignal,
): void {
  if (typeof document === 'undefined') return;
  let isCached = false;
  const suspendIfCached = (): void => {
    if (isCached) suspend();
  };
  const hide = ({ persisted }: PageTransitionEvent): void => {
    isCached = persisted;
    if (document.visibilityState === 'hidden') suspendIfCached();
    // Applications save their state in `pagehide` or in the `visibilitychange` that follows it. A
    // listener that is added now runs after theirs.
    addEventListener('visibilitychange', suspendIfCached, { signal, once: true });
    setTimeout(suspendIfCached); // in case that event does not follow
  };
  const show = (): void => {
    isCached = false;
    resume();
  };
  addEventListener('pagehide', hide, { signal });
  addEventListener('pageshow', show, { signal });
  document.addEventListener('freeze', suspend, { signal });
  document.addEventListener('resume', show, { signal });
}
