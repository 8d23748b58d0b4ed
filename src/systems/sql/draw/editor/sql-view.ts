// The CodeMirror view of SqlEditor.svelte, which loads it on first use. Tab accepts a completion if
// one is offered, and otherwise moves the focus.

import { autocompletion, closeCompletion, currentCompletions } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { bracketMatching } from '@codemirror/language';
import { Compartment, type Extension, StateEffect, StateField, type Text } from '@codemirror/state';
import {
  Decoration,
  type DecorationSet,
  EditorView,
  keymap,
  placeholder,
  tooltips,
  type ViewUpdate,
} from '@codemirror/view';
import { codeLook } from '../../../../kit/ui/code-look.ts';
import { runKeys, takeSuggestion } from '../../../../kit/ui/editor-keys.ts';
import type { Tables, TextError } from '../../answer-schema.ts';
import { sqlLanguage } from './language.ts';

interface Setup {
  readonly parent: HTMLElement;
  /** The field whose text, selection, name, placeholder and focus the view takes over. */
  readonly field: HTMLTextAreaElement;
  /** Called for the reader's edits only. */
  readonly onedit: (text: string) => void;
  readonly onrun: () => void;
}

const setError = StateEffect.define<TextError | undefined>();

/** Any edit removes the mark, because the error may no longer apply. */
const errorMark = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(mark, { docChanged, effects, newDoc }) {
    const effect = effects.find((one) => one.is(setError));
    if (effect) return markOf(effect.value, newDoc);
    return docChanged ? Decoration.none : mark;
  },
  provide: (field) => EditorView.decorations.from(field),
});

export class SqlView {
  readonly #view: EditorView;
  readonly #language = new Compartment();
  readonly #tooltips = new Compartment();

  constructor({ parent, field, onedit, onrun }: Setup) {
    const hasFocus = document.activeElement === field;
    this.#view = new EditorView({
      parent,
      doc: field.value,
      selection: { anchor: field.selectionStart, head: field.selectionEnd },
      extensions: [
        runKeys(() => {
          closeCompletion(this.#view);
          onrun();
        }),
        keymap.of([{ key: 'Tab', run: takeSuggestion }, ...defaultKeymap, ...historyKeymap]),
        history(),
        bracketMatching(),
        this.#language.of([]),
        autocompletion({ selectOnOpen: false, icons: false, filterStrict: true }),
        EditorView.updateListener.of(closeIfTypedInFull),
        this.#tooltips.of(tooltipsFor(parent)),
        EditorView.domEventHandlers({
          focus: (_, view) =>
            view.dispatch({ effects: this.#tooltips.reconfigure(tooltipsFor(parent)) }),
        }),
        placeholder(field.placeholder),
        errorMark,
        codeLook,
        EditorView.lineWrapping,
        EditorView.contentAttributes.of({ 'aria-label': field.ariaLabel ?? '', tabindex: '0' }),
        EditorView.updateListener.of(({ docChanged, state, transactions }) => {
          if (docChanged && !transactions.some((one) => one.isUserEvent('follow')))
            onedit(state.doc.toString());
        }),
      ],
    });
    if (hasFocus) this.focus();
  }

  focus(): void {
    this.#view.focus();
  }

  /** Applies an external change to the text. The reader can undo it. */
  follow(text: string): void {
    const { state } = this.#view;
    const insert = state.toText(text);
    if (state.doc.eq(insert)) return;
    const changes = { from: 0, to: state.doc.length, insert };
    this.#view.dispatch({ changes, selection: { anchor: 0 }, userEvent: 'follow' });
  }

  setTables(tables: Tables): void {
    this.#view.dispatch({ effects: this.#language.reconfigure(sqlLanguage(tables)) });
  }

  /** Marks an error, and scrolls the editor, but not the page, to its line. */
  markError(error: TextError | undefined): void {
    const view = this.#view;
    view.dispatch({ effects: setError.of(error) });
    const mark = view.state.field(errorMark).iter();
    if (!mark.value) return;
    const { bottom } = view.lineBlockAt(mark.from);
    view.scrollDOM.scrollTop = bottom + view.defaultLineHeight - view.scrollDOM.clientHeight;
  }

  destroy(): void {
    this.#view.destroy();
  }
}

/**
 * A figure clips its contents, and the list of completions can be taller than the editor. The list
 * therefore belongs to the page, unless the figure covers the page.
 */
function tooltipsFor(editor: HTMLElement): Extension {
  return tooltips({ parent: editor.closest<HTMLElement>('[popover]') ?? document.body });
}

/** The list has nothing to add to a word that is complete, and could cover the Run button. */
function closeIfTypedInFull({ state, view }: ViewUpdate): void {
  const { head } = state.selection.main;
  const isTyped = currentCompletions(state).map(
    ({ label }) =>
      state.sliceDoc(Math.max(head - label.length, 0), head).toLowerCase() === label.toLowerCase(),
  );
  if (isTyped.includes(true)) closeCompletion(view);
}

/** Marks the token at the error. If the text ends too early, that is its last token. */
function markOf(error: TextError | undefined, doc: Text): DecorationSet {
  if (error?.offset === undefined) return Decoration.none;
  const tokens = doc.toString().matchAll(/'[^'\n]*'?|"[^"\n]*"?|[\p{L}\d_]+|::|\S/gu);
  let range: [from: number, to: number] | undefined;
  for (const { 0: token, index } of tokens) {
    range = [index, index + token.length];
    if (range[1] > error.offset) break;
  }
  const mark = Decoration.mark({ class: 'cm-error', attributes: { title: error.message } });
  return range ? Decoration.set(mark.range(...range)) : Decoration.none;
}
