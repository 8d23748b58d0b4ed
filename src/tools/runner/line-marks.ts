// CodeMirror decorations for the line with an error, whose message appears below it, and for the
// line that is executing. Editing a line removes its decoration.

import {
  type Range,
  StateEffect,
  type StateEffectType,
  StateField,
  type Text,
} from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, WidgetType } from '@codemirror/view';

export interface WrongLine {
  /** 1-based. */
  readonly line: number;
  /** The error message. */
  readonly message: string;
}

export const markWrong = StateEffect.define<WrongLine | undefined>();
export const markCurrent = StateEffect.define<number | undefined>();

export const lineMarks = [
  marks(markCurrent, (line, doc) => lineAs('cm-current', line, doc)),
  marks(markWrong, ({ line, message }, doc) => [
    ...lineAs('cm-wrong', line, doc),
    Decoration.widget({ widget: new Message(message), block: true, side: 1 }).range(
      doc.line(line).to,
    ),
  ]),
];

function marks<T>(
  effect: StateEffectType<T | undefined>,
  draw: (value: T, doc: Text) => Range<Decoration>[],
): StateField<DecorationSet> {
  return StateField.define<DecorationSet>({
    create: () => Decoration.none,
    update(drawn, { changes, effects, startState, state }) {
      const asked = effects.find((one) => one.is(effect));
      if (asked)
        return Decoration.set(asked.value === undefined ? [] : draw(asked.value, state.doc));
      const isUntouched = (from: number) => {
        const line = startState.doc.lineAt(from);
        return changes.touchesRange(line.from, line.to) === false;
      };
      return changes.empty ? drawn : drawn.update({ filter: isUntouched }).map(changes);
    },
    provide: (field) => EditorView.decorations.from(field),
  });
}

function lineAs(name: string, line: number, doc: Text): Range<Decoration>[] {
  return [Decoration.line({ class: name }).range(doc.line(line).from)];
}

class Message extends WidgetType {
  readonly message: string;

  constructor(message: string) {
    super();
    this.message = message;
  }

  override eq(other: Message): boolean {
    return other.message === this.message;
  }

  override toDOM(): HTMLElement {
    const message = document.createElement('div');
    message.className = 'cm-message';
    message.textContent = this.message;
    return message;
  }
}
