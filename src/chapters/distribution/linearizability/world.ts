// The world of the history editor, which consists of the calls being edited, and its state.

import { checkLinearizable, type Recorded, type Verdict } from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';
import {
  answered,
  type Calls,
  type End,
  type HistoryName,
  historyOf,
  moved,
  NAMED,
  within,
} from './calls.ts';
import { bestInstants, type Instants, type Zone, zonesOf } from './single-copy.ts';

export type EditorAction =
  | { readonly do: 'pick'; readonly name: HistoryName }
  /** Selects a history like `pick`, but leaves it unchecked. */
  | { readonly do: 'load'; readonly name: HistoryName }
  | { readonly do: 'check' }
  /** Sets the instant of a put, in tenths of a millisecond. */
  | { readonly do: 'place'; readonly put: number; readonly tenths: number }
  /** Moves one end of the call with the given index. */
  | { readonly do: 'move'; readonly call: number; readonly end: End; readonly byMs: number }
  /** Changes the result of a read. */
  | { readonly do: 'answer'; readonly call: number; readonly value: string | null };

/** Every event has the resulting instants. */
export type EditorEvent = { readonly instants: Instants } & (
  | { readonly type: 'history.edit'; readonly calls: Calls; readonly call?: number }
  | { readonly type: 'copy.place'; readonly put: number }
  | { readonly type: 'copy.sweep'; readonly zone: Zone }
  | { readonly type: 'check.verdict'; readonly verdict: Verdict }
);

export class EditorWorld {
  #calls: Calls = [];
  #instants: Instants = [];
  readonly #trace: (event: EditorEvent) => void;

  constructor({ trace }: Context<EditorEvent>) {
    this.#trace = (event) => {
      this.#instants = event.instants;
      trace(event);
    };
  }

  apply(action: EditorAction): void {
    if (action.do === 'pick' || action.do === 'load') this.#edit(NAMED[action.name]);
    if (action.do === 'load' || this.#calls.length === 0) return;
    if (action.do === 'place') {
      const ms = within(this.#calls[action.put]!, action.tenths / 10);
      const instants = this.#instants.with(action.put, ms);
      this.#trace({ type: 'copy.place', put: action.put, instants });
    } else if (action.do === 'move' || action.do === 'answer') {
      const calls =
        action.do === 'move'
          ? moved(this.#calls, action.call, action.end, action.byMs)
          : answered(this.#calls, action.call, action.value);
      if (!calls) return;
      this.#edit(calls, action.call);
      this.#check();
    } else this.#check();
  }

  #edit(calls: Calls, call?: number): void {
    this.#calls = calls;
    const instants = bestInstants(calls).with(1, calls[1]!.fromMs);
    this.#trace({ type: 'history.edit', calls, instants, ...(call !== undefined && { call }) });
  }

  /** Tries every instant for the second put, and then runs the checker. */
  #check(): void {
    const best = bestInstants(this.#calls);
    for (const zone of zonesOf(this.#calls, best[0]!))
      this.#trace({ type: 'copy.sweep', zone, instants: best.with(1, zone.toMs) });
    const verdict = checkLinearizable(historyOf(this.#calls));
    const instants = verdict.verdict === 'linearizable' ? best : this.#instants;
    this.#trace({ type: 'check.verdict', verdict, instants });
  }
}

export interface EditorState {
  readonly calls: Calls;
  readonly instants: Instants;
  /** Undefined until the history has been checked. */
  readonly verdict: Verdict | undefined;
}

export function project(state: EditorState, { event }: Recorded<EditorEvent>): EditorState {
  const { instants } = event;
  if (event.type === 'history.edit') return { calls: event.calls, instants, verdict: undefined };
  return { ...state, instants, ...(event.type === 'check.verdict' && { verdict: event.verdict }) };
}
