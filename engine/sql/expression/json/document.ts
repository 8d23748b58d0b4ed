// JSON documents. SQLite preserves the spelling of numbers and strings, the order of keys and even
// duplicate keys, all of which JavaScript values would lose. A document therefore stays text: it
// is validated and stripped of white space once, and its parts are substrings.

import { invalid, type Position, SqlError, unsupported } from '../../errors.ts';
import { type Present, readNumber, toText } from '../../values/convert.ts';
import { formatLiteral } from '../../values/format.ts';
import { beforeNul, checkTextLength, checkUnicode, joinText } from '../../values/text.ts';
import type { SqlValue } from '../../values/value.ts';

/** Valid JSON text without white space between its tokens. */
export type Json = string;

type JsonType = 'null' | 'true' | 'false' | 'integer' | 'real' | 'text' | 'array' | 'object';

/** An element of an array, or a member of an object. */
export interface Member {
  /** The key as it is written, with its quotes. It is empty in an array. */
  readonly label: string;
  readonly value: Json;
  /** The range of the label and the value in the text of the container. */
  readonly start: number;
  readonly end: number;
}

/** SQLite treats a more deeply nested document as malformed. */
export const DEPTH_MAX = 1000;

/** Validation briefly allocates memory for each value in a document. */
const VALUES_MAX = 1_000_000;

const TYPES_BY_FIRST_CHARACTER: Readonly<Record<string, JsonType>> = {
  n: 'null',
  t: 'true',
  f: 'false',
  '"': 'text',
  '[': 'array',
  '{': 'object',
};

/** Reads an argument that must be a document. */
export function parseJson(value: Present, at: Position): Json {
  const json = tryParseJson(value, at);
  if (json !== undefined) return json;
  const remedy = 'find such values with json_valid()';
  if (minify(beforeNul(toText(value)), at) === undefined)
    throw invalid(`a JSON document is limited to ${DEPTH_MAX} levels; ${remedy}`, at);
  throw invalid(`malformed JSON, or JSON5, which FerrisDB does not support; ${remedy}`, at);
}

/** Returns `undefined` if the value is not JSON as RFC 8259 defines it. */
export function tryParseJson(value: Present, at: Position): Json | undefined {
  if (typeof value === 'object' && mayBeJsonb(value)) {
    throw unsupported('JSONB', at, 'store JSON as TEXT');
  }
  const text = beforeNul(toText(value));
  checkTextLength(text.length);
  const json = minify(text, at);
  if (json === undefined) return undefined;
  try {
    JSON.parse(text);
    return json;
  } catch {
    return undefined;
  }
}

/** The first four bits of JSONB are the payload's size, or 12 to 15 if it is large. */
function mayBeJsonb(bytes: Uint8Array): boolean {
  const size = (bytes[0] ?? 0) >> 4;
  return size >= 12 || size === bytes.length - 1;
}

/** Removes white space outside strings. Returns `undefined` if the text is nested too deeply. */
function minify(text: string, at: Position): string | undefined {
  const parts: string[] = [];
  let start = 0;
  let depth = 0;
  let values = 0;
  for (let index = 0; index < text.length; index++) {
    const character = text[index]!;
    if (character === '"') {
      index = endOfString(text, index) - 1;
    } else if (character === '[' || character === '{') {
      values++;
      if (++depth > DEPTH_MAX) return undefined;
    } else if (character === ']' || character === '}') {
      depth--;
    } else if (character === ',') {
      values++;
    } else if (character <= ' ') {
      if (start < index) parts.push(text.slice(start, index));
      start = index + 1;
    }
    if (values > VALUES_MAX) {
      const message = `a JSON document is limited to about ${VALUES_MAX} values; split it`;
      throw new SqlError('FERRIS_TOO_LARGE', message, at);
    }
  }
  return parts.join('') + text.slice(start);
}

/** Returns the index after the string whose opening quote is at `start`. */
export function endOfString(text: string, start: number): number {
  let index = start + 1;
  while (index < text.length && text[index] !== '"') index += text[index] === '\\' ? 2 : 1;
  return index + 1;
}

/** Returns the index after the value that begins at `start`. */
export function endOfValue(json: Json, start: number): number {
  let depth = 0;
  for (let index = start; index < json.length; index++) {
    const character = json[index];
    if (character === '"') index = endOfString(json, index) - 1;
    else if (character === '[' || character === '{') depth++;
    else if (character === ']' || character === '}') depth--;
    if (depth < 0 || (depth === 0 && character === ',')) return index;
  }
  return json.length;
}

export function jsonType(json: Json): JsonType {
  return TYPES_BY_FIRST_CHARACTER[json[0]!] ?? (/[.e]/i.test(json) ? 'real' : 'integer');
}

export function isContainer(json: Json): boolean {
  return json[0] === '[' || json[0] === '{';
}

/** Yields the members of an array or an object. */
export function* membersOf(container: Json): Generator<Member> {
  for (let start = 1; start < container.length - 1;) {
    const label = container[0] === '{' ? container.slice(start, endOfString(container, start)) : '';
    const valueStart = label ? start + label.length + 1 : start;
    const end = endOfValue(container, valueStart);
    yield { label, value: container.slice(valueStart, end), start, end };
    start = end + 1;
  }
}

export function countMembers(container: Json): number {
  let count = 0;
  for (const _ of membersOf(container)) count++;
  return count;
}

export function arrayOf(elements: readonly Json[]): Json {
  return `[${joinText(elements, ',')}]`;
}

/** Returns the text that a JSON string denotes. */
export function unquote(string: Json): string {
  return string.includes('\\') ? JSON.parse(string) : string.slice(1, -1);
}

/** Converts JSON to a SQL value. An array or an object remains JSON text. */
export function toSqlValue(json: Json, at: Position): SqlValue {
  switch (jsonType(json)) {
    case 'null':
      return null;
    case 'true':
      return 1n;
    case 'false':
      return 0n;
    case 'integer':
    case 'real':
      return readNumber(json);
    case 'text':
      return checkUnicode(unquote(json), at);
    default:
      return json;
  }
}

/** Converts a SQL value to JSON. Text becomes a string, unless it is already JSON. */
export function quoteJson(value: SqlValue, isJson: boolean, at: Position): Json {
  if (value === null) return 'null';
  if (typeof value === 'object') {
    if (mayBeJsonb(value)) throw unsupported('BLOB or JSONB values in JSON', at, 'use hex()');
    throw invalid('JSON cannot hold BLOB values; use hex()', at);
  }
  if (typeof value !== 'string') return formatLiteral(value);
  const json = isJson ? value : JSON.stringify(value);
  checkTextLength(json.length);
  return json;
}
