// Short text for nodes, calls, messages and the reader's JSON values.

import { isClient, type Message } from '../../sim/events.ts';
import type { Call, Request, Result } from '../../solutions/api.ts';

const VERDICT_CHARACTERS_MAX = 300;
const STRING_CHARACTERS_MAX = 24;
const STRING_CHARACTERS_KEPT = 8;
const DEPTH_MAX = 6;
/** An array that holds numbers or strings is probably a tuple, whose first items matter too. */
const TUPLE_ITEMS_MAX = 10;
/** The fields in which programs usually name the type of a message. */
const TYPE_FIELDS = ['type', 'kind', 'tag', 'op', 'rpc', 'method', 'name', 't'];

type Fields = Record<string, unknown>;

/** Returns S1 for server 1, and C101 for client 101. */
export const nodeName = (id: number): string => `${isClient(id) ? 'C' : 'S'}${id}`;

/** Returns "S1", "S1 and S2" or "S1, S2 and S3". */
export const namesText = (ids: readonly number[]): string => listText(ids.map(nodeName));

export function listText(items: readonly string[]): string {
  return items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`;
}

export function callText(call: Call): string {
  const { kind, key, expected, value } = call as Fields;
  const given = [key, expected, value].filter((argument) => argument !== undefined);
  return `${kind}(${given.map((argument) => valueText(argument)).join(', ')})`;
}

export const resultText = (result: Result): string =>
  result === undefined ? 'OK' : valueText(result);

/** Describes the argument of `node.applied`, which the reader's code may have built itself. */
export const entryText = (request: Request | undefined): string =>
  request === undefined ? 'an empty entry' : valueText(request);

export const logEntryText = ({ index, request }: { index: number; request?: Request }): string =>
  `${request ? callText(request.call) : 'the empty entry'} at index ${index}`;

/** Shortens a verdict that the runner would cut, first by the name of the property. */
export function verdictText(message: string): string {
  if (message.length <= VERDICT_CHARACTERS_MAX) return message;
  const sentences = message.replace(/^[\w ]+ is violated: /, '').split(/(?<=\.) (?=[A-Z])/);
  while (sentences.length > 2 && sentences.join(' ').length > VERDICT_CHARACTERS_MAX)
    sentences.pop();
  return clipped(sentences.join(' '), VERDICT_CHARACTERS_MAX);
}

export const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const isSameRequest = (a: Request | undefined, b: Request | undefined): boolean =>
  a !== undefined && a.client === b?.client && a.seq === b.seq;

const isRequest = (value: unknown): value is Request =>
  isFields(value) && 'client' in value && 'seq' in value && isCall(value.call);

const isCall = (value: unknown): value is Call =>
  isFields(value) && typeof value.kind === 'string' && 'key' in value;

/**
 * Formats a value as a JavaScript literal. A request appears as its call, long strings are cut, and
 * only the last `itemsMax` items of an array are shown.
 */
export function valueText(value: unknown, itemsMax = 3, depth = 0): string {
  if (typeof value === 'string') {
    if (value.length <= STRING_CHARACTERS_MAX) return JSON.stringify(value);
    return JSON.stringify(`${value.slice(0, STRING_CHARACTERS_KEPT)}…${value.slice(-3)}`);
  }
  if (typeof value !== 'object' || value === null) return String(value);
  if (depth > DEPTH_MAX) return '…';
  if (Array.isArray(value)) {
    const isList = value.every((item) => typeof item === 'object');
    const shown = value.slice(isList ? -itemsMax : -Math.max(itemsMax, TUPLE_ITEMS_MAX));
    const more = shown.length < value.length ? [`… ${value.length - shown.length} more`] : [];
    return `[${[...more, ...shown.map((item) => valueText(item, itemsMax, depth + 1))].join(', ')}]`;
  }
  if (isRequest(value) && Object.keys(value).length === 3) return callText(value.call);
  if (isCall(value)) return callText(value);
  return `{${fieldsText(value as Fields, itemsMax, depth + 1)}}`;
}

function fieldsText(fields: Fields, itemsMax: number, depth: number): string {
  return Object.entries(fields)
    .map(([name, value]) => `${name}: ${valueText(value, itemsMax, depth)}`)
    .join(', ');
}

/** Formats JSON for use in a sentence. */
export const jsonText = (json: string): string => clipped(valueText(JSON.parse(json)), 160);

export const clipped = (text: string, charactersMax: number): string =>
  text.length <= charactersMax ? text : `${text.slice(0, charactersMax - 1)}…`;

export interface MessageText {
  /** A word or two, such as "RequestVote". */
  readonly label: string;
  /** The rest of the content. */
  readonly details: string;
}

export function messageText({ kind, json }: Message): MessageText {
  const value = JSON.parse(json);
  if (kind === 'request') return { label: kind, details: `#${value.seq} ${valueText(value.call)}` };
  if (kind === 'response')
    return { label: kind, details: `#${value.seq} ${resultText(value.result)}` };
  if (kind === 'refusal') return { label: kind, details: `#${value.seq}` };
  const [label, rest] = typeOf(value) ?? ['message', value];
  const details = isFields(rest) && !isRequest(rest) ? fieldsText(rest, 2, 1) : valueText(rest, 4);
  return { label: clipped(label, 28), details: rest === undefined ? '' : clipped(details, 200) };
}

/** Splits a message into its type and the rest, if it follows one of the common conventions. */
function typeOf(value: unknown): [string, unknown] | undefined {
  if (isWord(value)) return [value, undefined];
  if (Array.isArray(value)) {
    if (isWord(value[0])) return [value[0], value.slice(1)];
    const word = value.flat(3).find(isWord);
    return word === undefined ? undefined : [word, value];
  }
  if (!isFields(value)) return undefined;
  const names = Object.keys(value);
  const name = [...TYPE_FIELDS, ...names.slice(0, 1)].find((one) => isWord(value[one]));
  if (name !== undefined) {
    const { [name]: type, ...rest } = value;
    return [type as string, rest];
  }
  const [sole] = names;
  if (sole && names.length === 1 && isFields(value[sole])) return [sole, value[sole]];
  const body = Object.values(value).find((one) => isFields(one) && isWord(one.type));
  return body === undefined ? undefined : [(body as Fields).type as string, value];
}

const isWord = (value: unknown): value is string =>
  typeof value === 'string' && /^\p{L}/u.test(value);
