// The functions on text and BLOBs, which are described at https://sqlite.org/lang_corefunc.html.

import { invalid } from '../../errors.ts';
import { type Present, toBlob, toInteger, toText } from '../../values/convert.ts';
import { formatHex, formatLiteral } from '../../values/format.ts';
import {
  beforeNul,
  charactersOf,
  checkTextLength,
  checkUnicode,
  joinText,
  lowerAscii,
  upperAscii,
} from '../../values/text.ts';
import type { SqlValue } from '../../values/value.ts';
import { compileGlob, compileLike } from '../like.ts';
import { type CallSite, eager, type FunctionTable, strict } from './define.ts';
import { printf } from './printf.ts';

/** Without a count, `substr` returns as many characters as SQLite allows in a string. */
const SUBSTR_COUNT_DEFAULT = 1_000_000_000n;

const CODE_POINT_MAX = 0x10ffff;
const UNICODE_ESCAPE = /\\(\\|u?\p{AHex}{4}|\+\p{AHex}{6}|U\p{AHex}{8})?/gu;

export const TEXT_FUNCTIONS: FunctionTable = {
  char: eager(0, Infinity, (args, site) => args.map((code) => char(code, site)).join('')),
  concat: eager(1, Infinity, concat),
  concat_ws: eager(2, Infinity, concatWithSeparator),
  format: eager(0, Infinity, printf),
  glob: strict(2, 2, glob),
  hex: eager(1, 1, ([value]) => hex(value ?? '')),
  instr: strict(2, 2, ([haystack, needle]) => instr(haystack!, needle!)),
  length: strict(1, 1, ([value]) => BigInt(elementsOf(value!).length)),
  like: strict(2, 3, like),
  lower: strict(1, 1, ([value]) => lowerAscii(toText(value!))),
  ltrim: strict(1, 2, (args) => trim(args, 'start')),
  octet_length: strict(1, 1, ([value]) => BigInt(toBlob(value!).length)),
  printf: eager(0, Infinity, printf),
  quote: eager(1, 1, ([value]) => quote(value!)),
  replace: eager(3, 3, replace),
  rtrim: strict(1, 2, (args) => trim(args, 'end')),
  substr: strict(2, 3, substr),
  substring: strict(2, 3, substr),
  trim: strict(1, 2, (args) => trim(args, 'both')),
  unhex: strict(1, 2, unhex),
  unicode: strict(1, 1, ([value]) => unicode(toText(value!))),
  unistr: strict(1, 1, ([value], site) => unistr(toText(value!), site)),
  upper: strict(1, 1, ([value]) => upperAscii(toText(value!))),
};

/** Joins values as text, and skips NULLs. */
export function concat(values: readonly SqlValue[]): string {
  let result = '';
  for (const value of values) {
    result += toText(value ?? '');
    checkTextLength(result.length);
  }
  return result;
}

function hex(value: Present): string {
  const bytes = toBlob(value);
  checkTextLength(2 * bytes.length);
  return formatHex(bytes);
}

/** Returns the bytes of a BLOB, or the characters of any other value. */
function elementsOf(value: Present): Uint8Array | string | string[] {
  return typeof value === 'object' ? value : charactersOf(beforeNul(toText(value)));
}

function instr(haystack: Present, needle: Present): bigint {
  const isBinary = typeof haystack === 'object' && typeof needle === 'object';
  const convert = isBinary ? oneCharacterPerByte : toText;
  const text = convert(haystack);
  const index = text.indexOf(convert(needle));
  return index < 0 ? 0n : BigInt(charactersOf(text.slice(0, index)).length + 1);
}

function oneCharacterPerByte(value: Present): string {
  return Array.from(toBlob(value), (byte) => String.fromCharCode(byte)).join('');
}

function replace([value = null, search = null, replacement = null]: SqlValue[]): SqlValue {
  if (value === null || search === null) return null;
  if (beforeNul(toText(search)) === '') return toText(value);
  if (replacement === null) return null;
  return joinText(toText(value).split(toText(search)), toText(replacement));
}

