// A CodeMirror extension that wraps long lines, and indents their continuation rows further than
// the first row, so that the structure of the code stays visible in a narrow editor.

import { countColumn, type EditorState } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view';

/** The extra indentation of a continuation row. */
const HANG_COLUMNS = 2;
/** Leaves room for the code on a phone. */
const INDENT_COLUMNS_MAX = 12;

function indents({ doc, tabSize }: EditorState): DecorationSet {
  const lines = Array.from({ length: doc.lines }, (_, index) => {
    const { from, text } = doc.line(index + 1);
    const indent = countColumn(text, tabSize, Math.max(0, text.search(/\S/)));
    const columns = Math.min(indent + HANG_COLUMNS, INDENT_COLUMNS_MAX);
    return Decoration.line({ attributes: { style: `--hang: ${columns}ch` } }).range(from);
  });
  return Decoration.set(lines);
}

export const wrappedLines = [
  EditorView.lineWrapping,
  EditorView.decorations.compute(['doc'], indents),
  EditorView.theme({
    '.cm-line': {
      padding: '0 var(--space-2) 0 calc(var(--space-1) + var(--hang))',
      textIndent: 'calc(-1 * var(--hang))',
    },
  }),
];
