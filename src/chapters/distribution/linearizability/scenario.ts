// Scenario for the history editor: the reader selects and edits a history, and the linearizability
// checker runs after each edit.

import {
  checkLinearizable,
  type Operation,
  type Recorded,
  type Verdict,
} from '../../../kit/engine.ts';
import { actionParser, integer, matching, oneOf } from '../../../kit/play/action-schema.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { ActionButton, Context, Scenario } from '../../../kit/play/scenario.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import {
  answered,
  callText,
  type EditableCall,
  type End,
  type HistoryName,
  historyOf,
  LINE_MS,
  moved,
  NAMED,
  NAMES,
} from './calls.ts';
import { verdictCaption, verdictSteps } from './verdict.ts';

export type BenchAction =
  | { readonly do: 'pick'; readonly name: HistoryName }
  /** Selects a history like `pick`, but leaves it unchecked. */
  | { readonly do: 'load'; readonly name: HistoryName }
  | { readonly do: 'check' }
  /** Moves one end of the call with the given index. */
  | { readonly do: 'move'; readonly call: number; readonly end: End; readonly byMs: number }
  /** Changes the result of a read. */
  | { readonly do: 'answer'; readonly call: number; readonly value: string | null };

export type BenchEvent =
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

export interface BenchState {
  readonly name: HistoryName | undefined;
  readonly calls: Calls;
  readonly operations: readonly Operation[];
  /** Undefined until the history has been checked. */
  readonly verdict: Verdict | undefined;
}

/** The scenario's world, which consists of the calls being edited. */
export class Bench {
  #calls: Calls = [];
  readonly #trace: (event: BenchEvent) => void;

  constructor({ trace }: Context<BenchEvent>) {
    this.#trace = trace;
  }

  apply(action: BenchAction): void {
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
    action: Exclude<BenchAction, { do: 'check' }>,
  ): Exclude<BenchEvent, { type: 'check.verdict' }> | undefined {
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

export type BenchScenario = Scenario<Bench, BenchAction, BenchState, BenchEvent>;

const EMPTY: BenchState = { name: undefined, calls: [], operations: [], verdict: undefined };

export const bench: BenchScenario = {
  id: 'linearizability',
  version: 1,
  seed: 1,
  script: [
    { do: 'load', name: 'New, then old' },
    { do: 'check' },
    { do: 'move', call: 3, end: 'call', byMs: -3 },
  ],
  create: (context) => new Bench(context),
  apply: (world, action) => world.apply(action),
  initial: EMPTY,
  project,
  opening: ['This history shows the operations of three clients and their results.'],
  caption,
  narrate,
  label,
  buttons: (state) => [
    checkButton(state),
    ...NAMES.map((name) => ({ action: { do: 'pick', name } }) as const),
  ],
  parse: actionParser<BenchAction>({
    pick: { name: oneOf(NAMES) },
    load: { name: oneOf(NAMES) },
    check: {},
    move: { call: integer(0, 9), end: oneOf(['call', 'answer']), byMs: integer(-LINE_MS, LINE_MS) },
    answer: {
      call: integer(0, 9),
      value: (value): value is string | null => value === null || matching(/^\w{1,4}$/)(value),
    },
  }),
  poster: () => 1,
  prompt: () => [
    'While client a writes 2, client b reads the new value, and then c reads the old one. Press “Check” to look for an order that explains this.',
  ],
};

export function checkButton({ verdict }: BenchState): ActionButton<BenchAction> {
  return { action: { do: 'check' }, unavailable: verdict && 'This history has been checked.' };
}

function project(state: BenchState, { event }: Recorded<BenchEvent>): BenchState {
  if (event.type === 'check.verdict') return { ...state, verdict: event.verdict };
  const { calls } = event;
  const name = event.type === 'history.pick' ? event.name : state.name;
  return { name, calls, operations: historyOf(calls), verdict: undefined };
}

function caption({ event }: Recorded<BenchEvent>, state: BenchState): Caption {
  switch (event.type) {
    case 'history.pick':
      return [
        'Each bar is an operation, from call to response. Is there an order that explains every result?',
      ];
    case 'history.move': {
      const call = event.calls[event.call] as EditableCall;
      const ms = event.end === 'call' ? call.fromMs : call.toMs;
      const what = event.end === 'call' ? 'starts' : 'ends';
      return [{ code: callText(call) }, ` now ${what} at ${ms} ms.`];
    }
    case 'history.answer':
      return sentence`The read now has a different result: ${code(callText(event.calls[event.call] as EditableCall))}.`;
    case 'check.verdict':
      return verdictCaption(event.verdict, state.operations);
  }
}

function label(action: BenchAction): string {
  if (action.do === 'check') return 'Check';
  if ('name' in action) return action.name === 'No answer' ? 'No response' : action.name;
  if (action.do === 'answer') return `Call ${action.call + 1} returns ${action.value ?? 'nothing'}`;
  return `Call ${action.call + 1} ${action.end === 'call' ? 'starts' : 'ends'} ${action.byMs < 0 ? 'earlier' : 'later'}`;
}

function narrate(passage: Passage<BenchAction, BenchState, BenchEvent>): StepDrafts {
  const edit = passage.entries.find(({ event }) => event.type !== 'check.verdict');
  const { verdict, operations } = passage.after;
  const edited = edit && { caption: caption(edit, passage.after), at: edit, focus: 'history' };
  if (!verdict) return [edited ?? { caption: 'The history is unchanged.', focus: 'history' }];
  return [edited, ...verdictSteps(verdict, operations)];
}
