// Plays what follows an action's last key event, such as a response or the copies of an entry, before
// its result appears. The heartbeats after that take no time.

import type { Recorded, WorldEvent } from '../../kit/engine.ts';
import { endOfDraft, type Passage, type StepDraft, type StepDrafts } from '../../kit/play/steps.ts';
import { slowMotionMs } from '../../kit/text/time.ts';
import type { RaftAction } from './actions.ts';
import { CLIENT_WAITS, MOTION_MS_MIN, withPhrases } from './phrases.ts';
import type { RaftState } from './projection/state.ts';

type Entry = Recorded<WorldEvent>;
type Span = { readonly entries: readonly Recorded<unknown>[]; readonly first: number };
type Clusters = RaftState | { readonly sides: readonly [RaftState, RaftState] };
type AnyPassage<E extends WorldEvent = WorldEvent> = Passage<RaftAction, Clusters, E>;

const ENDING_MS = 2000; // as long as its phrase is shown
const EXCHANGE = 'The servers exchange messages';
const ACKNOWLEDGES = 'The leader acknowledges the committed write';

/** Like `withPhrases`, for any action. If nothing moves, the steps keep their sentences. */
export function withEnding<E extends WorldEvent>(
  given: AnyPassage<E>,
  drafts: StepDrafts,
): StepDraft[] {
  const passage = given as unknown as AnyPassage;
  // A clock narrates its idle time again and again, and an earlier state takes time to compute.
  const before = given.action.do === 'run' && drafts.length > 1 ? given.before : undefined;
  const { nowTicks } = (before && 'sides' in before ? before.sides[0] : before) ?? {};
  const steps = withPhrases(passage, drafts, nowTicks);
  const result = steps.pop() as StepDraft;
  const shown = steps.findLast(({ isDetail }) => !isDetail);
  const rest = passage.slice((shown && endOfDraft(shown)) ?? passage.first);
  const [phrase, last = rest.entries.at(-1)] = endingOf(passage, rest);
  const moves = last && slowMotionMs(rest.entries[0] ?? last, last) >= MOTION_MS_MIN;
  if (phrase && moves && !result.from)
    return [...steps, { ...result, ...motionUntil(rest, last), phrase: result.phrase ?? phrase }];
  if (shown || result.phrase) return [...steps, result];
  return drafts.flatMap((step) => (step ? { ...step, motionMs: 0 } : []));
}

/** Returns a phrase for the rest of an action, and the last event that it is about. */
function endingOf(
  passage: AnyPassage,
  rest: AnyPassage,
): [phrase?: string, last?: Entry | undefined] {
  const verb = passage.action.do;
  const [response, another] = rest.all('client.return');
  if (another) return [EXCHANGE];
  const reply = passage.all('net.send').findLast(({ event }) => event.to === response?.node);
  if (response?.event.outcome === 'ok' && reply && reply.timeTicks <= rest.entries[0]!.timeTicks)
    return [verb === 'put' ? ACKNOWLEDGES : 'The response travels to the client', response];
  if (response || ((verb === 'put' || verb === 'get') && !passage.find('client.return')))
    return [CLIENT_WAITS, response];
  const [copy, vote] = [rest.all('raft.append').at(-1), rest.all('raft.vote').at(-1)];
  if (copy && !rest.find('raft.role', ({ event }) => event.role === 'leader'))
    return ['The leader replicates its log', copy];
  if (vote || rest.find('sim.violation')) return [EXCHANGE];
  if (rest.first > passage.first) return [];
  if (verb === 'run') return ['The cluster keeps running'];
  const isCut = (verb === 'isolate' || verb === 'partition') && rest.find('net.drop');
  return isCut ? ['The partition blocks some messages'] : [];
}

/** Returns the motion of a last step that plays a passage up to an entry, and skips the remainder. */
export function motionUntil({ entries, first }: Span, last: Recorded<unknown>) {
  return {
    motionMs: ENDING_MS,
    weightOf: ({ index, timeTicks }: Recorded<unknown>) =>
      index > last.index ? 0 : timeTicks - (entries[index - first - 1]?.timeTicks ?? timeTicks),
  };
}
