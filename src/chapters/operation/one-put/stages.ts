// Divides an action into steps by the state of the cluster, so that a phrase is true whatever the
// reader has crashed, and wherever another fault ends the action.

import type { Recorded } from '../../../kit/engine.ts';
import { captionOf } from '../../../kit/play/caption.ts';
import type { Passage, StepDraft } from '../../../kit/play/steps.ts';
import { ms } from '../../../kit/worlds/time.ts';
import type { PutEvent } from './events.ts';
import type { PutState } from './projection.ts';
import type { PutAction } from './world.ts';

export type PutPassage = Passage<PutAction, PutState, PutEvent>;

/** A step that covers the events up to the last one before which `lastsWhile` holds. */
export interface Stage extends Pick<StepDraft, 'name' | 'caption' | 'focus' | 'code'> {
  readonly phrase: NonNullable<StepDraft['phrase']>;
  lastsWhile(state: PutState): boolean;
}

/** A longer wait is a timeout, during which the clock races. */
const TIMEOUT_TICKS_MIN = ms(10);
const TIMEOUT_MS = 1300;
/** The time for work that is not drawn. */
const UNSEEN_MS = 200;
const MOTION_MS = { min: 1800, max: 4500 };

/**
 * Omits the stages that cover no event. An unfinished stage has its phrase as its sentence.
 * @param slowdown the milliseconds of playback for each virtual one in which something travels
 */
export function stepsOf(passage: PutPassage, slowdown: number, stages: Stage[]): StepDraft[] {
  const { entries, first } = passage;
  // Simultaneous events appear together.
  let moments = entries.filter((entry, nth) => entry.timeTicks !== entries[nth + 1]?.timeTicks);
  const stateBefore = ({ timeTicks }: Recorded<unknown>): PutState =>
    passage.stateBefore(entries.find((entry) => entry.timeTicks === timeTicks)!);

  function weightOf(entry: Recorded<unknown>): number {
    const { flights, copies, beganTicks, nowTicks } = passage.stateBefore(entry);
    const ticks = entry.timeTicks - beganTicks - nowTicks;
    if (ticks > TIMEOUT_TICKS_MIN) return TIMEOUT_MS;
    const isSyncing = copies.some(({ layer, status }) => status === 'volatile' && layer !== 'log');
    const slowMs = (slowdown * ticks) / ms(1);
    return flights.length > 0 || isSyncing ? slowMs : Math.min(slowMs, UNSEEN_MS);
  }

  let from = 0;
  return stages.flatMap(({ lastsWhile, ...step }) => {
    const until = moments.findLast((moment) => lastsWhile(stateBefore(moment)));
    if (!until) return [];
    const played = entries.slice(from, until.index + 1 - first);
    moments = moments.slice(moments.indexOf(until) + 1);
    from += played.length;
    const totalMs = played.reduce((sum, entry) => sum + weightOf(entry), 0);
    const motionMs = Math.min(Math.max(totalMs, MOTION_MS.min), MOTION_MS.max);
    const isUnfinished =
      lastsWhile(passage.stateAfter(until)) && until.event.type !== 'put.blocked';
    const caption = isUnfinished ? [...captionOf(step.phrase), '.'] : step.caption;
    return { ...step, caption, until, weightOf, motionMs, isContinuous: true };
  });
}
