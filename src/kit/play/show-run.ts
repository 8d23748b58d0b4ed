// Opens a run in a figure on the current page by setting the URL fragment to its share link.

import { EVENTS_MAX, type History } from './history.ts';
import { encodeLink } from './link.ts';
import type { AnyAction } from './scenario.ts';

/**
 * Shows the run at `cursor`, or at its end by default. The fragment is cleared first, so that
 * opening the same link twice still triggers `hashchange`.
 */
export function showRun<A extends AnyAction>(
  figure: string,
  history: History<A>,
  cursor = EVENTS_MAX,
): void {
  window.history.replaceState(window.history.state, '', location.pathname + location.search);
  location.hash = encodeLink(figure, { history, cursor });
}
