// Scenarios for leader election, which have no clients: step 6, and the votes of step 9.

import { Director } from '../director.ts';
import { injectFaults } from '../faults.ts';
import { expectElections, expectNewLeader, expectStableLeader } from '../progress.ts';
import type { Scenario } from '../scenario.ts';

const SIZES = [3, 5];

function directed(script: (director: Director) => void, sizes = SIZES): Scenario {
  return { sizes, faults: (run) => script(new Director(run)), ending: expectElections };
}

/**
 * Makes a server ask for votes. With pre-vote that takes an extra round trip, and the director
 * can't tell whether the program uses pre-vote, so each seed makes a guess.
 */
function campaign(director: Director, node: number, voters: number[], guessesPreVote: boolean) {
  director.prompt(node);
  if (!guessesPreVote) return;
  director.deliver([node], voters);
  director.deliver(voters, [node]);
}

export const stableLeader: Scenario = {
  sizes: SIZES,
  ending(run) {
    expectNewLeader(run);
    expectStableLeader(run);
  },
};

export const lostLeader: Scenario = {
  sizes: SIZES,
  ending(run) {
    expectNewLeader(run);
    run.scheduler.advance(run.random.between(0, 500));
    expectElections(run);
    expectElections(run);
  },
};

/**
 * Two servers campaign in the same term. The first wins with a bare majority, and only then do the
 * requests of the second arrive. Where the rules allow it, the first majority restarts in between.
 */
export const rivalCandidates = directed((director) => {
  const { random } = director.run;
  const [a, b, ...others] = director.except() as [number, number, ...number[]];
  const voters = director.quorum(others);
  const guessesPreVote = random.chance(1, 2);
  campaign(director, b, others, guessesPreVote);
  const late = director.hold();
  if (director.run.rules.restarts && random.chance(1, 2)) director.fragile = voters;
  director.elect(a, voters);
  if (random.chance(1, 2)) director.talk(a, voters);
  director.hold();
  director.fragile = [];
  director.restart(random.chance(1, 2) ? voters : [a, ...voters]);
  director.release(late);
  director.deliver(director.except(b), [b]);
});

/** A candidate that reaches only a minority receives every vote twice. */
export const duplicateVotes = directed(
  (director) => {
    const [a, b, ...others] = director.except() as [number, number, ...number[]];
    const guessesPreVote = director.run.random.chance(1, 2);
    campaign(director, a, others, guessesPreVote);
    director.duplicates = director.run.random.chance(3, 4);
    director.talk(a, others.slice(0, 1));
    director.duplicates = false;
    director.elect(b, others.slice(1));
  },
  [5],
);

/** A candidate's votes are delayed until its next election, which another server wins. */
export const lateVotes = directed((director) => {
  const { random, majority } = director.run;
  const [a, b, ...others] = director.except() as [number, number, ...number[]];
  const guessesPreVote = random.chance(1, 2);
  campaign(director, a, others, guessesPreVote);
  director.deliver([a], [b, ...others]);
  // A few votes arrive in time, but not enough.
  director.deliver(others.slice(0, random.below(majority - 1)), [a]);
  const late = director.hold();
  campaign(director, a, others, guessesPreVote);
  const supporters = others.slice(majority - 1);
  director.talk(a, supporters);
  director.elect(b, director.quorum(others));
  if (random.chance(1, 4)) director.deliver([b], [a]);
  director.release(late.filter(({ to }) => to === a));
});

export const electionsUnderFaults: Scenario = {
  sizes: SIZES,
  options: (seed) => ({ tiesTimers: seed % 3 === 0 }),
  faults(run) {
    injectFaults(run);
    run.scheduler.advance(2000);
  },
  ending: expectElections,
};
