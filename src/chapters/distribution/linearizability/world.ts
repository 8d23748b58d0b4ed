// The world of the history editor, which consists of the calls being edited, and its state.

import {
  checkLinearizable,
  type Operation,
  type Recorded,
  type Verdict,
} from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';
import {
  answered,
  type EditableCall,
  type End,
  type HistoryName,
  historyOf,
  moved,
  NAMED,
} from './calls.ts';

export type EditorAction =
  | { readonly do: 'pick'; readonly name: HistoryName }
  /** Selects a history like `pick`, but leaves it unchecked. */
  | { readonly do: 'load'; readonly name: HistoryName }
  | { readonly do: 'check' }
  /** Moves one end of the call with the given index. */
  | { readonly do: 'move'; readonly call: number; readonly end: End; readonly byMs: number }
  /** Changes the result of a read. */
  | { readonly do: 'answer'; readonly call: number; readonly value: string | null };

export type EditorEvent =
  | { readonly type: 'history.pick'; readonly name: HistoryName; readonly calls: Calls }
  | {
      readonly type: 'history.move';
      readonly call: number;
      readonly end: End;
      readonly calls: Calls;
    }
  | { readonly type: 'history.answer'; readonly call: number; readonly calls: Calls }
  | { readonly type: 'check.verdict'; readonly verdict: Verdict };

type Calls = readonly EditableCall[];

export class EditorWorld {
  #calls: Calls = [];
  readonly #trace: (event: EditorEvent) => void;

  constructor({ trace }: Context<EditorEvent>) {
    this.#trace = trace;
  }

  apply(action: EditorAction): void {
    if (action.do !== 'check') {
      const event = this.#edit(action);
      if (event === undefined) return;
      this.#calls = event.calls;
      this.#trace(event);
    }
    if (action.do === 'load') return;
    this.#trace({ type: 'check.verdict', verdict: checkLinearizable(historyOf(this.#calls)) });
  }

  /** Applies an edit, and ignores an invalid one. */
  #edit(
    action: Exclude<EditorAction, { do: 'check' }>,
  ): Exclude<EditorEvent, { type: 'check.verdict' }> | undefined {
    if (action.do === 'pick' || action.do === 'load')
      return { type: 'history.pick', name: action.name, calls: NAMED[action.name] };
    if (action.do === 'answer') {
      const calls = answered(this.#calls, action.call, action.value);
      return calls && { type: 'history.answer', call: action.call, calls };
    }
    const { call, end, byMs } = action;
    const calls = moved(this.#calls, call, end, byMs);
    return calls && { type: 'history.move', call, end, calls };
  }
}

export interface EditorState {
  readonly calls: Calls;
  readonly operations: readonly Operation[];
  /** Undefined until the history has been checked. */
  readonly verdict: Verdict | undefined;
}

export function project(state: EditorState, { event }: Recorded<EditorEvent>): EditorState {
  if (event.type === 'check.verdict') return { ...state, verdict: event.verdict };
  const { calls } = event;
  return { calls, operations: historyOf(calls), verdict: undefined };
}
