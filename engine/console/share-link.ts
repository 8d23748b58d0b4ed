// A history as the end of an address: what a share link says, and nothing else.
//
//     <page>#f=<figure>.<base64url of JSON>       JSON: [1, version, seed, actions, cursor]

import { utf8 } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';

/** Of the JSON above; another one is refused. */
export const LINK_FORMAT = 1;
/** Longest text after `#f=`; some chat programs cut longer addresses. */
export const LINK_CHARACTERS_MAX = 16_384;
export const LINK_ACTIONS_MAX = 500;
/** More events than a reader can look at. */
export const LINK_EVENTS_MAX = 20_000;

/** Whether a figure can show this as a key or a value. */
export function isLinkWord(text: string): boolean {
  return /^\P{C}{0,32}$/u.test(text);
}

/** What a link holds; `actions` are plain JSON. */
export interface LinkedHistory {
  /** Of the figure. */
  readonly version: number;
  readonly seed: number;
  readonly actions: readonly unknown[];
  /** Events in. */
  readonly cursor: number;
}

/**
 * The fragment of an address, from its `#`.
 * @throws FERRIS_TOO_LARGE when the history doesn't fit in a link
 */
export function shareLink(figure: string, history: LinkedHistory): string {
  const { version, seed, actions, cursor } = history;
  if (cursor > LINK_EVENTS_MAX) throw tooLarge(`${cursor} events`);
  const json = JSON.stringify([LINK_FORMAT, version, seed, actions, cursor]);
  const fragment = `${figure}.${toBase64Url(utf8(json))}`;
  if (fragment.length <= LINK_CHARACTERS_MAX && actions.length <= LINK_ACTIONS_MAX)
    return `#f=${fragment}`;
  throw tooLarge(`${actions.length} actions`);
}

function tooLarge(size: string): FerrisError {
  const message = `this history of ${size} is too long for a link; share a shorter one`;
  return new FerrisError('FERRIS_TOO_LARGE', message);
}

function toBase64Url(bytes: Uint8Array): string {
  let binary = '';
  for (const byte of bytes) binary += String.fromCharCode(byte);
  return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}
