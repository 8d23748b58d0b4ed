// Prepares the steps of an action in virtual time for playback:
//
// 1. A step plays its messages in slow motion, under a phrase for what leads up to its end.
// 2. A step without a phrase, such as a crash, becomes a detail, so that playback does not stop there.
// 3. A loss keeps its sentence, because the result may not mention it. Another step leads up to it.
// 4. The result appears at once, unless it has a phrase, because only heartbeats remain.

import type { Recorded, WorldEvent } from '../../kit/engine.ts';
import type { AnyEvent } from '../../kit/play/action.ts';
import {
  endOfDraft,
  type Passage,
  STEPS_MAX,
  type StepDraft,
  type StepDrafts,
} from '../../kit/play/steps.ts';
import { letterOf } from '../../kit/text/nodes.ts';
import { slowMotionMs } from '../../kit/text/time.ts';

type Entry = Recorded<WorldEvent>;

/** Keeps four steps within 15 seconds. */
const MOTION_MS_MAX = 3500;
/** A shorter motion cannot be followed. */
export const MOTION_MS_MIN = 300;

export const CLIENT_WAITS = 'The client waits for a response';
/** A phrase states a wait or a rule, and never the event that ends its step. */
const PHRASES: Partial<Record<WorldEvent['type'], string>> = {
  'client.send': CLIENT_WAITS,
  'client.return': CLIENT_WAITS,
  'raft.append': 'The write must reach the leader',
  'raft.commit': 'The entry needs copies on a majority',
  'raft.reject': 'The servers compare their logs',
};

/** @param startTicks the time on display, if the wait for the action's first event plays too */
export function withPhrases<S, E extends AnyEvent>(
  passage: Passage<unknown, S, E>,
  drafts: StepDrafts,
  startTicks?: number,
): StepDraft[] {
  const steps = drafts.filter((step) => typeof step === 'object');
  const played: StepDraft[] = [];
  return steps.flatMap((step, nth): StepDraft | StepDraft[] => {
    const previous = played.at(-1) ?? { caption: '', at: passage.first };
    // The span begins with the event that is on display when the step begins.
    const shown = step.from?.index ?? Math.max((endOfDraft(previous) ?? 0) - 1, passage.first);
    const span = passage.slice(shown, endOfDraft(step)).entries as unknown as Entry[];
    const start = startTicks && !step.from && !played[0] ? { timeTicks: startTicks } : span[0];
    const motionMs = start ? Math.min(slowMotionMs(start, span.at(-1) ?? start), MOTION_MS_MAX) : 0;
    const moves = motionMs >= MOTION_MS_MIN;
    const phrase = step.phrase ?? (moves ? phraseOf(previous, step, span) : undefined);
    const paced = { motionMs: phrase ? motionMs : 0, ...step, phrase };
    if (nth === steps.length - 1) return { name: 'Result', ...paced };
    const room = step.isDetail ? 0 : STEPS_MAX - 1 - played.length;
    const isLoss = !step.phrase && endsInLoss(step);
    if (room === 0 || !(phrase || isLoss)) return { ...step, isDetail: true };
    const told: StepDraft[] = [isLoss ? { ...step, motionMs: 0 } : paced];
    const hasRoom = room > steps.slice(nth, -1).filter(({ isDetail }) => !isDetail).length;
    if (isLoss && hasRoom && !endsInLoss(previous))
      told.unshift(...leadUp(span, endOfDraft(steps[nth - 1] ?? previous), step.focus));
    played.push(...told);
    return told;
  });
}

/** Returns a step for the flight of the message that ends a span, unless an earlier step has it. */
function leadUp(span: Entry[], reached = 0, focus: StepDraft['focus']): StepDraft[] {
  const { timeTicks, node } = span.at(-1) ?? {};
  const from = span.find(
    ({ event }) =>
      event.type === 'net.send' && event.to === node && event.arrivesAtTicks === timeTicks,
  );
  const at = span.find((one) => one.timeTicks === timeTicks)?.index ?? 0;
  if (!from || !node || at <= reached) return [];
  const phrase = `${letterOf(from.node)} sends a message to ${letterOf(node)}`;
  return [{ name: 'Send', caption: `${phrase}.`, phrase, from, at, focus, code: 'summary' }];
}

/** Describes the time between two steps. */
function phraseOf(previous: StepDraft, step: StepDraft, span: Entry[]): string | undefined {
  const [last, next] = [roleIn(previous), roleIn(step)];
  const { event } = entryOf(step) ?? {};
  const takes = (role: string) =>
    span.some(
      (one) => one !== previous.at && one.event.type === 'raft.role' && one.event.role === role,
    );
  const isNoop = event?.type === 'raft.append' && event.kinds[0] === 'noop';
  if (next?.role === 'leader' || isNoop || event?.type === 'raft.vote')
    return takes('candidate') && last?.role !== 'candidate'
      ? 'Only a majority can elect a leader'
      : 'The candidate needs a majority of votes';
  if (event?.type === 'raft.read')
    return `The read ${event.lease ? 'must reach the leader' : 'needs a majority’s confirmation'}`;
  if (event && PHRASES[event.type]) return PHRASES[event.type];
  if (last?.role === 'candidate' && !takes('leader')) return 'No candidate has a majority yet';
  if (next?.reason === 'transfer') return `The leader hands over to ${next.name}`;
  if (next?.role === 'follower')
    return next.reason === 'lost quorum'
      ? `${next.name} waits for a majority to respond`
      : 'The servers compare their terms';
  if (next && last?.role === 'follower') return `With ${last.name} deposed, the timers run down`;
  const crash = span.find((one) => one.event.type === 'node.crash');
  if (next && crash && crash.timeTicks === span[0]?.timeTicks)
    return `${letterOf(crash.node)} crashes, and the timers run down`;
  return next && 'The election timers run down';
}

function endsInLoss(step: StepDraft): boolean {
  return /^(raft\.(truncate|amnesia)|node\.fail)$/.test(entryOf(step)?.event.type ?? '');
}

function entryOf({ at }: StepDraft): Entry | undefined {
  return typeof at === 'object' ? (at as Entry) : undefined;
}

/** Returns the change of role at which a step ends, if there is one. */
function roleIn(step: StepDraft) {
  const { event, node = 0 } = entryOf(step) ?? {};
  return event?.type === 'raft.role' ? { ...event, name: letterOf(node) } : undefined;
}
