// The editor theme, which matches the page's code blocks (styles/code-themes.mjs). It uses CSS
// custom properties, so it follows the light or dark theme.

import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';

const colors = HighlightStyle.define([
  { tag: tags.comment, color: 'var(--ink-soft)' },
  { tag: [tags.keyword, tags.self, tags.modifier], fontWeight: '700' },
  { tag: [tags.string, tags.regexp], color: 'var(--f-value-ink)' },
  { tag: [tags.number, tags.bool, tags.null, tags.atom], color: 'var(--f-key-ink)' },
  {
    tag: [
      tags.typeName,
      tags.className,
      tags.function(tags.variableName),
      tags.function(tags.propertyName),
      tags.function(tags.definition(tags.variableName)),
    ],
    color: 'var(--f-length-ink)',
  },
]);

const look = EditorView.theme({
  '&': { color: 'var(--ink)', maxHeight: 'var(--editor-height)' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--font-mono)', lineHeight: '1.5', overflow: 'auto' },
  '.cm-content': {
    padding: 'var(--space-2) 0 calc(var(--space-2) + 1.5rem)',
    minHeight: 'calc(12rem + 2 * var(--space-2))',
    caretColor: 'var(--ink)',
  },
  '.cm-gutters': { color: 'var(--ink-soft)', background: 'var(--ground)', border: '0' },
  '.cm-lineNumbers .cm-gutterElement': {
    boxSizing: 'content-box',
    minWidth: '3ch',
    padding: '0 var(--space-2)',
  },
  '&.cm-focused .cm-matchingBracket': {
    background: 'none',
    outline: '1px solid var(--line-strong)',
  },
  '&.cm-focused .cm-nonmatchingBracket': { background: 'none', color: 'var(--wrong)' },
  '.cm-current': { background: 'var(--c-current-wash)', boxShadow: 'inset 3px 0 var(--c-current)' },
  '.cm-wrong': { background: 'var(--c-corrupt-wash)', boxShadow: 'inset 3px 0 var(--wrong)' },
  '.cm-message': {
    padding: 'var(--space-1) var(--space-3) var(--space-2)',
    color: 'var(--ink)',
    background: 'var(--c-corrupt-wash)',
    boxShadow: 'inset 3px 0 var(--wrong)',
    fontFamily: 'var(--font-ui)',
    fontSize: 'var(--text-ui)',
    whiteSpace: 'normal',
  },

  '.cm-tooltip': {
    color: 'var(--ink)',
    background: 'var(--surface)',
    border: 'var(--stroke) solid var(--line-strong)',
  },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': {
    maxWidth: 'min(34rem, 92vw)',
    fontFamily: 'var(--font-mono)',
    fontSize: '0.875rem',
  },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: 'var(--space-1) var(--space-2)' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li[aria-selected]': {
    color: 'var(--ink)',
    background: 'var(--c-current-wash)',
  },
  '.cm-completionMatchedText': { fontWeight: '700', textDecoration: 'none' },
  '.cm-completionDetail': { color: 'var(--ink-soft)', fontStyle: 'normal' },
  '.cm-tooltip.cm-completionInfo': {
    maxWidth: '20rem',
    padding: 'var(--space-2) var(--space-3)',
    fontFamily: 'var(--font-ui)',
    fontSize: 'var(--text-ui)',
  },

  '.cm-panels': { color: 'var(--ink)', background: 'var(--band)', border: '0' },
  '.cm-panel.cm-search': { fontFamily: 'var(--font-ui)', fontSize: 'var(--text-ui)' },
  '.cm-panel.cm-search label': { fontSize: 'var(--text-ui)' },
  '.cm-panel.cm-search [name=close]': { color: 'var(--ink)', fontSize: '1.5rem' },
  '.cm-textfield': {
    width: 'auto',
    minHeight: '0',
    color: 'var(--ink)',
    background: 'var(--surface)',
    border: '1px solid var(--line-strong)',
    fontSize: '1rem',
  },
  '.cm-button': {
    color: 'var(--ink)',
    background: 'var(--surface)',
    border: '1px solid var(--line-strong)',
    fontSize: 'var(--text-ui)',
  },
  '.cm-searchMatch': { background: 'var(--f-value)' },
  '.cm-searchMatch-selected': { background: 'var(--c-current-wash)' },

  // The documentation does not fit beside the list here. It is also shown below the editor.
  '@media (max-width: 45em)': {
    '.cm-tooltip.cm-completionInfo': { display: 'none' },
  },
  '@media (pointer: coarse)': {
    '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: 'var(--space-3) var(--space-2)' },
  },
});

export const codeLook = [look, syntaxHighlighting(colors)];