// The first position is 1, and a negative position counts from the end. A negative count selects
// the elements before the position.
function substr([value, position, count]: Present[]): SqlValue {
  // SQLite 3.53 cannot distinguish an empty BLOB from a missing one here.
  if (typeof value === 'object' && value.length === 0) return null;
  const elements = elementsOf(value!);
  const first = toInteger(position!);
  const from = first < 0n ? first + BigInt(elements.length) : first - 1n;
  const to = from + (count === undefined ? SUBSTR_COUNT_DEFAULT : toInteger(count));
  const [start, end] = from < to ? [from, to] : [to, from];
  const slice = elements.slice(Math.max(0, Number(start)), Math.max(0, Number(end)));
  return Array.isArray(slice) ? slice.join('') : slice;
}

function trim([value, unwanted = ' ']: Present[], side: 'start' | 'end' | 'both'): string {
  const characters = [...toText(value!)];
  const removed = new Set(beforeNul(toText(unwanted)));
  let start = 0;
  let end = characters.length;
  while (side !== 'end' && start < end && removed.has(characters[start]!)) start++;
  while (side !== 'start' && start < end && removed.has(characters[end - 1]!)) end--;
  return characters.slice(start, end).join('');
}

function concatWithSeparator([separator = null, ...values]: SqlValue[]): SqlValue {
  if (separator === null) return null;
  return joinText(values.filter((value) => value !== null).map(toText), toText(separator));
}

function glob([pattern, text]: Present[], { at }: CallSite): bigint {
  return BigInt(compileGlob(toText(pattern!), at)(toText(text!)));
}

function like(args: Present[], { at }: CallSite): bigint {
  const [pattern, text, escapeCharacter] = args.map(toText);
  return BigInt(compileLike(pattern!, escapeCharacter, at)(text!));
}

function quote(value: SqlValue): string {
  if (value instanceof Uint8Array) return `X'${hex(value)}'`;
  const literal = formatLiteral(typeof value === 'string' ? beforeNul(value) : value);
  checkTextLength(literal.length);
  return literal;
}

/** The characters of `separators` may appear between bytes. Any other non-digit gives NULL. */
function unhex([value, separators = '']: Present[]): SqlValue {
  const text = beforeNul(toText(value!));
  const ignored = new Set(toText(separators).replace(/\p{AHex}/gu, ''));
  const bytes = new Uint8Array(text.length >> 1);
  let length = 0;
  for (const [match, digits] of text.matchAll(/(\p{AHex}{2})|./gsu)) {
    if (digits) bytes[length++] = Number.parseInt(digits, 16);
    else if (!ignored.has(match)) return null;
  }
  return bytes.slice(0, length);
}

function char(value: SqlValue, { at }: CallSite): string {
  const code = Number(toInteger(value ?? 0n));
  if (code < 0 || code > CODE_POINT_MAX) return '\ufffd';
  return checkUnicode(String.fromCodePoint(code), at);
}

function unicode(text: string): SqlValue {
  const code = text.codePointAt(0);
  if (!code) return null;
  // SQLite reads these two noncharacters as the replacement character.
  return code === 0xfffe || code === 0xffff ? 0xfffdn : BigInt(code);
}

/** Decodes the escapes with which `sqlite3 .dump` writes control characters. */
function unistr(text: string, site: CallSite): string {
  const parts: string[] = [];
  let end = 0;
  for (const match of beforeNul(text).matchAll(UNICODE_ESCAPE)) {
    parts.push(text.slice(end, match.index) + decodeEscape(match[1] ?? '', site));
    end = match.index + match[0].length;
  }
  return parts.join('') + text.slice(end);
}

function decodeEscape(sequence: string, site: CallSite): string {
  if (sequence === '\\') return sequence;
  const code = Number.parseInt(sequence.replace(/^u/i, ''), 16);
  if (code <= CODE_POINT_MAX) return char(code, site);
  throw invalid('invalid Unicode escape; write \\uXXXX, or \\\\ for a backslash', site.at);
}
