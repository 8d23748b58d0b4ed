// The LIKE operator. `%` matches any sequence of characters, `_` matches one character, and ASCII
// letters match in either case. A regular expression could take exponential time on a pattern with
// many `%` signs; this matcher takes at most the product of the two lengths.

import { invalid, type Position, SqlError } from '../errors.ts';
import { beforeNul, charactersOf, lowerAscii } from '../values/text.ts';

const PATTERN_LENGTH_MAX = 50_000;

const ANY_SEQUENCE = Symbol('%');
const ANY_CHARACTER = Symbol('_');

/** A wildcard, or a character in lowercase. */
type Element = typeof ANY_SEQUENCE | typeof ANY_CHARACTER | string;

/** Returns a function that reports whether text matches `pattern`. */
export function compileLike(
  pattern: string,
  escapeCharacter: string | undefined,
  at: Position,
): (text: string) => boolean {
  if (pattern.length > PATTERN_LENGTH_MAX) {
    const message = `a LIKE pattern is limited to ${PATTERN_LENGTH_MAX} characters`;
    throw new SqlError('FERRIS_TOO_LARGE', message, at);
  }
  if (escapeCharacter !== undefined && charactersOf(escapeCharacter).length !== 1) {
    throw invalid('the ESCAPE expression must be a single character', at);
  }
  const elements: Element[] = [];
  let isEscaped = false;
  for (const character of beforeNul(pattern)) {
    if (isEscaped) elements.push(lowerAscii(character));
    else if (character !== escapeCharacter) elements.push(elementOf(character));
    isEscaped = !isEscaped && character === escapeCharacter;
  }
  // A pattern that ends with its escape character matches nothing.
  if (isEscaped) return () => false;
  return (text) => matches(elements, charactersOf(lowerAscii(beforeNul(text))));
}

function elementOf(character: string): Element {
  if (character === '%') return ANY_SEQUENCE;
  return character === '_' ? ANY_CHARACTER : lowerAscii(character);
}

// After a mismatch, the most recent `%` absorbs one more character and matching resumes after it.
// Earlier `%` signs never need to be revisited.
function matches(pattern: readonly Element[], text: ArrayLike<string>): boolean {
  let patternIndex = 0;
  let textIndex = 0;
  let resumePatternIndex = -1;
  let resumeTextIndex = 0;
  while (textIndex < text.length) {
    const element = pattern[patternIndex];
    if (element === ANY_SEQUENCE) {
      resumePatternIndex = ++patternIndex;
      resumeTextIndex = textIndex;
    } else if (element === ANY_CHARACTER || element === text[textIndex]) {
      patternIndex++;
      textIndex++;
    } else if (resumePatternIndex >= 0) {
      patternIndex = resumePatternIndex;
      textIndex = ++resumeTextIndex;
    } else {
      return false;
    }
  }
  while (pattern[patternIndex] === ANY_SEQUENCE) patternIndex++;
  return patternIndex === pattern.length;
}
