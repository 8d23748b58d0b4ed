// Selects the lines of a function that a listing shows.

import type { SymbolName } from '../../kit/play/breakpoint.ts';
import { findDeclaration } from '../../tools/code/symbols.ts';

/** A longer doc comment is a contract for callers, and would outweigh an excerpt. */
const DOC_LINES_MAX = 5;
const COMMENT_OR_STRING = /\/\/.*|\/\*[\s\S]*?\*\/|(['"`])(?:\\.|[^\\])*?\1/g;

/** A function, or an excerpt of it. Each bound must occur in exactly one of the function's lines. */
export interface Quotation extends SymbolName {
  /** Text in the excerpt's first line. By default, the excerpt starts where the function does. */
  readonly from?: string;
  /** Text in its last line. The closing brackets that directly follow that line are included. */
  readonly to?: string;
}

/**
 * Returns the 1-based numbers of the lines. An excerpt keeps a short doc comment, the signature
 * and the closing brace. Throws if a bound is outdated or cuts through a pair of brackets, which
 * fails the build.
 */
export function quotedLines(source: string, quotation: Quotation): number[] {
  const { path, symbol, from, to } = quotation;
  const { firstLine, line, lastLine } = findDeclaration(source, quotation);
  const lines = ['', ...source.split('\n')];
  const all = [...lines.keys()].slice(firstLine, lastLine + 1);
  const code = all.slice(line - firstLine);
  const find = (text: string): number => {
    const found = code.filter((number) => lines[number]?.includes(text));
    if (found.length === 1) return found[0] as number;
    throw new Error(
      `"${text}" must match one line of ${symbol} in ${path}, but matches ${found.length}`,
    );
  };
  const first = from === undefined ? line : find(from);
  let last = to === undefined ? lastLine : find(to);
  if (last < first) throw new Error(`"${to}" precedes "${from}" in ${symbol} in ${path}`);
  const indentOf = (number: number): number => lines[number]?.search(/\S/) ?? 0;
  while (/^\s*[)\]}]+;?$/.test(lines[last + 1] ?? '') && indentOf(last + 1) >= indentOf(first))
    last++;
  const signatureEnd =
    code.find((number) => lines[number]?.endsWith('{') && indentOf(number) === indentOf(line)) ??
    line;
  const isExcerpt = from !== undefined || to !== undefined;
  const quoted = (isExcerpt && line - firstLine > DOC_LINES_MAX ? code : all).filter(
    (number) =>
      number <= signatureEnd || (number >= first && number <= last) || number === lastLine,
  );
  const body = quoted.filter((number) => number > signatureEnd && number < lastLine);
  if (isExcerpt && !isBalanced(body.map((number) => lines[number]).join('\n')))
    throw new Error(`The excerpt of ${symbol} in ${path} has unbalanced brackets; move a bound`);
  return quoted;
}

function isBalanced(code: string): boolean {
  let depth = 0;
  for (const character of code.replace(COMMENT_OR_STRING, '')) {
    if ('([{'.includes(character)) depth++;
    else if (')]}'.includes(character) && --depth < 0) return false;
  }
  return depth === 0;
}
