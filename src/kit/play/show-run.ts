// Builds the link that opens a run in a figure on the current page.

import { EVENTS_MAX, type History } from './history.ts';
import { encodeLink } from './link.ts';
import type { AnyAction } from './scenario.ts';

/** Returns the URL fragment that shows the run at `cursor`, or at its end by default. */
export function linkToRun<A extends AnyAction>(
  figure: string,
  history: History<A>,
  cursor = EVENTS_MAX,
): string {
  return encodeLink(figure, { history, cursor });
}
