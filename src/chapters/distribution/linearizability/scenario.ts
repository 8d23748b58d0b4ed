// Scenario for the history editor: the reader selects and edits a history, and the linearizability
// checker runs after each edit.

import { integer, matching, oneOf } from '../../../kit/play/action-schema.ts';
import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import { type HistoryName, LINE_MS, moved, NAMES } from './calls.ts';
import { EDITOR_EVENTS, narrate } from './story.ts';
import {
  type EditorAction,
  type EditorEvent,
  type EditorState,
  EditorWorld,
  project,
} from './world.ts';

const named = {
  label: ({ name }: { name: HistoryName }) => (name === 'No answer' ? 'No response' : name),
  fields: { name: oneOf(NAMES) },
};
const call = integer(0, 9);
/** One step makes the two reads of the initial history overlap. */
const STEP_MS = 3;
const VERBS = { call: 'starts', answer: 'ends' };

export const pick = (name: HistoryName): EditorAction => ({ do: 'pick', name });
export const LOAD: EditorAction = { do: 'load', name: 'New, then old' };
export const CHECK: EditorAction = { do: 'check' };
export const OVERLAP: EditorAction = { do: 'move', call: 3, end: 'call', byMs: -STEP_MS };

export const editor = defineScenario<EditorWorld, EditorAction, EditorState, EditorEvent>({
  id: 'linearizability',
  version: 2,
  script: [LOAD, CHECK, OVERLAP],
  create: (context) => new EditorWorld(context),
  actions: {
    pick: named,
    load: named,
    check: 'Try every instant',
    place: {
      label: ({ put, tenths }) => `Put ${put + 1} takes effect at ${tenths / 10} ms`,
      fields: { put: integer(0, 1), tenths: integer(0, 10 * (LINE_MS + 1)) },
    },
    move: {
      label: ({ call, end, byMs }) =>
        `Call ${call + 1} ${VERBS[end]} ${byMs < 0 ? 'earlier' : 'later'}`,
      fields: { call, end: oneOf(['call', 'answer']), byMs: integer(-LINE_MS, LINE_MS) },
    },
    answer: {
      label: ({ call, value }) => `Call ${call + 1} returns ${value ?? 'nothing'}`,
      fields: {
        call,
        value: (value): value is string | null => value === null || matching(/^\w{1,4}$/)(value),
      },
    },
  },
  initial: { calls: [], instants: [], verdict: undefined },
  project,
  opening: 'This history shows the operations of three clients and their results.',
  narrate,
  events: EDITOR_EVENTS,
  buttons: buttonsOf,
  poster: () => 1,
  prompt:
    'A single copy would change from 1 to 2 at one instant during a’s put. Drag that instant. Can you make both reads fit?',
});

/** Offers to check the history, and then to move its last read into and out of an overlap. */
function buttonsOf({ calls, verdict }: EditorState): ActionButton<EditorAction>[] {
  const call = calls.findLastIndex(({ kind }) => kind === 'get');
  const byMs = verdict?.verdict === 'linearizable' ? STEP_MS : -STEP_MS;
  const word = byMs > 0 ? 'later' : 'earlier';
  const label = `${calls[call]?.client ?? 'c'} starts ${word}`;
  const unavailable = moved(calls, call, 'call', byMs)
    ? undefined
    : `The read can’t start ${word}.`;
  return [
    { action: { do: 'check' }, unavailable: verdict && 'This history has been checked.' },
    { action: { do: 'move', call, end: 'call', byMs }, label, unavailable },
  ];
}
