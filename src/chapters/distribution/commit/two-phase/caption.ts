// The narration and the event captions of the two-phase commit figure.

import { letterOf } from '../../../../kit/draw/nodes.ts';
import type { Recorded, RefusalReason, TwoPhaseEvent, WorldEvent } from '../../../../kit/engine.ts';
import { describeEvent } from '../../../../kit/events/describe.ts';
import type { Caption, CaptionPart } from '../../../../kit/play/caption.ts';
import { sentence } from '../../../../kit/play/sentence.ts';
import {
  keySteps,
  type Passage,
  type StepDraft,
  type StepDrafts,
} from '../../../../kit/play/steps.ts';
import { listText } from '../../../../kit/ui/format.ts';
import { accountName, namedNote, paymentText } from './actions.ts';
import { holderOf, inDoubt, type TwoPhaseState } from './projection.ts';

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
    const caption = twoPhaseCaption(entry, passage.stateAfter(entry));
    return { caption, focus: `node-${node}`, weight };
  });
  return [...steps, outcomeOf(passage.after)];
}

function outcomeOf(state: TwoPhaseState): StepDraft {
  const waiting = inDoubt(state);
  if (waiting.length > 0)
    return {
      caption: `${listText(waiting.map(letterOf))} voted yes but cannot commit or abort without the decision, so the locks stay.`,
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

export function twoPhaseCaption(entry: Recorded<WorldEvent>, state: TwoPhaseState): Caption {
  const { event, node } = entry;
  return event.type.startsWith('two-phase.')
    ? captionOf(event as TwoPhaseEvent, node, state)
    : describeEvent(entry, []).map(withNames);
}

/** Replaces the account IDs in a caption with names. */
function withNames(part: CaptionPart): CaptionPart {
  return typeof part === 'object' && 'code' in part ? { code: namedNote(part.code) } : part;
}

const REFUSALS: Readonly<Record<RefusalReason, string>> = {
  'no such account': 'it has no such account',
  'account is locked': 'another transaction has locked the account',
  'not enough money': 'there isn’t enough money in the account',
};

function captionOf(event: TwoPhaseEvent, node: number, state: TwoPhaseState): Caption {
  const who = letterOf(node);
  switch (event.type) {
    case 'two-phase.ask':
      return [`Client ${who} wants to transfer ${paymentText(event)}.`];
    case 'two-phase.answer':
      return answerCaption(event.outcome, who);
    case 'two-phase.coordinate':
      return event.committed.length === 0
        ? [
            `${who} is ready to coordinate. It presumes that any transaction missing from its log has aborted.`,
          ]
        : [`${who} finds a commit in its log, and will resend the decision to the participants.`];
    case 'two-phase.begin':
      return [
        `${who} asks ${event.participants.map(letterOf).join(' and ')} to prepare a transfer of ${paymentText(event)}.`,
      ];
    case 'two-phase.decide':
      return event.commit
        ? sentence`Every participant voted yes. ${who} logs its decision to commit, which isn’t ${{ concept: 'durable' }} yet.`
        : [`${who} decides to abort because ${event.reason}. Aborts are not logged.`];
    case 'two-phase.commit':
      return sentence`The decision is durable on ${who}’s disk, so the transfer is now ${{ concept: 'committed' }}.`;
    case 'two-phase.end':
      return [
        `Every participant has acknowledged the commit, so ${who} can forget the transaction.`,
      ];
    default:
      return participantCaption(event, node, state);
  }
}

function answerCaption(outcome: 'committed' | 'aborted' | 'unknown', who: string): Caption {
  return outcome === 'unknown'
    ? [`Client ${who} gives up without knowing the outcome of its transfer.`]
    : [`Client ${who} learns that its transfer is ${outcome}.`];
}

type OfParticipant = Extract<
  TwoPhaseEvent,
  { type: `two-phase.${'recover' | 'prepare' | 'vote' | 'inquire' | 'apply'}` }
>;

function participantCaption(
  event: OfParticipant,
  node: number,
  { transactions }: TwoPhaseState,
): Caption {
  const who = letterOf(node);
  switch (event.type) {
    case 'two-phase.recover':
      return event.inDoubt.length === 0
        ? [`${who} has recovered its accounts from its log.`]
        : [
            `${who} finds a prepared transaction in its log. It is in doubt, so its accounts stay locked.`,
          ];
    case 'two-phase.prepare': {
      const { from = 0, to = 0 } = transactions.find(({ id }) => id === event.transaction) ?? {};
      const its = [from, to].filter((account) => holderOf(account) === node).map(accountName);
      return [`${who} locks ${its.join(' and ')} and logs a prepare record.`];
    }
    case 'two-phase.vote':
      return event.refusal === undefined
        ? [`The prepare record is durable, so ${who} votes yes. It is now in doubt.`]
        : [`${who} votes no: ${REFUSALS[event.refusal]}.`];
    case 'two-phase.inquire':
      return [`${who} is still in doubt, so it asks for the decision.`];
    case 'two-phase.apply':
      return event.commit
        ? [`${who} is told to commit. It changes its balance and unlocks the account.`]
        : [`${who} is told to abort. It unlocks the account; no money has moved.`];
  }
}
