// The pace of a narration whose drawing moves only in legs and in continuous steps.

import type { AnyPlayer } from '../../play/player.svelte.ts';
import type { StepDraft, StepDrafts } from '../../play/steps.ts';

/** The objects arrive shortly before the phrase ends, so that the reader sees them in place. */
const TRAVEL_MS = 1600;

/**
 * Gives each step that moves the time to travel. Any other step shows its result and its sentence at
 * once, also if it has a phrase but a power cut or an empty store has left it without legs.
 */
export function paced(drafts: StepDrafts): StepDraft[] {
  return drafts
    .filter((draft) => !!draft)
    .map((draft) =>
      draft.isContinuous || draft.legs?.some(Boolean)
        ? { motionMs: TRAVEL_MS, ...draft }
        : { ...draft, phrase: undefined, motionMs: 0 },
    );
}

/**
 * Reports whether a continuous step is current but has not moved yet, which lasts one frame. The
 * step's motion must take at least as long as its phrase, because a pause after it looks the same.
 */
export function isAboutToMove({ step, between, isMoving, isStill }: AnyPlayer): boolean {
  return isMoving && !isStill && !between && step?.isContinuous === true;
}
