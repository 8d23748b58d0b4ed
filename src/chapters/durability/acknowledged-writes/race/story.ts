// The steps of the race. Its phases are spans of virtual time, and a power cut may end any of them.

import type { Passage, StepDraft, StepDrafts } from '../../../../kit/play/steps.ts';
import { code, sentence } from '../../../../kit/text/sentence.ts';
import type { RaceState } from './projection.ts';
import { RACE_TICKS, type RaceAction, type RaceEvent } from './world.ts';

const [NONE, NORMAL, FULL] = [code('none'), code('normal'), code('full')];
const PHASE_MS = 2400;

/** The first phase is the shortest, so that the first orders are slow enough to follow. */
const PHASES: readonly (StepDraft & { readonly endTicks: number })[] = [
  {
    endTicks: 40,
    name: 'Start',
    phrase: 'Each square is one order',
    caption:
      'Each square is an order, and each dot is an acknowledgment. A client sends its next order as soon as the last one is acknowledged.',
  },
  {
    endTicks: 100,
    name: 'full',
    phrase: sentence`${FULL} syncs first, and risks nothing`,
    caption: sentence`With ${FULL}, every client waits for a sync, so no acknowledged order is at risk. Orders that wait together share one sync.`,
    focus: 'full',
  },
  {
    endTicks: 143,
    name: 'normal',
    phrase: sentence`${NORMAL} stalls for a periodic sync`,
    caption: sentence`With ${NORMAL}, orders are at risk until a timer starts a sync. New orders have to wait while that sync runs.`,
    focus: 'normal',
  },
  {
    endTicks: 183,
    name: 'none',
    phrase: sentence`${NONE} never waits, and risks everything`,
    caption: sentence`With ${NONE}, no order waits for the disk, so this store acknowledges the most orders. All of them are at risk.`,
    focus: 'none',
  },
  {
    endTicks: RACE_TICKS,
    name: 'Finish',
    phrase: 'Cut the power at any moment',
    caption:
      'A store that syncs less often acknowledges more orders, but a power cut may lose those in the page cache. Cut the power.',
  },
];

export function narrate({
  action,
  entries,
  after,
}: Passage<RaceAction, RaceState, RaceEvent>): StepDrafts {
  if (action.do === 'cut') return [lossesIn(after)];
  return PHASES.map(({ endTicks, ...step }, nth) => {
    const startTicks = PHASES[nth - 1]?.endTicks ?? -1;
    const at = entries.findLast(({ timeTicks }) => timeTicks <= endTicks);
    if (!at || at.timeTicks <= startTicks) return undefined;
    const share = (at.timeTicks - startTicks) / (endTicks - startTicks);
    return { ...step, at, isContinuous: true, motionMs: share * PHASE_MS };
  });
}

function lossesIn({ lanes }: RaceState): StepDraft {
  const [none = '', normal = '', full = ''] = lanes.map(
    (lane) => `${lane.lost} of ${lane.acknowledged}`,
  );
  const caption = sentence`In the worst case, this power cut loses ${none} acknowledged orders with ${NONE}, ${normal} with ${NORMAL}, and ${full} with ${FULL}.`;
  return { name: 'Power cut', caption, focus: 'losses', motionMs: 0 };
}
