// The pace of a narration whose drawing moves only in legs and in continuous steps.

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
