// The narration of the two-phase commit figure.

import { letterOf, lettersText } from '../../../../kit/draw/nodes.ts';
import type { WorldEvent } from '../../../../kit/engine.ts';
import {
  keySteps,
  type Passage,
  type StepDraft,
  type StepDrafts,
} from '../../../../kit/play/steps.ts';
import { paymentText } from './actions.ts';
import { inDoubt, type TwoPhaseState } from './projection.ts';

/** The weights of the events whose captions serve as steps. */
const WEIGHTS: Partial<Record<WorldEvent['type'], number>> = {
  'node.crash': 4,
  'two-phase.commit': 3,
  'two-phase.begin': 2,
  'two-phase.vote': 1,
};

export function narrateTwoPhase(passage: Passage<unknown, TwoPhaseState, WorldEvent>): StepDrafts {
  const steps = keySteps(passage, (entry) => {
    const { event, node } = entry;
    const isDecisive =
      (event.type === 'node.start' && event.boot > 1) ||
      (event.type === 'net.drop' && event.reason === 'dropped by hand') ||
      (event.type === 'two-phase.decide' && !event.commit);
    const weight = isDecisive ? 4 : WEIGHTS[event.type];
    if (weight === undefined) return undefined;
    const caption =
      event.type === 'two-phase.begin'
        ? `${letterOf(node)} asks ${lettersText(event.participants)} to prepare a transfer of ${paymentText(event)}.`
        : passage.describe(entry);
    return { caption, focus: `node-${node}`, weight };
  });
  return [...steps, outcomeOf(passage.after)];
}

function outcomeOf(state: TwoPhaseState): StepDraft {
  const waiting = inDoubt(state);
  if (waiting.length > 0)
    return {
      caption: `${lettersText(waiting)} voted yes but cannot commit or abort without the decision, so the locks stay.`,
      focus: waiting.map((node) => `node-${node}`),
    };
  const outcome = state.requests.at(-1)?.outcome;
  const latest = outcome ? `, and ${OUTCOMES[outcome]}` : '';
  return { caption: `No participant is in doubt${latest}.`, focus: 'total' };
}

const OUTCOMES = {
  committed: 'the latest transfer has committed',
  aborted: 'the latest transfer has aborted',
  unknown: 'the latest client gave up without a response',
  'no answer yet': 'the latest client has no response yet',
};
