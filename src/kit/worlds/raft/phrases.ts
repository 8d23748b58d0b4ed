// Prepares the steps of an action in virtual time for playback:
//
// 1. A step plays its messages in slow motion, under a phrase for what leads up to its end.
// 2. A step without a phrase, such as a crash, becomes a detail, so that playback does not stop there.
// 3. The result appears at once, unless it has a phrase, because only heartbeats remain.

import type { Recorded, WorldEvent } from '../../engine.ts';
import type { AnyEvent } from '../../play/action.ts';
import { endOfDraft, type Passage, STEPS_MAX, type StepDraft } from '../../play/steps.ts';
import { letterOf } from '../nodes.ts';
import { slowMotionMs } from '../time.ts';

/** Keeps four steps within 15 seconds. */
const MOTION_MS_MAX = 3500;
/** A shorter motion cannot be followed. */
const MOTION_MS_MIN = 300;

export function withPhrases<S, E extends AnyEvent>(
  passage: Passage<unknown, S, E>,
  drafts: readonly (StepDraft | false | undefined)[],
): StepDraft[] {
  const lastBefore = (cursor = passage.end) =>
    passage.entries[Math.max(cursor - passage.first - 1, 0)] ?? { timeTicks: 0 };
  const played: StepDraft[] = [];
  const steps = drafts.filter((step) => typeof step === 'object');
  return steps.map((step) => {
    const previous = played.at(-1) ?? { caption: '', at: passage.first };
    const start = step.from ?? lastBefore(endOfDraft(previous));
    const motionMs = Math.min(slowMotionMs(start, lastBefore(endOfDraft(step))), MOTION_MS_MAX);
    const phrase = step.phrase ?? (motionMs < MOTION_MS_MIN ? undefined : phraseOf(previous, step));
    const paced = { motionMs: phrase ? motionMs : 0, ...step, phrase };
    if (step === steps.at(-1)) return { name: 'Result', ...paced };
    if (!phrase || played.length === STEPS_MAX - 1) return { ...step, isDetail: true };
    played.push(step);
    return paced;
  });
}

/** Describes the time between two steps, if they belong to a change of leader. */
function phraseOf(previous: StepDraft, step: StepDraft): string | undefined {
  const [last, next] = [roleIn(previous), roleIn(step)];
  if (next?.role === 'leader') return 'The candidate needs a majority of votes';
  if (last?.role === 'candidate') return 'No candidate has a majority yet';
  if (next?.reason === 'transfer') return `The leader hands over to ${next.name}`;
  if (next && last?.role === 'follower') return `With ${last.name} deposed, the timers run down`;
  if (next?.role === 'candidate') return 'The election timers run down';
  if (next?.reason === 'lost quorum') return `${next.name} waits for a majority to respond`;
  return next && 'The servers compare their terms';
}

/** Returns the change of role at which a step ends, if there is one. */
function roleIn({ at }: StepDraft) {
  if (typeof at !== 'object') return undefined;
  const { event, node } = at as Recorded<WorldEvent>;
  return event.type === 'raft.role' ? { ...event, name: letterOf(node) } : undefined;
}
