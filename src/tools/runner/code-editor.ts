// The CodeMirror editor for exercises. Editor.svelte loads it on first use.
//
//     Tab        accepts a completion or indents, but only after typing and not after Escape,
//                so keyboard navigation is never trapped
//     Shift+Tab  is left to the browser
//     Enter      inserts a new line, unless a completion was chosen with the arrow keys
//     Ctrl or Cmd + Enter runs the code

import {
  autocompletion,
  type Completion,
  type CompletionContext,
  type CompletionResult,
} from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentMore } from '@codemirror/commands';
import { javascript, javascriptLanguage } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput } from '@codemirror/language';
import { search, searchKeymap } from '@codemirror/search';
import { type Extension, Prec } from '@codemirror/state';
import { EditorView, keymap, lineNumbers } from '@codemirror/view';
import { codeLook } from '../../kit/ui/code-look.ts';
import { runKeys, takeSuggestion } from '../../kit/ui/editor-keys.ts';
import { type KnownName, nameAt, namesAfter } from './known-names.ts';
import { lineMarks, markCurrent, markWrong, type WrongLine } from './line-marks.ts';
import { wrappedLines } from './wrapped-lines.ts';

export interface EditorSetup {
  readonly parent: HTMLElement;
  readonly code: string;
  /** The initial selection. */
  readonly selection: { readonly anchor: number; readonly head: number };
  /** The accessible name. `describedBy` is the ID of the element with the description. */
  readonly label: string;
  readonly describedBy: string;
  /** A function, because the names may arrive after the editor has opened. */
  readonly names: () => readonly KnownName[];
  readonly onchange: (code: string) => void;
  /** Called when the cursor enters or leaves a known name. */
  readonly onname: (known: KnownName | undefined) => void;
  readonly onrun: () => void;
}

export class CodeEditor {
  readonly #view: EditorView;
  /** The marked lines. */
  #wrong: number | undefined;
  #current: number | undefined;

  constructor(setup: EditorSetup) {
    const { parent, code, selection } = setup;
    this.#view = new EditorView({ parent, doc: code, selection, extensions: extensions(setup) });
  }

  focus(): void {
    this.#view.focus();
  }

  /** Applies an external change to the code. */
  follow(code: string): void {
    if (code !== this.#view.state.doc.toString()) this.#replace(code);
  }

  /** Replaces all code. The replacement can be undone. */
  replaceAll(code: string): void {
    this.#replace(code);
    this.focus();
  }

  /** Focuses the editor and selects a line, or the last line if `line` is out of range. */
  select(line: number): void {
    const { doc } = this.#view.state;
    const { from, to } = doc.line(Math.min(Math.max(line, 1), doc.lines));
    // Center the line, so that the page header does not cover it.
    const effects = EditorView.scrollIntoView(from, { y: 'center' });
    this.#view.dispatch({ selection: { anchor: from, head: to }, effects });
    this.focus();
  }

  /** Shows an error message below its line, and announces it to screen readers. */
  markWrong(wrong: WrongLine | undefined): void {
    const shown = wrong && this.#has(wrong.line) ? wrong : undefined;
    const said = shown ? [EditorView.announce.of(`Line ${shown.line}: ${shown.message}`)] : [];
    this.#view.dispatch({ effects: [markWrong.of(shown), ...said] });
    this.#wrong = shown?.line;
    this.reveal();
  }

  markCurrent(line: number | undefined): void {
    const shown = line !== undefined && this.#has(line) ? line : undefined;
    this.#view.dispatch({ effects: markCurrent.of(shown) });
    this.#current = shown;
    if (shown !== undefined) this.reveal();
  }

  /**
   * Scrolls a figure's current line, or else the line with an error, into view. Only the editor
   * scrolls, not the page, because the reader is watching the figure. The heights of wrapped lines
   * are estimates until they are drawn, so the position is checked again afterward.
   */
  reveal(retries = 3): void {
    this.#view.requestMeasure({
      key: this,
      read: (view) => {
        const line = this.#current ?? this.#wrong;
        return line !== undefined && this.#has(line) ? scrollTopFor(view, line) : undefined;
      },
      write: (scrollTop, { scrollDOM }) => {
        if (scrollTop === undefined) return;
        scrollDOM.scrollTop = scrollTop;
        if (retries > 0) requestAnimationFrame(() => this.reveal(retries - 1));
      },
    });
  }

  destroy(): void {
    this.#view.destroy();
  }

  #replace(code: string): void {
    this.#view.dispatch({ changes: { from: 0, to: this.#view.state.doc.length, insert: code } });
  }

  #has(line: number): boolean {
    return line >= 1 && line <= this.#view.state.doc.lines;
  }
}

