// Short forms of the reader's keys and values, for captions and labels.

import type { Caption, CaptionPart } from '../../play/caption.ts';
import { code, sentence } from '../../play/sentence.ts';
import { plural } from '../../ui/format.ts';
import type { Row } from '../store/tables.ts';

const SHORT_LENGTH_MAX = 12;

/** Makes the empty string, control characters and spaces at either end visible. */
export function visible(text: string): string {
  return text.replace(/^\s|\s$|[\p{Cc}\p{Bidi_Control}]/gu, '␣') || '""';
}

export function short(text: string): string {
  if (text.length <= SHORT_LENGTH_MAX) return visible(text);
  return visible(`${text.slice(0, SHORT_LENGTH_MAX - 1).replace(/\p{Surrogate}$/u, '')}…`);
}

export function word(text: string): CaptionPart {
  return code(short(text));
}

export function entryText({ key, value }: Row): string {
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
