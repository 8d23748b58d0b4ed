// Locates a value between two others, so that part of a range can be counted without reading it:
// 25 is a quarter of the way from 0 to 100, and 'ac' is halfway from 'aa' to 'ae'.

import type { SqlValue } from '../../values/value.ts';

/** Later characters would exceed the precision of a number. */
const CHARACTERS_MAX = 10;

/** Returns the position of `value` from 0 at `first` to 1 at `last`, if the three are comparable. */
export function positionBetween(
  first: SqlValue,
  last: SqlValue,
  value: SqlValue,
): number | undefined {
  const [start = NaN, end = NaN, point = NaN] = asNumbers([first, last, value]);
  const position = (point - start) / (end - start);
  return Number.isFinite(position) ? Math.min(1, Math.max(0, position)) : undefined;
}

function asNumbers(values: readonly SqlValue[]): number[] {
  if (values.every((value) => typeof value === 'bigint' || typeof value === 'number'))
    return values.map(Number);
  if (values.every((value) => typeof value === 'string')) return textAsNumbers(values);
  return values.every((value) => value instanceof Uint8Array)
    ? textAsNumbers(values.map((bytes) => bytes.toHex()))
    : [];
}

/**
 * Reads texts as fractions, after their common prefix. The digits are the characters that the texts
 * appear to use, so that dates count in base 10 and hexadecimal IDs in base 16.
 */
function textAsNumbers(texts: readonly string[]): number[] {
  const [first] = texts as [string];
  let start = 0;
  while (start < first.length && texts.every((text) => text[start] === first[start])) start++;
  const endings = texts.map((text) => text.slice(start, start + CHARACTERS_MAX).split(''));
  const digits = alphabetOf(endings.flat().join(''));
  return endings.map((ending) =>
    ending.reduceRight((rest, character) => (digits.indexOf(character) + rest) / digits.length, 0),
  );
}

function alphabetOf(text: string): string[] {
  const letters = /^[\da-f-]*$/i.test(text) ? 'abcdef' : 'abcdefghijklmnopqrstuvwxyz';
  const classes = ['0123456789', letters, letters.toUpperCase()];
  const used = classes.filter((members) => members.split('').some((one) => text.includes(one)));
  return [...new Set((text + used.join('')).split(''))].sort();
}
