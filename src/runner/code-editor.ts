// CodeMirror as the editor of an exercise. Editor.svelte fetches it when the reader first uses it.
//
//     Tab        takes a suggestion, or indents, but only once something has been typed, and not
//                after Escape: who walks the page by Tab is never caught
//     Shift+Tab  is left to the browser
//     Enter      is always a new line, unless a suggestion was chosen with the arrow keys
//     Ctrl or Cmd + Enter runs the code

import {
  acceptCompletion,
  autocompletion,
  type CompletionContext,
  type CompletionResult,
  completionStatus,
  moveCompletionSelection,
} from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentMore } from '@codemirror/commands';
import { javascript, javascriptLanguage } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput } from '@codemirror/language';
import { search, searchKeymap } from '@codemirror/search';
import { type Extension, Prec } from '@codemirror/state';
import { EditorView, type KeyBinding, keymap, lineNumbers } from '@codemirror/view';
import { codeLook } from './code-look.ts';
import { type KnownName, nameAt, namesAfter } from './known-names.ts';
import { lineMarks, markCurrent, markWrong, type WrongLine } from './line-marks.ts';

export interface EditorSetup {
  readonly parent: HTMLElement;
  readonly code: string;
  /** Where the cursor is. */
  readonly selection: { readonly anchor: number; readonly head: number };
  /** What it is, for those who can't see that it is code, and the element that says more. */
  readonly label: string;
  readonly describedBy: string;
  readonly names: readonly KnownName[];
  readonly onchange: (code: string) => void;
  /** The cursor has come to a name that the exercise offers, or left it. */
  readonly onname: (known: KnownName | undefined) => void;
  readonly onrun: () => void;
}

export class CodeEditor {
  readonly #view: EditorView;

  constructor(setup: EditorSetup) {
    const { parent, code, selection } = setup;
    this.#view = new EditorView({ parent, doc: code, selection, extensions: extensions(setup) });
  }

  focus(): void {
    this.#view.focus();
  }

  /** Follows what has changed the code from outside. */
  follow(code: string): void {
    if (code !== this.#view.state.doc.toString()) this.#replace(code);
  }

  /** Undo brings back what was there. */
  replaceAll(code: string): void {
    this.#replace(code);
    this.focus();
  }

  /** Puts the focus on a line and selects it; the last one if there are fewer. */
  select(line: number): void {
    const { doc } = this.#view.state;
    const { from, to } = doc.line(Math.min(Math.max(line, 1), doc.lines));
    // In the middle, where the head of the page doesn't cover it.
    const effects = EditorView.scrollIntoView(from, { y: 'center' });
    this.#view.dispatch({ selection: { anchor: from, head: to }, effects });
    this.focus();
  }

  /** Shows the words below the line, and says them to those who can't see them. */
  markWrong(wrong: WrongLine | undefined): void {
    const shown = wrong && this.#has(wrong.line) ? wrong : undefined;
    const said = shown ? [EditorView.announce.of(`Line ${shown.line}: ${shown.say}`)] : [];
    this.#view.dispatch({ effects: [markWrong.of(shown), ...said] });
  }

  markCurrent(line: number | undefined): void {
    const shown = line !== undefined && this.#has(line) ? line : undefined;
    this.#view.dispatch({ effects: markCurrent.of(shown) });
    if (shown !== undefined) this.#show(shown);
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

  /** Scrolls the code and never the page, in which the reader looks at a figure. */
  #show(line: number): void {
    const { scrollDOM, state } = this.#view;
    const { top, bottom } = this.#view.lineBlockAt(state.doc.line(line).from);
    const { scrollTop, clientHeight } = scrollDOM;
    if (top < scrollTop || bottom > scrollTop + clientHeight)
      scrollDOM.scrollTop = (top + bottom - clientHeight) / 2;
  }
}

function extensions({ label, describedBy, names, ...told }: EditorSetup): Extension {
  const listener = EditorView.updateListener.of(({ docChanged, selectionSet, state }) => {
    const code = state.doc.toString();
    if (docChanged) told.onchange(code);
    if (docChanged || selectionSet) told.onname(nameAt(names, code, state.selection.main.head));
  });
  return [
    Prec.highest(keymap.of(runKeys(told.onrun))),
    tabWhileTyping(),
    keymap.of([...defaultKeymap, ...historyKeymap, ...searchKeymap]),
    history(),
    search({ top: true }),
    lineNumbers(),
    bracketMatching(),
    indentOnInput(),
    javascript({ typescript: true }),
    javascriptLanguage.data.of({
      autocomplete: (context: CompletionContext) => suggestions(names, context),
    }),
    autocompletion({ selectOnOpen: false, icons: false }),
    lineMarks,
    codeLook,
    EditorView.contentAttributes.of({
      'aria-label': label,
      'aria-describedby': describedBy,
      tabindex: '0', // without it, axe takes the code for a scrolled box that no key reaches
    }),
    listener,
  ];
}

function runKeys(onrun: () => void): KeyBinding[] {
  const run = () => {
    onrun();
    return true;
  };
  return ['Ctrl-Enter', 'Mod-Enter'].map((key) => ({ key, run }));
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
    // Before those of the suggestions, which would keep Escape to themselves.
    Prec.highest(
      keymap.of([
        { key: 'Escape', run: leave },
        { key: 'Tab', run: (view) => isTyping && (takeSuggestion(view) || indent(view)) },
      ]),
    ),
  ];
}

/** The one that was chosen, or else the first. */
function takeSuggestion(view: EditorView): boolean {
  if (completionStatus(view.state) !== 'active') return false;
  return acceptCompletion(view) || (moveCompletionSelection(true)(view) && acceptCompletion(view));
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
  const word = context.matchBefore(/[\w$]*/);
  const found = namesAfter(names, code, code.slice(0, context.pos));
  const offered = found ?? (context.explicit ? names : []);
  const isBegun = word !== null && (word.from < word.to || code[word.from - 1] === '.');
  if (offered.length === 0 || !(isBegun || context.explicit)) return null;
  const options = offered.map(({ name, signature, say, of }) => ({
    label: name,
    detail: signature.slice(name.length),
    info: say,
    type: of ? 'method' : 'function',
    boost: 1,
  }));
  return { from: word?.from ?? context.pos, options, validFor: /^[\w$]*$/ };
}