/** Returns the scroll position that centers a line, or undefined if the line is already visible. */
function scrollTopFor(view: EditorView, line: number): number | undefined {
  const { top, bottom } = view.lineBlockAt(view.state.doc.line(line).from);
  const { scrollTop, clientHeight } = view.scrollDOM;
  if (top >= scrollTop && bottom + view.defaultLineHeight <= scrollTop + clientHeight)
    return undefined;
  return Math.min(top, (top + bottom - clientHeight) / 2);
}

function extensions({ label, describedBy, names, ...callbacks }: EditorSetup): Extension {
  const listener = EditorView.updateListener.of(({ docChanged, selectionSet, state }) => {
    const code = state.doc.toString();
    if (docChanged) callbacks.onchange(code);
    if (docChanged || selectionSet)
      callbacks.onname(nameAt(names(), code, state.selection.main.head));
  });
  return [
    runKeys(callbacks.onrun),
    tabWhileTyping(),
    keymap.of([...defaultKeymap, ...historyKeymap, ...searchKeymap]),
    history(),
    search({ top: true }),
    lineNumbers(),
    bracketMatching(),
    indentOnInput(),
    javascript({ typescript: true }),
    javascriptLanguage.data.of({
      autocomplete: (context: CompletionContext) => suggestions(names(), context),
    }),
    autocompletion({ selectOnOpen: false, icons: false }),
    // Keeps the cursor above the controls that Workspace.svelte pins to the bottom of the window.
    EditorView.cursorScrollMargin.of({ x: 5, y: 64 }),
    lineMarks,
    wrappedLines,
    codeLook,
    EditorView.contentAttributes.of({
      'aria-label': label,
      'aria-describedby': describedBy,
      tabindex: '0', // otherwise axe reports a scrollable region without keyboard access
    }),
    listener,
  ];
}

function tabWhileTyping(): Extension {
  let isTyping = false;
  const leave = () => {
    isTyping = false;
    return false;
  };
  return [
    EditorView.updateListener.of(({ transactions }) => {
      if (transactions.some((one) => one.isUserEvent('input'))) isTyping = true;
    }),
    EditorView.domEventHandlers({ focus: leave }),
    // Must precede the completion keymap, which would consume Escape.
    Prec.highest(
      keymap.of([
        { key: 'Escape', run: leave },
        { key: 'Tab', run: (view) => isTyping && (takeSuggestion(view) || indent(view)) },
      ]),
    ),
  ];
}

function indent(view: EditorView): boolean {
  const { from, to } = view.state.selection.main;
  if (from !== to) return indentMore(view);
  const { from: start } = view.state.doc.lineAt(from);
  view.dispatch(view.state.replaceSelection((from - start) % 2 === 0 ? '  ' : ' '), {
    userEvent: 'input.indent',
  });
  return true;
}

function suggestions(
  names: readonly KnownName[],
  context: CompletionContext,
): CompletionResult | null {
  const code = context.state.doc.toString();
  const word = context.matchBefore(/[\w$#]*/);
  const found = namesAfter(names, code, code.slice(0, context.pos));
  const offered = found ?? (context.explicit ? names : []);
  const isBegun = word !== null && (word.from < word.to || code[word.from - 1] === '.');
  if (offered.length === 0 || !(isBegun || context.explicit)) return null;
  return { from: word?.from ?? context.pos, options: offered.map(optionOf), validFor: /^[\w$#]*$/ };
}

function optionOf({ name, signature, message, of, type }: KnownName): Completion {
  // CodeMirror also offers the code's variables, and merges two options only if they look the same.
  if (type && !of) return { label: name };
  return {
    label: name,
    detail: signature.slice(name.length),
    info: message,
    type: of ? 'method' : 'function',
    boost: 1,
  };
}
