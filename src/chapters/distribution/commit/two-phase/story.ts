// The narration of the two-phase commit figures. Faults can come in any order, so an action is
// divided wherever a phase begins. A step ends just before its messages arrive.

import { FIRST_CLIENT, type Recorded } from '../../../../kit/engine.ts';
import { type Passage, STEPS_MAX, type StepDraft } from '../../../../kit/play/steps.ts';
import { letterOf, lettersText } from '../../../../kit/text/nodes.ts';
import { PHASES, type Phase, phaseOf } from './phases.ts';
import { inDoubt, isDown, type TwoPhaseState } from './projection.ts';
import { type FigureEvent, isBetweenServers, PARTICIPANTS, type TwoPhaseAction } from './world.ts';

type TwoPhasePassage = Passage<TwoPhaseAction, TwoPhaseState, FigureEvent>;
type Entry = Recorded<FigureEvent>;

/** At this rate, a message travels for two seconds. */
const TICKS_PER_PLAYED_MS = 15;
const ARRIVAL_MS = 400;
const MOTION_MS_MAX = 3_000;

export function narrateTwoPhase(passage: TwoPhasePassage): StepDraft[] {
  const starts = phaseStarts(passage);
  let shown = passage.before;
  const steps = starts.map(({ entry, phase }, nth): StepDraft => {
    const part = passage.slice(entry.index, starts[nth + 1]?.entry.index);
    const last = part.entries.findLast(canEndStep) ?? entry;
    const playedMs = (last.timeTicks - entry.timeTicks) / TICKS_PER_PLAYED_MS;
    const isIdle = flying(shown).length === 0;
    shown = passage.stateAfter(last);
    return {
      ...PHASES[phase](part),
      name: phase,
      // Nothing moves before the phase unless a message is in flight, so that time is skipped.
      from: isIdle ? part.entries[1] : undefined,
      at: last,
      isContinuous: true,
      motionMs: Math.min(ARRIVAL_MS + playedMs, MOTION_MS_MAX),
    };
  });
  // An interrupted action has no outcome.
  if (passage.action.events !== undefined && steps.length > 0) return steps;
  const outcome = outcomeOf(passage);
  if (steps.length < 2) return [...steps, { ...outcome, name: 'Result', motionMs: 0 }];
  const overflow = steps.length > STEPS_MAX && { phrase: 'The servers continue', name: 'Result' };
  return [...steps.slice(0, -1), { ...steps.at(-1), ...overflow, ...outcome, isContinuous: false }];
}

/** Returns the first event of each phase. Simultaneous events share a phase. */
function phaseStarts(passage: TwoPhasePassage): { entry: Entry; phase: Phase }[] {
  const starts: { entry: Entry; phase: Phase }[] = [];
  for (const entry of passage.entries) {
    const phase = phaseOf(entry.event);
    const last = starts.at(-1);
    if (!phase || phase === last?.phase || entry.timeTicks === last?.entry.timeTicks) continue;
    const isAside = phase === 'Ask' && flying(passage.stateBefore(entry)).length > 0;
    if (!isAside) starts.push({ entry, phase });
  }
  return starts;
}

function flying({ cluster }: TwoPhaseState) {
  return cluster.network.messages.filter((one) => one.fate === 'flying' && isBetweenServers(one));
}

/** The clients are not drawn, and a delivery or a power cut belongs to the phase that it begins. */
function canEndStep({ event, node }: Entry): boolean {
  if (event.type === 'net.deliver' || event.type.startsWith('power')) return false;
  return event.type === 'net.send' || event.type === 'net.drop'
    ? isBetweenServers(event)
    : node < FIRST_CLIENT;
}

function outcomeOf(passage: TwoPhasePassage): StepDraft {
  const { action, after } = passage;
  const isAnyDown = after.cluster.nodes.some(({ id }) => isDown(after, id));
  const advice = isAnyDown ? ' Press a server that is off to restart it.' : '';
  if (action.do === 'pay' && !passage.find('two-phase.begin')) {
    const cause = isDown(after, action.coordinator) ? 'crashed' : 'restarted';
    const caption = `The transfer does not begin, because ${letterOf(action.coordinator)} has ${cause} since its client last heard from it.`;
    return { caption: caption + (advice || ' Send it again.') };
  }
  if (after.doubts.length > 0) {
    const doubt = `${lettersText(inDoubt(after))} voted yes but cannot commit or abort without the decision, so the locks stay.`;
    const isRefused =
      action.do === 'pay' && passage.find('two-phase.decide')?.event.commit === false;
    const caption = isRefused
      ? `The new transfer has aborted. The earlier one keeps its locks, because ${lettersText(inDoubt(after))} voted yes for it and cannot decide.`
      : doubt + advice;
    return { caption, focus: inDoubt(after).map((node) => `account-${node}`) };
  }
  const [ann, bob] = after.accounts.map(({ balance }) => balance);
  const balances = `Ann has $${ann}, and Bob has $${bob}.`;
  const ending = passage.all('two-phase.apply').at(-1) ?? passage.find('two-phase.decide');
  if (!ending) return { caption: `No participant is in doubt.${advice}` };
  const caption = ending.event.commit
    ? `Both servers promised before the decision, so the transfer has committed on both. ${balances}`
    : `The transfer has aborted, so it changed neither account. ${balances}${advice}`;
  return { caption, focus: PARTICIPANTS.map((node) => `account-${node}`) };
}
