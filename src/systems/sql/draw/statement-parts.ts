// Splits a statement into the parts that Statement.svelte styles. This is only highlighting, so it
// recognizes uppercase keywords and does not need the parser.

export interface StatementPart {
  readonly text: string;
  readonly isKeyword: boolean;
  readonly isHighlighted: boolean;
}

/** Matches a string literal, so that its contents are skipped, or an uppercase word. */
const TOKEN = /('[^']*'|\b[A-Z]{2,}\b)/;

export function statementParts(text: string, highlight = ''): StatementPart[] {
  const start = highlight === '' ? -1 : text.indexOf(highlight);
  if (start < 0) return partsOf(text, false);
  return [
    ...partsOf(text.slice(0, start), false),
    ...partsOf(highlight, true),
    ...partsOf(text.slice(start + highlight.length), false),
  ];
}

function partsOf(text: string, isHighlighted: boolean): StatementPart[] {
  return text
    .split(TOKEN)
    .filter((part) => part !== '')
    .map((part) => ({ text: part, isKeyword: /^[A-Z]{2,}$/.test(part), isHighlighted }));
}
