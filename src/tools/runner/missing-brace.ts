// Finds the likely place of a missing `}` from the indentation. A parser notices the mistake only
// later, often at the end of the code.
//
//     1  put(key, value) {
//     2    if (value === '') {      this block is still open ...
//     3      return;
//     4    this.log.append(...);    ... but this line is not indented more than line 2
//     5  }

import { type Token, tokenizer } from 'acorn';
import { lineAt } from './syntax-tree.ts';

interface Bracket {
  readonly start: number;
  readonly isBrace: boolean;
  /** The indentation of the line on which the enclosing statement or header begins. */
  readonly indent: number;
  /** Set if the block has indented or same-line contents. Otherwise indentation means nothing. */
  hasContents: boolean;
}

/** Returns advice and its line, if a `}` seems to be missing at or before the syntax error. */
export function missingBrace(
  code: string,
  errorAt: number,
): { readonly message: string; readonly line: number } | undefined {
  const tokens = tokensOf(code);
  const count = (pattern: RegExp) => tokens.filter(({ type }) => pattern.test(type.label)).length;
  if (count(/\{$/) <= count(/^\}$/)) return undefined;
  const { brace, before } = firstUnclosed(code, tokens);
  if (brace === undefined || (before ?? code.trimEnd().length) > errorAt) return undefined;
  const line = lineAt(code, before ?? code.trimEnd().length);
  const place = `${before === undefined ? 'after' : 'before'} line ${line}`;
  const opened = lineAt(code, brace.start);
  return { message: `A } is probably missing ${place}, to close the { on line ${opened}.`, line };
}

function tokensOf(code: string): Token[] {
  try {
    return [...tokenizer(code, { ecmaVersion: 'latest', sourceType: 'module' })];
  } catch {
    return []; // an unterminated string, for example, which the parser explains well
  }
}

/** `before` is the first token that belongs after the block, unless the code ends first. */
function firstUnclosed(
  code: string,
  tokens: readonly Token[],
): { brace: Bracket | undefined; before?: number } {
  const open: Bracket[] = [];
  let indent = 0;
  for (const { start, type } of tokens) {
    const inner = open.at(-1);
    const lineStart = code.lastIndexOf('\n', start - 1) + 1;
    const margin = code.slice(lineStart, start);
    const isInTemplate = /^(?:template|`|\$\{)$/.test(type.label);
    const startsLine = !isInTemplate && margin.trim() === '';
    if (startsLine) indent = margin.length;
    if (startsLine && inner?.isBrace && inner.hasContents) {
      const isOutside = type.label === '}' ? indent < inner.indent : indent <= inner.indent;
      if (isOutside && !/^(?:case|default)$/.test(type.label))
        return { brace: inner, before: start };
    }
    if (inner && (indent > inner.indent || inner.start >= lineStart)) inner.hasContents = true;
    if (/^(?:[([{]|\$\{)$/.test(type.label))
      open.push({ start, indent, isBrace: type.label === '{', hasContents: false });
    else if (/^[)\]}]$/.test(type.label)) {
      if (inner?.isBrace && type.label !== '}') return { brace: inner, before: start };
      indent = Math.min(indent, open.pop()?.indent ?? indent);
    }
  }
  return { brace: open.findLast(({ isBrace }) => isBrace) };
}
