// Encodes the history of a simulation as the URL fragment of a share link.
//
//     <page>#f=<figure>.<base64url of JSON>       JSON: [1, version, seed, actions, cursor]

import { utf8 } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';

/** The version of the JSON format above. Links with any other version are rejected. */
export const LINK_FORMAT = 1;
/** The maximum length after `#f=`. Some chat programs truncate longer URLs. */
export const LINK_CHARACTERS_MAX = 16_384;
export const LINK_ACTIONS_MAX = 500;
/** The maximum number of events, which is more than a reader can step through. */
export const LINK_EVENTS_MAX = 20_000;
/** The limit for the distributed database, whose figure replays the whole run when it opens. */
export const LINK_TICKS_MAX = 300_000_000;

/** Reports whether a figure can display `text` as a key or value. */
export function isLinkWord(text: string): boolean {
  return /^\P{C}{0,32}$/u.test(text);
}

/** The contents of a link. `actions` must be plain JSON. */
export interface LinkedHistory {
  /** The version of the figure. */
  readonly version: number;
  readonly seed: number;
  readonly actions: readonly unknown[];
  /** The playback position, as a number of events. */
  readonly cursor: number;
}

/**
 * Returns the URL fragment, including the `#`.
 * @throws FERRIS_TOO_LARGE if the history does not fit in a link
 */
export function shareLink(figure: string, history: LinkedHistory): string {
  const { version, seed, actions, cursor } = history;
  if (cursor > LINK_EVENTS_MAX) throw tooLarge(`${cursor} events`);
  const json = JSON.stringify([LINK_FORMAT, version, seed, actions, cursor]);
  const fragment = `${figure}.${utf8(json).toBase64({ alphabet: 'base64url', omitPadding: true })}`;
  if (fragment.length <= LINK_CHARACTERS_MAX && actions.length <= LINK_ACTIONS_MAX)
    return `#f=${fragment}`;
  throw tooLarge(`${actions.length} actions`);
}

function tooLarge(size: string): FerrisError {
  const message = `this history of ${size} is too long for a link; share a shorter one`;
  return new FerrisError('FERRIS_TOO_LARGE', message);
}
