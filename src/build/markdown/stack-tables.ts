// A Markdown plugin that marks the tables whose code would not fit in its columns on a phone. Their
// rows become blocks there (`.stacked` in src/site/styles/blocks.css), so no identifier is broken.

import { defineHastPlugin, type HastNode } from 'satteri';

type Element = Extract<HastNode, { type: 'element' }>;

/** The width of the text on a 360 px screen, in characters of a table's code. */
const LINE_CHARACTERS = 41;
const PADDING_CHARACTERS = 3.5;

function descendants(parent: Element, ...tagNames: string[]): Element[] {
  return parent.children
    .filter((child) => child.type === 'element')
    .flatMap((child) =>
      tagNames.includes(child.tagName) ? child : descendants(child, ...tagNames),
    );
}

/** Returns the least width in which no word is broken, given the text of each row's cells. */
function narrowestCharacters(rows: string[][]): number {
  const widths: number[] = [];
  for (const row of rows)
    for (const [column, text] of row.entries())
      widths[column] = Math.max(
        widths[column] ?? 0,
        ...text.split(/\s/).map(({ length }) => length),
      );
  return widths.reduce((sum, width) => sum + width + PADDING_CHARACTERS, 0);
}

export const stackTables = defineHastPlugin({
  name: 'stack-tables',
  element: {
    filter: ['table'],
    visit(table, context) {
      if (descendants(table, 'code').length === 0) return;
      const rows = descendants(table, 'tr');
      const texts = rows.map((row) =>
        descendants(row, 'th', 'td').map((cell) => context.textContent(cell)),
      );
      if (narrowestCharacters(texts) <= LINE_CHARACTERS) return;

      context.setProperty(table, 'className', ['stacked']);
      context.setProperty(table, 'role', 'table');
      for (const row of rows) {
        context.setProperty(row, 'role', 'row');
        for (const [column, cell] of descendants(row, 'td').entries()) {
          const head = texts[0]?.[column];
          context.setProperty(cell, 'role', 'cell');
          if (head && column > 0 && context.textContent(cell).trim())
            context.setProperty(cell, 'data-head', head);
        }
      }
    },
  },
});
