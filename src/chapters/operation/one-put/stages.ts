// Divides an action into steps by the state of the cluster, so that a phrase is true whatever the
// reader has crashed, and wherever another fault ends the action.

import type { Recorded } from '../../../kit/engine.ts';
import type { Passage, StepDraft } from '../../../kit/play/steps.ts';
import { captionOf } from '../../../kit/text/caption.ts';
import { ms } from '../../../kit/text/time.ts';
import type { PutEvent } from './events.ts';
import type { PutState } from './projection.ts';
import type { PutAction } from './world.ts';

export type PutPassage = Passage<PutAction, PutState, PutEvent>;

/** A step that covers `from`, and the events up to the last one before which `lastsWhile` holds. */
export interface Stage extends Pick<StepDraft, 'name' | 'caption' | 'from' | 'focus' | 'code'> {
  readonly phrase: NonNullable<StepDraft['phrase']>;
  readonly motionMsMax?: number;
  lastsWhile(state: PutState): boolean;
}

/** A longer wait is a timeout, during which the clock races. */
const TIMEOUT_TICKS_MIN = ms(10);
/** A timeout plays as long as a message that takes this time, and so does work that is not drawn. */
const WEIGHTS = { timeout: ms(1.2), unseen: ms(0.15) };
/** One virtual millisecond plays for almost three seconds, within the limits of a step. */
const PLAYED_MS_PER_TICK = 2800 / ms(1);
const MOTION_MS_MIN = 1800;

/** Omits the stages that cover no event. An unfinished stage has its phrase as its sentence. */
export function stepsOf(passage: PutPassage, stages: readonly Stage[]): StepDraft[] {
  const { entries, first } = passage;
  // Simultaneous events appear together.
  let moments = entries.filter((entry, nth) => entry.timeTicks !== entries[nth + 1]?.timeTicks);
  const stateBefore = ({ timeTicks }: Recorded<unknown>): PutState =>
    passage.stateBefore(entries.find((entry) => entry.timeTicks === timeTicks)!);

  function weightOf(entry: Recorded<unknown>): number {
    const { flights, copies, beganTicks, nowTicks } = passage.stateBefore(entry);
    const ticks = entry.timeTicks - beganTicks - nowTicks;
    if (ticks > TIMEOUT_TICKS_MIN) return WEIGHTS.timeout;
    const isSyncing = copies.some(({ layer, status }) => status === 'volatile' && layer !== 'log');
    return flights.length > 0 || isSyncing ? ticks : Math.min(ticks, WEIGHTS.unseen);
  }

  let from = 0;
  return stages.flatMap(({ lastsWhile, motionMsMax = 3000, ...step }) => {
    const at =
      moments.findLast((moment) => lastsWhile(stateBefore(moment))) ??
      moments.find((moment) => moment === step.from);
    if (!at) return [];
    const played = entries.slice(from, at.index + 1 - first);
    moments = moments.slice(moments.indexOf(at) + 1);
    from += played.length;
    const slowMs = PLAYED_MS_PER_TICK * played.reduce((sum, entry) => sum + weightOf(entry), 0);
    const motionMs = Math.min(Math.max(slowMs, MOTION_MS_MIN), motionMsMax);
    const isUnfinished = lastsWhile(passage.stateAfter(at)) && at.event.type !== 'put.blocked';
    const caption = isUnfinished ? [...captionOf(step.phrase), '.'] : step.caption;
    return { ...step, caption, at, weightOf, motionMs, isContinuous: true };
  });
}
