// Finds the cause of a stall. Progress needs a chain of steps, and the end of the run shows which
// step is missing:
//
//     a timeout  ->  votes  ->  a leader that lasts         stall-election.ts
//     replication  ->  commitment  ->  applying             stall-log.ts
//     a response                                            stall-call.ts
//
// The explanation then points at the handler after which that step could no longer happen, or else
// at the exchange of messages that repeats in its place.

import type { Violation } from '../replay.ts';
import { unelectedLeader } from './rules.ts';
import { unansweredCall, unretriedCall } from './stall-call.ts';
import { missingLeader, needlessElection } from './stall-election.ts';
import { Ending } from './stall-ending.ts';
import { committedOnly, unappliedEntry, uncommittedEntry } from './stall-log.ts';
import type { Cause, Story } from './story.ts';

export function causeOfStall(story: Story, { stall, evidence }: Violation): Cause | undefined {
  if (!stall || stall.goal === 'report') return undefined;
  const ending = new Ending(story, stall.endMs);
  const { leader } = ending;
  const [call] = story.ownEvents(evidence).filter((event) => event.type === 'call');
  if (stall.goal === 'stable leader') return needlessElection(story);
  if (stall.goal === 'leader' || leader === undefined)
    return (
      unelectedLeader(story) ??
      (ending.hasElections ? needlessElection(story) : missingLeader(ending, stall))
    );
  if (!call) return unelectedLeader(story) ?? unappliedEntry(ending, leader);
  return (
    unretriedCall(ending, call) ??
    unelectedLeader(story) ??
    uncommittedEntry(ending, leader) ??
    committedOnly(ending, leader) ??
    unansweredCall(ending, call, leader)
  );
}
