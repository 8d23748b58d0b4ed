// Encodes and decodes share links, which contain a history and a cursor position:
//
//     <page>#f=<figure>.<base64url of JSON>       JSON: [1, version, seed, actions, cursor]
//
// A position inside a step adds up to three suffixes, in this order:
//
//     .<action>.<step>   if the cursor alone would select another step
//     .p<thousandths>    the progress of a continuous step
//     .t<ticks>          the virtual time since the last event
//
// Actions count from 1, because 0 is the creation of the world, and steps count from 0. The player
// writes the suffixes (player.svelte.ts), and ignores a step that is not at the cursor.
//
// Links are untrusted. Sizes are checked before parsing, and every action goes through the
// scenario's `parse`. An invalid link yields a `Refusal` with a message, never an exception.

import { LINK_ACTIONS_MAX, LINK_CHARACTERS_MAX, LINK_FORMAT, shareLink, text } from '../engine.ts';
import { EVENTS_MAX, type History } from './history.ts';
import type { AnyAction, AnyEvent, Cut, Scenario } from './scenario.ts';

export interface FinePosition {
  readonly step?: { readonly action: number; readonly index: number } | undefined;
  readonly progress?: number | undefined;
  readonly ticks?: number | undefined;
}

export interface Shared<A extends AnyAction> extends FinePosition {
  readonly history: History<A>;
  /** Number of events applied. May be past the end of the run. */
  readonly cursor: number;
}

const SUFFIXES = /(?:\.(\d{1,5})\.(\d{1,5}))?(?:\.p(\d{1,3}))?(?:\.t(\d{1,15}))?$/;
const SUFFIXES_LENGTH_MAX = 34;

export type RefusalKind = 'malformed' | 'too large' | 'other version' | 'unknown action';

/** The reason that a link was rejected. `message` is shown to the reader. */
export interface Refusal {
  readonly kind: RefusalKind;
  readonly message: string;
}

export type Opened<A extends AnyAction> =
  | { readonly ok: true; readonly shared: Shared<A> }
  | { readonly ok: false; readonly refusal: Refusal };

/**
 * Returns the URL fragment, including the `#`.
 * @throws FERRIS_TOO_LARGE when the history doesn't fit in a link
 */
export function encodeLink<A extends AnyAction>(figure: string, shared: Shared<A>): string {
  return shareLink(figure, { ...shared.history, cursor: shared.cursor });
}

/** Decodes a fragment that `figureOfLink` recognized. Never throws. */
export function decodeLink<W, A extends AnyAction, S, E extends AnyEvent>(
  fragment: string,
  scenario: Scenario<W, A, S, E>,
): Opened<A> {
  const [suffixes = '', actionNumber, stepIndex, thousandths, ticks] =
    SUFFIXES.exec(fragment.slice(-SUFFIXES_LENGTH_MAX)) ?? [];
  const end = fragment.length - suffixes.length;
  if (end > LINK_CHARACTERS_MAX + 3) return refuse('too large');
  const parsed = parseJson(fragment.slice(fragment.indexOf('.') + 1, end));
  if (!Array.isArray(parsed) || parsed.length !== 5) return refuse('malformed');
  const [format, version, seed, actions, cursor] = parsed as unknown[];
  if (!isCount(format) || !isCount(version)) return refuse('malformed');
  const isKnown = scenario.opensOlderLinks
    ? version <= scenario.version
    : version === scenario.version;
  if (format !== LINK_FORMAT || !isKnown) return refuse('other version');
  if (!isCount(seed) || !isCount(cursor) || !Array.isArray(actions)) return refuse('malformed');
  if (actions.length > LINK_ACTIONS_MAX || cursor > EVENTS_MAX) return refuse('too large');
  const trusted: A[] = [];
  for (const action of actions) {
    const known = isAction(action) ? parseSafely(scenario, action) : undefined;
    if (known === undefined) return refuse('unknown action');
    trusted.push(known);
  }
  const history = { version: scenario.version, scenario: scenario.id, seed, actions: trusted };
  const step = { action: Number(actionNumber) - 1, index: Number(stepIndex) };
  const position = {
    ...(step.action < trusted.length && { step }),
    ...(thousandths && { progress: Number(thousandths) / 1000 }),
    ...(ticks && { ticks: Number(ticks) }),
  };
  return { ok: true, shared: { history, cursor, ...position } };
}

const MESSAGES: Record<RefusalKind, string> = {
  malformed: 'This link is damaged, possibly because its end was cut off. Ask for a new one.',
  'too large': 'This link contains a run that is too large to show.',
  'other version':
    'This link was created by another version of this figure, so it can’t be replayed.',
  'unknown action': 'This link contains an action that this figure doesn’t support.',
};

function refuse(kind: RefusalKind): Opened<never> {
  return { ok: false, refusal: { kind, message: MESSAGES[kind] } };
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

/** Validates the fields that the player itself uses: the action's name and a cut's position. */
function isAction(value: unknown): value is AnyAction {
  if (typeof value !== 'object' || value === null) return false;
  if (typeof (value as AnyAction).do !== 'string') return false;
  const { do: name, after } = value as Cut;
  return (
    name !== 'cut' || after === undefined || (isCount(after) && after >= 1 && after <= EVENTS_MAX)
  );
}

function parseSafely<W, A extends AnyAction, S, E extends AnyEvent>(
  scenario: Scenario<W, A, S, E>,
  action: unknown,
): A | undefined {
  try {
    return scenario.parse(action);
  } catch {
    return undefined;
  }
}

function parseJson(base64Url: string): unknown {
  try {
    return JSON.parse(text(Uint8Array.fromBase64(base64Url, { alphabet: 'base64url' })));
  } catch {
    return undefined;
  }
}
