// The LIKE and GLOB operators.
//
//            any sequence   one character   one of a set     ASCII letters
//   LIKE     %              _                                match in either case
//   GLOB     *              ?               [a-z]  [^0-9]    match exactly
//
// A regular expression could take exponential time on a pattern with many wildcards; this matcher
// takes at most the product of the two lengths.

import { invalid, type Position } from '../errors.ts';
import { beforeNul, charactersOf, checkPatternLength, lowerAscii } from '../values/text.ts';

const ANY_SEQUENCE = Symbol('%');
const ANY_CHARACTER = Symbol('_');

/** A wildcard, a character, or the test for a set of characters. */
type Element =
  typeof ANY_SEQUENCE | typeof ANY_CHARACTER | string | ((character: string) => boolean);

/** Returns a function that reports whether text matches `pattern`. */
export function compileLike(
  pattern: string,
  escapeCharacter: string | undefined,
  at: Position,
): (text: string) => boolean {
  checkPatternLength('LIKE', pattern, at);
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

/** Like `compileLike`, for a GLOB pattern. */
export function compileGlob(pattern: string, at: Position): (text: string) => boolean {
  checkPatternLength('GLOB', pattern, at);
  const elements: Element[] = [];
  for (const [token, caret, set, bracket] of beforeNul(pattern).matchAll(
    /\[(\^?)(\]?[^\]]*)(\]?)|./gsu,
  )) {
    // A pattern with an unclosed set matches nothing.
    if (bracket === '') return () => false;
    if (set) elements.push(compileSet(set, caret === '^'));
    else if (token === '*') elements.push(ANY_SEQUENCE);
    else elements.push(token === '?' ? ANY_CHARACTER : token);
  }
  return (text) => matches(elements, charactersOf(beforeNul(text)));
}

function compileSet(set: string, isNegated: boolean): Element {
  const ranges = Array.from(set.matchAll(/[^\]]-(.)|./gsu), ([range, last = range]) => ({
    low: range.codePointAt(0)!,
    high: last.codePointAt(0)!,
  }));
  return (character) => {
    const code = character.codePointAt(0)!;
    return (
      isNegated !== ranges.some(({ low, high }) => code === low || (code > low && code <= high))
    );
  };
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
    } else if (
      element === ANY_CHARACTER ||
      element === text[textIndex] ||
      (typeof element === 'function' && element(text[textIndex]!))
    ) {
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
