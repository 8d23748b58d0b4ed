// Builds a link to a figure on another page, with the reader's key substituted into its history.

import type { History } from '../../../kit/play/history.ts';
import { encodeLink } from '../../../kit/play/link.ts';
import type { AnyAction } from '../../../kit/play/scenario.ts';

/** The placeholder for the reader's key in a prebuilt history. */
export const ANY_KEY = '{key}';

export interface PieceLink {
  /** The page's path, relative to the site root. */
  readonly page: string;
  readonly figure: string;
  readonly history: History<AnyAction>;
  readonly cursor: number;
}

/** Returns the link, relative to the site root. */
export function keyedLink({ page, figure, history, cursor }: PieceLink, key: string): string {
  const actions = JSON.parse(JSON.stringify(history.actions).replaceAll(ANY_KEY, key));
  return page + encodeLink(figure, { history: { ...history, actions }, cursor });
}
