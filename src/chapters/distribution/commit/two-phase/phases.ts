// The phases of two-phase commit and its faults: the events that begin each one, and its text.

import type { Recorded } from '../../../../kit/engine.ts';
import type { Passage, StepDraft } from '../../../../kit/play/steps.ts';
import { letterOf, lettersText } from '../../../../kit/text/nodes.ts';
import type { TwoPhaseState } from './projection.ts';
import type { FigureEvent } from './world.ts';

export type Phase = keyof typeof PHASES;
/** The events of one phase, beginning with the one for which `phaseOf` names it. */
type Part = Passage<unknown, TwoPhaseState, FigureEvent>;

const FIRST_EVENTS: Partial<Record<FigureEvent['type'], Phase>> = {
  'two-phase.begin': 'Prepare',
  'two-phase.prepare': 'Vote',
  'two-phase.vote': 'Vote',
  'two-phase.apply': 'Unlock',
  'two-phase.inquire': 'Ask',
  'node.crash': 'Crash',
  'power.restored': 'Restart',
};

export function phaseOf(event: FigureEvent): Phase | undefined {
  if (event.type === 'two-phase.decide') return event.commit ? 'Decide' : 'Notify';
  if (event.type === 'net.send' && event.name === 'decision') return 'Notify';
  if (event.type === 'net.drop' && event.reason === 'dropped by hand') return 'Drop';
  return FIRST_EVENTS[event.type];
}

const firstOf = (part: Part) => part.entries[0] as Recorded<FigureEvent>;
const actorOf = (part: Part) => letterOf(firstOf(part).node);
const namesOf = (entries: readonly Recorded<unknown>[]) =>
  lettersText([...new Set(entries.map(({ node }) => node))].sort());

export const PHASES = {
  Prepare: (part) => ({
    phrase: `${actorOf(part)} asks both servers to prepare`,
    caption: `${actorOf(part)} asks A and B to prepare a transfer of $${part.find('two-phase.begin')?.event.amount} from Ann to Bob.${part.before.requests.length > 1 ? ' The logs show only unfinished transfers.' : ''}`,
  }),
  Vote(part) {
    const votes = part.all('two-phase.vote');
    const refusals = votes.filter(({ event }) => event.refusal);
    if (refusals[0])
      return { phrase: `${namesOf(refusals)} must vote no`, caption: part.describe(refusals[0]) };
    if (votes.length === 0)
      return { phrase: 'The locks close', caption: part.describe(firstOf(part)) };
    const subject = votes.length === 1 ? namesOf(votes) : 'Each participant';
    return {
      phrase: `${subject} locks, logs and votes yes`,
      caption: `${subject} locks its account, syncs a record to its log, and votes yes. It has now promised to commit.`,
    };
  },
  Decide: (part) => ({
    phrase: `With two yes votes, ${actorOf(part)} logs “commit”`,
    caption: `Both votes are yes, so ${actorOf(part)} logs its decision. The transfer commits as soon as that record is durable.`,
    focus: `log-${firstOf(part).node}`,
  }),
  Notify(part) {
    const decided = part.find('two-phase.decide');
    if (decided)
      return { phrase: 'A missing yes aborts the transfer', caption: part.describe(decided) };
    const order = part.find('net.send')?.event.note;
    const phrase = `${actorOf(part)} sends its decision to ${order}`;
    const reason = `because its log has ${order === 'commit' ? 'a' : 'no'} commit record`;
    return { phrase, caption: `${phrase}, ${reason}. A lock stays until the decision arrives.` };
  },
  Unlock: (part) => ({
    phrase: `The decision unlocks ${namesOf(part.all('two-phase.apply'))}`,
    caption: part.describe(firstOf(part)),
  }),
  Ask: (part) => ({
    phrase: 'A participant in doubt can only ask',
    caption: `${namesOf(part.all('two-phase.inquire'))} cannot decide after voting yes, and must ask for the decision.`,
  }),
  Crash: (part) => ({
    phrase: `${actorOf(part)} crashes, and receives nothing`,
    caption: `${actorOf(part)} crashes. It keeps only its log, and every message that reaches it is lost.`,
  }),
  Restart(part) {
    const recovered = part.find('two-phase.recover') ?? part.find('two-phase.coordinate');
    const caption = part.describe(recovered ?? firstOf(part));
    return { phrase: `${actorOf(part)} restarts, and reads its log`, caption };
  },
  Drop: () => ({
    phrase: 'The message is lost',
    caption: 'The message is lost, and neither its sender nor its recipient is told.',
  }),
} satisfies Record<string, (part: Part) => StepDraft>;
