// Test plans for leader election, which have no clients: step 6, and the votes of step 9.

import { Director } from '../director.ts';
import { injectFaults } from '../faults.ts';
import { expectElections, expectNewLeader, expectStableLeader } from '../progress.ts';
import { ALL_SIZES, type Directed, type TestPlan } from '../test-plan.ts';
import { TestRun } from '../test-run.ts';

const SIZES = [3, 5];
/** The shortest election timeout that the workshop recommends. */
const ELECTION_MS_MIN = 150;

/** Makes a server ask for votes. If the program uses pre-vote, `voters` first grant theirs. */
type Campaign = (node: number, voters: readonly number[]) => void;
type Script = (director: Director, campaign: Campaign, usesPreVote: boolean) => void;

function directed(script: Script, sizes = SIZES): Directed {
  function direct(director: Director): void {
    const usesPreVote = !winsInOneRoundTrip(director.run);
    const campaign: Campaign = (node, voters) => {
      director.prompt(node);
      if (usesPreVote) director.roundTrip(node, voters);
    };
    script(director, campaign, usesPreVote);
  }
  return {
    sizes,
    hasClients: false,
    allowsAnyLeaders: true,
    direct,
    faults: (run) => direct(new Director(run)),
    ending: expectElections,
  };
}

/** Holds an election in a separate cluster, because the director can't tell by reading messages. */
function winsInOneRoundTrip({ scheduler, rules }: TestRun): boolean {
  const probe = new TestRun(scheduler.cluster.program, { seed: 0, servers: 3 }, rules);
  probe.scheduler.startAll();
  const director = new Director(probe);
  director.prompt(1);
  director.roundTrip(1, [2]);
  return probe.leader !== undefined;
}

export const stableLeader: TestPlan = {
  sizes: ALL_SIZES,
  ending(run) {
    expectNewLeader(run);
    expectStableLeader(run);
  },
};

/** Two servers campaign at once, and nothing is lost. The loser and its voters must follow the winner. */
const contest = directed((director, campaign) => {
  const { run } = director;
  const [a, b, ...others] = director.except() as [number, number, ...number[]];
  for (const node of [a, b]) campaign(node, others);
  director.deliver([a], director.quorum(others));
  director.talk(b, [a, ...others]);
  director.talk(a, [b, ...others]);
  if (run.leader !== a) return;
  for (let beat = 0; beat < 2; beat++) director.replicate(a, [b, ...others]);
  const { nowMs } = run.scheduler;
  director.replicate(a, [b, ...others]);
  // If the winner has stopped its heartbeats, the loser had a later term and may depose it.
  if (run.scheduler.nowMs - nowMs >= ELECTION_MS_MIN) return;
  run.scheduler.resume();
  expectStableLeader(run, 0);
});

/** The contest is run as the ending, because shrinking it could justify another election. */
export const contestedLeader: TestPlan = {
  sizes: SIZES,
  ending: (run) => contest.direct(new Director(run)),
};

export const lostLeader: TestPlan = {
  sizes: ALL_SIZES,
  ending(run) {
    expectNewLeader(run);
    run.scheduler.advance(run.random.between(0, 500));
    for (let up = run.ids.length; up > run.majority; up--) expectElections(run);
  },
};

/**
 * Two servers campaign in the same term. The first wins with a bare majority, and only then do the
 * requests of the second arrive. Where the rules allow it, the first majority restarts in between.
 */
