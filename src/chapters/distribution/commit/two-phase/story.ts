// The narration of the two-phase commit figures.

import type { Recorded, WorldEvent } from '../../../../kit/engine.ts';
import {
  keySteps,
  type Passage,
  type StepDraft,
  type StepDrafts,
} from '../../../../kit/play/steps.ts';
import { letterOf, lettersText } from '../../../../kit/worlds/nodes.ts';
import { paymentText } from './actions.ts';
import { inDoubt, type TwoPhaseState } from './projection.ts';
import { PARTICIPANTS } from './world.ts';

type TwoPhasePassage = Passage<unknown, TwoPhaseState, WorldEvent>;

/** The weights of the events whose captions serve as steps. */
const WEIGHTS: Partial<Record<WorldEvent['type'], number>> = {
  'node.crash': 4,
  'two-phase.commit': 3,
  'two-phase.begin': 2,
  'two-phase.vote': 1,
};

export function narrateTwoPhase(passage: TwoPhasePassage): StepDrafts {
  const steps = keySteps(passage, (entry) => {
    const { event, node } = entry;
    const isDecisive =
      (event.type === 'node.start' && event.boot > 1) ||
      (event.type === 'net.drop' && event.reason === 'dropped by hand') ||
      (event.type === 'two-phase.decide' && !event.commit);
    const weight = isDecisive ? 4 : WEIGHTS[event.type];
    if (weight === undefined) return undefined;
    return { caption: captionOf(passage, entry), focus: `node-${node}`, weight };
  });
  return [...steps.map((step) => withItsMessages(passage, step)), outcomeOf(passage.after)];
}

function captionOf(passage: TwoPhasePassage, entry: Recorded<WorldEvent>): StepDraft['caption'] {
  const { event } = entry;
  const name = letterOf(entry.node);
  if (event.type === 'two-phase.begin')
    return `${name} asks ${lettersText(event.participants)} to prepare a transfer of ${paymentText(event)}.`;
  if (event.type === 'two-phase.vote' && event.refusal === undefined)
    return `${name} has locked its account and logged the transfer, so it votes yes. It is in doubt until it learns the decision.`;
  if (event.type === 'two-phase.commit')
    return `Every vote is yes, so ${name} logs its decision to commit, and sends it to the participants.`;
  const isLockedOut = passage.entries.some(
    (one) => one.event.type === 'two-phase.vote' && one.event.refusal === 'account is locked',
  );
  if (event.type === 'two-phase.decide' && isLockedOut)
    return `An earlier transfer still locks an account, so its participant votes no, and ${name} decides to abort.`;
  return passage.describe(entry);
}

/** Extends a step over the messages that its event sends. */
function withItsMessages({ entries, first }: TwoPhasePassage, step: StepDraft): StepDraft {
  let at = step.at as Recorded<WorldEvent>;
  for (const next of entries.slice(at.index + 1 - first)) {
    if (next.node !== at.node || next.timeTicks !== at.timeTicks) break;
    if (next.event.type === 'net.send') at = next;
    else if (next.event.type.startsWith('two-phase')) break;
  }
  return { ...step, at };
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
  return {
    caption: `No participant is in doubt${latest}.`,
    focus: PARTICIPANTS.map((node) => `node-${node}`),
  };
}

const OUTCOMES = {
  committed: 'the latest transfer has committed',
  aborted: 'the latest transfer has aborted',
  unknown: 'the latest client gave up without a response',
  pending: 'the latest client has no response yet',
};
