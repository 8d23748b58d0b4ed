// A link into a figure of another page, with the reader's key in its history.

import type { History } from '../../../player/history.ts';
import { encodeLink } from '../../../player/link.ts';
import type { AnyAction } from '../../../player/scenario.ts';

/** Stands for the reader's key where a history is made ahead. */
export const ANY_KEY = '{key}';

export interface PieceLink {
  /** Its address below the site's. */
  readonly page: string;
  readonly figure: string;
  readonly history: History<AnyAction>;
  readonly cursor: number;
}

/** What comes after the site's own address. */
export function keyedLink({ page, figure, history, cursor }: PieceLink, key: string): string {
  const actions = JSON.parse(JSON.stringify(history.actions).replaceAll(ANY_KEY, key));
  return page + encodeLink(figure, { history: { ...history, actions }, cursor });
}