export const rivalCandidates = directed((director, campaign, usesPreVote) => {
  const { random, rules } = director.run;
  const [a, b, ...others] = director.except() as [number, number, ...number[]];
  const voters = director.quorum(others);
  const earlierLeader = others[voters.length];
  // Voters that lag behind both candidates can hear the winner without getting ahead of its rival.
  if (earlierLeader && random.chance(1, 2) && director.elect(earlierLeader, [a, b], voters))
    director.replicate(earlierLeader, [a, b]);
  // A leader that steps down to vote takes another path through the code than a follower.
  else if (
    voters[0] &&
    random.chance(1, 3) &&
    director.elect(voters[0], director.except(voters[0]))
  )
    director.replicate(voters[0], director.except(voters[0]));
  // Voters that learn the term in advance must save their votes separately.
  const announcesTerm = director.run.leader !== voters[0] && random.chance(1, 3);
  if (announcesTerm && !usesPreVote) for (const node of [a, b]) director.prompt(node);
  director.hold();
  campaign(b, voters);
  const late = director.hold();
  campaign(a, voters);
  if (announcesTerm) for (const voter of voters) director.prompt(voter);
  for (const voter of voters) director.roundTrip(voter, [b]);
  if (rules.restarts && random.chance(1, 2)) director.fragile = voters;
  director.roundTrip(a, voters);
  director.fragile = [];
  // With pre-vote, a voter can time out without leaving the term.
  if (usesPreVote && random.chance(1, 2)) for (const voter of voters) director.prompt(voter);
  if (random.chance(1, rules.restarts ? 4 : 1)) {
    if (random.chance(1, 2)) director.hold();
    if (random.chance(2, 3)) director.prompt(a);
    director.deliver([a], random.chance(1, 4) ? [] : voters);
  }
  director.hold();
  director.restart(random.chance(1, 2) ? voters : [a, ...voters]);
  director.release(late);
  director.deliver(director.except(b), [b]);
});

/** A candidate that is one vote short of a majority receives every vote twice. */
export const duplicateVotes = directed(
  (director, campaign) => {
    const [a, b, ...others] = director.except() as [number, number, ...number[]];
    campaign(b, others);
    const late = director.hold();
    campaign(a, others);
    director.duplicates = director.run.random.chance(3, 4);
    director.roundTrip(a, others.slice(0, director.run.majority - 2));
    director.duplicates = false;
    director.release(late);
    director.deliver(others, [b]);
  },
  [5],
);

/** A candidate's votes are delayed until its next election, which another server wins. */
export const lateVotes = directed((director, campaign) => {
  const { random, majority } = director.run;
  const [a, b, ...others] = director.except() as [number, number, ...number[]];
  campaign(a, others);
  director.keepsCopies = true;
  director.deliver([a], [b, ...others]);
  director.keepsCopies = false;
  // A few votes arrive in time, but not enough.
  director.deliver(others.slice(0, random.below(majority - 1)), [a]);
  const late = director.hold();
  const campaignsAgain = random.chance(3, 4);
  if (campaignsAgain) {
    campaign(a, others);
    director.roundTrip(a, others.slice(majority - 1));
  }
  director.elect(b, director.quorum(others));
  // Otherwise, the candidate may learn of the next term from a rejection of its old request.
  if (!campaignsAgain)
    director.release(
      director.provoke(director.held.filter(({ from, to }) => from === a && to === b)),
    );
  if (random.chance(1, 4)) director.deliver([b], [a]);
  director.release(late.filter(({ to }) => to === a));
});

/** In each of a few terms, several servers campaign, and their messages arrive in any order. */
export const randomElections = directed((director, campaign) => {
  const { random, ids } = director.run;
  for (let terms = random.between(1, 3); terms > 0; terms--) {
    const candidates = director.except().slice(0, random.pick([1, 2, 2, 2, 3]));
    for (const node of candidates) campaign(node, director.except(node));
    for (let count = random.between(2, 3 * ids.length); count > 0; count--) {
      const candidate = random.pick(candidates);
      const voter = director.except(candidate).slice(0, 1);
      if (random.chance(1, 5)) director.deliver([candidate], voter);
      else director.roundTrip(candidate, voter);
    }
    if (random.chance(1, 2)) director.hold();
  }
  director.hold();
  for (const message of director.run.shuffled(director.held))
    director.release(director.provoke([message]));
});

export const electionsUnderFaults: TestPlan = {
  sizes: SIZES,
  allowsAnyLeaders: true,
  options: (seed) => ({ tiesTimers: seed % 3 === 0 }),
  faults(run) {
    injectFaults(run);
    run.scheduler.advance(2000);
  },
  ending: expectElections,
};
