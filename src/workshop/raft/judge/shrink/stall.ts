// Shrinks the faults before a stall or an excessive cost, by running the ending after each candidate.
//
// Any program stalls under the wrong faults, so failing again is not enough. A candidate must miss
// the same goal, with a majority up if the original had one, and for the same kind of cause.

import type { Program } from '../../../../tools/runner/harness.ts';
import { causeOfStall } from '../explain/stall.ts';
import { Story } from '../explain/story.ts';
import type { Violation } from '../replay.ts';
import { type Outcome, rerunEnding } from '../test-plan.ts';
import { shrinkFaults } from './shrink.ts';

/** About a CPU second. A single ending with a message flood takes a tenth of this. */
const RETRY_MOVES_MAX = 150_000;
/** The cost of finding the cause of a stall, as a multiple of its run. */
const DIAGNOSIS_COST = 4;

type Failed = Outcome & { readonly violation: Violation };
type Diagnosed = Failed & { readonly story: Story; readonly kind: string | undefined };

export function shrinkStall(program: Program, original: Failed): Diagnosed {
  // Finding a cause is slow and shrinking rarely changes it, so the first search ignores causes.
  const found = search(program, original);
  const short = diagnosed(program, found);
  if (found === original || !original.violation.stall) return short;
  const { kind } = diagnosed(program, original);
  if (kind === undefined || kind === short.kind) return short;
  return diagnosed(program, search(program, original, kind));
}

function diagnosed(program: Program, failed: Failed): Diagnosed {
  const story = new Story(program, failed.run);
  return { ...failed, story, kind: causeOfStall(story, failed.violation)?.kind };
}

function search(program: Program, original: Failed, kind?: string): Failed {
  let best = original;
  let movesLeft = RETRY_MOVES_MAX;
  if (original.faults.moves.length === 0) return best;
  shrinkFaults(program, original.faults, (faults) => {
    if (movesLeft <= 0) return false;
    const { violation, ...again } = rerunEnding(program, original, faults);
    movesLeft -= again.run.moves.length;
    if (!violation || symptomOf(violation) !== symptomOf(original.violation)) return false;
    if (kind !== undefined) {
      movesLeft -= DIAGNOSIS_COST * again.run.moves.length;
      if (diagnosed(program, { ...again, violation }).kind !== kind) return false;
    }
    best = { ...again, violation };
    return true;
  });
  return best;
}

function symptomOf({ property, stall, isFlood, evidence }: Violation): string {
  return [property, stall?.goal, stall?.hasMajority, isFlood, evidence.at(-1)?.type].join();
}
