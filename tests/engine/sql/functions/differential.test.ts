// Compares generated calls of each family of functions with SQLite.

import { expect, test } from 'vitest';
import { Random } from '../../../../engine/base/random.ts';
import { sampleSize } from '../../../support/tiers.ts';
import { compare, expand, type Grammar } from './compare.ts';
import { DATES, JSON_CALLS, JSON_TABLES, MATH, PRINTF, TEXT } from './grammars.ts';
import { KNOWN_DIFFERENCES } from './known-differences.ts';

const isKnown = (difference: string): boolean =>
  KNOWN_DIFFERENCES.some(({ pattern }) => pattern?.test(difference));

/** Each family, and the messages with which it may reject a call that SQLite accepts. */
const FAMILIES: { name: string; grammar: Grammar; omitted?: RegExp }[] = [
  { name: 'date', grammar: DATES, omitted: /a time that is out of range|modifiers on the time/ },
  { name: 'JSON', grammar: JSON_CALLS },
  { name: 'JSON table', grammar: JSON_TABLES },
  { name: 'math', grammar: MATH },
  { name: 'printf', grammar: PRINTF, omitted: /splits a character|conversion %.?#.*[qQ] in/ },
  { name: 'text', grammar: TEXT, omitted: /surrogate/ },
];

test.each(FAMILIES)(
  '$name functions return the same values as in SQLite',
  ({ grammar, omitted }) => {
    const random = new Random(1);
    const length = sampleSize(1000, 20_000, 'SQL_FUNCTION_CALLS');
    const queries = Array.from({ length }, () => expand('SELECT <query>', grammar, random));
    const { differences, valueCount } = compare(queries, omitted);
    expect(differences.filter((one) => !isKnown(one)).slice(0, 10)).toEqual([]);
    // A grammar that produced mostly errors and NULLs would test little.
    expect(valueCount).toBeGreaterThan(length / 3);
  },
);

test.each(KNOWN_DIFFERENCES)('$example.0 keeps its result, unlike in SQLite', ({ example }) => {
  const query = `SELECT ${example[0]}`;
  const start = `${query} returned ${example[1]} instead of `;
  expect(compare([query]).differences).toEqual([expect.stringContaining(start)]);
});
