// Converts the fixed start of a LIKE or GLOB pattern to ranges of an index:
//
//     name GLOB 'ab*'                     'ab' <= name < 'ac'
//     name LIKE 'ab%', NOCASE index       'ab' <= name < 'ac', ignoring case
//     name LIKE 'ab%', BINARY index       four ranges, for 'AB', 'Ab', 'aB' and 'ab'
//
// The ranges may contain more than the matches, so the pattern is still tested on every row.

import type { Collation } from '../../values/collation.ts';
import { beforeNul, lowerAscii, upperAscii } from '../../values/text.ts';

/** The texts from `start` up to, but not including, `end`. */
export interface TextRange {
  readonly start: string;
  readonly end: string;
}

/** Each letter doubles the number of ranges, so one wider range covers the cases of later letters. */
const CASE_VARIANTS_MAX = 16;
/** A longer prefix would hardly narrow the range. */
const PREFIX_LENGTH_MAX = 200;

/** Returns the range that contains every match of a GLOB pattern, or none if there is no prefix. */
export function globRanges(pattern: string): TextRange[] {
  const prefix = prefixOf(pattern, '*?[');
  return prefix === '' ? [] : [rangeOf(prefix, prefix)];
}

/** Like `globRanges`, for a LIKE pattern and an index with `collation`. */
export function likeRanges(
  pattern: string,
  escapeCharacter: string | undefined,
  collation: Collation,
): TextRange[] {
  const prefix = lowerAscii(prefixOf(pattern, '%_', escapeCharacter));
  if (prefix === '') return [];
  if (collation === 'NOCASE') return [rangeOf(prefix, prefix)];

  let variants = [''];
  let rest = prefix;
  for (const character of prefix) {
    const cases = [...new Set([upperAscii(character), character])];
    if (variants.length * cases.length > CASE_VARIANTS_MAX) break;
    variants = variants.flatMap((variant) => cases.map((each) => variant + each));
    rest = rest.slice(character.length);
  }
  return variants.map((variant) => rangeOf(variant + upperAscii(rest), variant + rest));
}

/** Returns the characters that every match starts with. The last of them has a successor. */
function prefixOf(pattern: string, wildcards: string, escapeCharacter?: string): string {
  let prefix = '';
  let isEscaped = false;
  for (const character of beforeNul(pattern)) {
    if (!isEscaped && character === escapeCharacter) {
      isEscaped = true;
      continue;
    }
    if (!isEscaped && wildcards.includes(character)) break;
    if (/[\u{d7ff}-\u{dfff}\u{10ffff}]/u.test(character)) break;
    if (prefix.length >= PREFIX_LENGTH_MAX) break;
    prefix += character;
    isEscaped = false;
  }
  return prefix;
}

/** Returns the range from `least` to the end of the texts that start with `greatest`. */
function rangeOf(least: string, greatest: string): TextRange {
  const next = (last: string): string => String.fromCodePoint(last.codePointAt(0)! + 1);
  return { start: least, end: greatest.replace(/.$/su, next) };
}
