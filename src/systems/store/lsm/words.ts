// Short forms of the reader's keys and values, for captions and labels.

import type { Caption, CaptionPart } from '../../../kit/text/caption.ts';
import { plural } from '../../../kit/text/format.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import type { Row } from '../tables.ts';

const SHORT_LENGTH_MAX = 16;

/** Makes the empty string, control characters and spaces at either end visible. */
export function visible(text: string): string {
  return text.replace(/^\s|\s$|[\p{Cc}\p{Bidi_Control}]/gu, '␣') || '""';
}

/** Omits the middle of a long text, because keys often differ only at their ends. */
export function short(text: string, lengthMax = SHORT_LENGTH_MAX): string {
  if (text.length <= lengthMax) return visible(text);
  const ends = `${text.slice(0, lengthMax / 2)}…${text.slice(1 - lengthMax / 2)}`;
  return visible(ends.replace(/\p{Surrogate}/gu, ''));
}

/** Splits a key into short words, and finds the first one in which each of `others` differs. */
export function forksOf(key: string, others: readonly string[]): [string[], number[]] {
  const wordsOf = (text: string) => [...(text.match(/\p{L}{1,6}|\p{N}{1,6}|./gsu) ?? []), ''];
  const words = wordsOf(key);
  return [words, others.map(wordsOf).map((other) => other.findIndex((one, i) => one !== words[i]))];
}

/** Like `short`, but keys that would look the same keep only the words that distinguish them. */
export function shortKey(key: string, keys: Iterable<string>, lengthMax?: number): string {
  const groups = Map.groupBy(new Set([key, ...keys]), (one) => short(one, lengthMax));
  const alike = [...groups.values()].filter(({ length }) => length > 1).flat();
  if (!alike.includes(key)) return short(key, lengthMax);
  const [words, forks] = forksOf(key, alike);
  const kept = words.map((one, index) => (forks.includes(index) ? one : one && '…'));
  return visible(kept.join('').replace(/…+/g, '…'));
}

export function word(text: string, lengthMax?: number): CaptionPart {
  return code(short(text, lengthMax));
}

/** Reports whether a capital puts an entry before another that precedes it in the alphabet. */
export function looksUnsorted(entries: readonly Row[], { key }: Row): boolean {
  return entries.some((other) => key < other.key && other.key.toLowerCase() < key.toLowerCase());
}

export function entryText({ key, value }: Pick<Row, 'key' | 'value'>): string {
  return value === null ? `tombstone for ${visible(key)}` : `${visible(key)} = ${visible(value)}`;
}

export function entriesText(count: number): string {
  return plural(count, 'entry', 'entries');
}

/** Names one write, or counts several. */
export function writesText(writes: readonly Row[]): Caption {
  const [only] = writes;
  if (!only || writes.length > 1) return [`${writes.length} writes`];
  if (only.value === null) return sentence`the delete of ${word(only.key)}`;
  return sentence`${word(only.key)} = ${word(only.value)}`;
}
