// Divides a function into the rows of a listing: its lines with their syntax classes, the marks of
// one call and, for an edited function, the lines that the edit added and removed.

import { compared } from '../../runner/line-diff.ts';
import type { Call, FunctionSource } from '../protocol.ts';

export interface Token {
  readonly text: string;
  readonly kind: string | undefined;
}

export interface Row {
  /** Absent for a removed line. */
  readonly number: number | undefined;
  /** In columns, relative to the function's first line. */
  readonly indent: number;
  readonly tokens: readonly Token[];
  readonly change: 'added' | 'removed' | undefined;
  readonly hasRun: boolean;
  readonly isDeciding: boolean;
  /** The value of the condition that ends on this line. */
  readonly outcome: boolean | undefined;
  readonly values: Call['values'];
}

const CHANGES = { same: undefined, yours: 'removed', solution: 'added' } as const;

const KEYWORDS =
  'as|async|await|break|case|catch|class|const|continue|default|do|else|export|finally|for|function|if|in|instanceof|let|new|of|return|static|switch|this|throw|try|typeof|void|while|yield';

/** Applies to one line at a time, so it recognizes the lines of a block comment by their asterisks. */
const TOKEN = new RegExp(
  [
    String.raw`(?<comment>//.*|/\*.*?(?:\*/|$)|^\*(?:[ /].*)?$)`,
    String.raw`(?<string>(?<quote>['"\x60])(?:\\.|.)*?\k<quote>)`,
    String.raw`(?<literal>\b(?:\d\w*|true|false|null|undefined)\b)`,
    String.raw`(?<keyword>(?<![.#])\b(?:${KEYWORDS})\b)`,
    String.raw`(?<name>#?[\w$]+(?=\()|\b[A-Z][a-z]\w*)`,
    String.raw`[\w$]+|\s+|.`,
  ].join('|'),
  'g',
);

/** @param original the text before the edit. The lines are then numbered from 1, as in the editor. */
export function rowsOf(source: FunctionSource, call?: Call, original?: string): Row[] {
  const { text } = source;
  const firstLine = original === undefined ? source.firstLine : 1;
  const margin = indentOf(original ?? text);
  let next = 0;
  return compared(original ?? text, text).flatMap(({ kind, lines }) =>
    lines.map((line): Row => {
      const index = kind === 'yours' ? -1 : next++;
      return {
        number: index < 0 ? undefined : firstLine + index,
        indent: Math.max(indentOf(line) - margin, 0),
        tokens: tokensOf(line.trim()),
        change: kind === 'solution' && line.trim() === '' ? undefined : CHANGES[kind],
        hasRun: call?.lines.includes(index) ?? false,
        isDeciding: call?.decidingLines.includes(index) ?? false,
        outcome: call?.outcomes[index],
        values: call?.decidingLines.at(-1) === index ? call.values : [],
      };
    }),
  );
}

function indentOf(text: string): number {
  return text.length - text.replace(/^ +/, '').length;
}

function tokensOf(line: string): Token[] {
  return [...line.matchAll(TOKEN)].map(({ 0: text, groups = {} }) => ({
    text,
    kind: Object.keys(groups).find((name) => groups[name] !== undefined),
  }));
}
