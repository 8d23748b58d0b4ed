// The pace of a narration whose drawing moves only in legs and in continuous steps.

import type { StepDraft, StepDrafts } from '../../kit/play/steps.ts';

/** A single trip ends shortly before its phrase, so that the reader sees the object in place. */
const TRIP_MS = 1600;
/** The time that several legs share. */
const SERIES_MS = 2700;

/**
 * Gives each step that moves the time to travel. Any other step shows its result and its sentence at
 * once, also if it has a phrase but a power cut or an empty store has left it without legs.
 */
export function paced(drafts: StepDrafts): StepDraft[] {
  return drafts
    .filter((draft) => !!draft)
    .map((draft) =>
      draft.isContinuous || draft.legs?.some(Boolean)
        ? { motionMs: (draft.legs?.length ?? 0) > 1 ? SERIES_MS : TRIP_MS, ...draft }
        : { ...draft, phrase: undefined, motionMs: 0 },
    );
}
