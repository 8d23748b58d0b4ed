// The steps and sentences of the history editor, which tries every instant for the second put.

import type { Descriptions } from '../../../kit/events/description.ts';
import {
  type Passage,
  STEPS_MAX,
  type StepDraft,
  type StepDrafts,
} from '../../../kit/play/steps.ts';
import { listText } from '../../../kit/text/format.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import { type Calls, callText } from './calls.ts';
import { copyOf } from './single-copy.ts';
import type { EditorAction, EditorEvent, EditorState } from './world.ts';

const SWEEP_MS = 2800;

export function narrate(passage: Passage<EditorAction, EditorState, EditorEvent>): StepDrafts {
  const isLinearizable = passage.after.verdict?.verdict === 'linearizable';
  const search = isLinearizable ? 'order' : 'none';
  // If there are too many zones for a step each, the verdict's step plays them all.
  const isDetail = passage.entries.length > STEPS_MAX;
  return passage.entries.map((at): StepDraft => {
    const { event } = at;
    const step = { caption: passage.describe(at), at: at.index + 1, focus: 'zones', code: search };
    if (event.type === 'copy.sweep') {
      const { fromMs, toMs, wrong } = event.zone;
      const reads = wrong.length > 1 ? `${wrong.length} reads` : `${wrong[0]?.client}’s read`;
      const phrase = `Changing x here ${wrong[0] ? `contradicts ${reads}` : 'explains every read'}`;
      const name = `${Math.round(fromMs)}–${Math.round(toMs)} ms`;
      return { ...step, name, phrase, legs: [at], motionMs: SWEEP_MS, isDetail };
    }
    if (event.type !== 'check.verdict')
      return { ...step, name: 'Edit', focus: 'copy', code: 'edit', isDetail: 'call' in event };
    const phrase = isDetail ? 'Every instant is tried in turn' : 'Back to an instant that works';
    const motion = { phrase, legs: passage.entries, motionMs: SWEEP_MS };
    return { ...step, name: 'Verdict', ...((isLinearizable || isDetail) && motion) };
  });
}

function outcomeOf(wrong: Calls): string {
  const reads = wrong.map(({ client, value }) => `${client}’s read of ${value ?? 'nothing'}`);
  if (reads.length === 0) return 'a single copy explains every read';
  return `${listText(reads)} ${reads.length > 1 ? 'are' : 'is'} wrong`;
}

function placementText({ calls, instants }: EditorState, put: number): string {
  return `x becomes ${calls[put]!.value} at ${instants[put]} ms, ${outcomeOf(copyOf(calls, instants).wrong)}.`;
}

export const EDITOR_EVENTS: Descriptions<EditorEvent, EditorState> = {
  'history.edit'({ calls, call = -1 }) {
    const edited = calls[call];
    return edited
      ? sentence`Now ${code(callText(edited))} starts at ${edited.fromMs} ms${edited.toMs ? `, and ends at ${edited.toMs} ms` : ''}.`
      : 'Each bar is an operation, from call to response. Can any instants explain every read?';
  },
  'copy.place': ({ put }, { state }) => `If ${placementText(state, put)}`,
  'copy.sweep'({ zone: { fromMs, toMs, wrong } }, { state }) {
    const [from, to] = [Math.round(fromMs), Math.round(toMs)];
    const when = from === to ? `at ${to}` : `between ${from} and ${to}`;
    return `If x becomes ${state.calls[1]!.value} ${when} ms, ${outcomeOf(wrong)}.`;
  },
  'check.verdict': ({ verdict }, { state }) =>
    verdict.verdict === 'linearizable'
      ? sentence`${{ concept: 'committed', text: 'Linearizable' }}: if ${placementText(state, 1)}`
      : sentence`${{ concept: 'corrupt', text: 'Not linearizable' }}: every choice of instants leaves a read wrong, so no single copy could have returned these results.`,
};
