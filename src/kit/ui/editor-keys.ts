// The key commands that the code editor and the SQL editor share.

import {
  acceptCompletion,
  completionStatus,
  moveCompletionSelection,
} from '@codemirror/autocomplete';
import { type Extension, Prec } from '@codemirror/state';
import { type EditorView, keymap } from '@codemirror/view';

/** Calls `onrun` for Ctrl or Cmd + Enter. */
export function runKeys(onrun: () => void): Extension {
  const run = (): boolean => {
    onrun();
    return true;
  };
  return Prec.highest(keymap.of(['Ctrl-Enter', 'Mod-Enter'].map((key) => ({ key, run }))));
}

/** Accepts the selected completion, or else the first one. */
export function takeSuggestion(view: EditorView): boolean {
  if (completionStatus(view.state) !== 'active') return false;
  return acceptCompletion(view) || (moveCompletionSelection(true)(view) && acceptCompletion(view));
}
