// Random plans for the replicated log, which look for the bugs that no script anticipates.

import {
  cutOneWay,
  degradeNetwork,
  heal,
  injectFaults,
  injectPeriodically,
  isolate,
  replayOldMessages,
  stop,
} from '../faults.ts';
import { expectNewLeader, expectService, expectStableLeader } from '../progress.ts';
import { improvise, overthrow } from '../tactics.ts';
import type { TestPlan } from '../test-plan.ts';
import { Workload } from '../workload.ts';
import { callInSequence } from './clients.ts';
import { directed } from './log.ts';

const SIZES = [3, 5];
/** Keeps the log short, because every save writes all of it. */
const BUSY_PAUSE_MS = 10;

export const healthyCluster: TestPlan = {
  sizes: SIZES,
  allowsAnyLeaders: true,
  ending(run) {
    expectNewLeader(run);
    callInSequence(run);
    expectService(run);
  },
};

/** Requests must not crowd out the heartbeats, even if some followers are down. */
export const busyLeader: TestPlan = {
  sizes: SIZES,
  allowsAnyLeaders: true,
  ending(run) {
    expectNewLeader(run);
    if (run.random.chance(1, 2))
      for (const node of run.ids) if (node !== run.leader) stop(run, node);
    new Workload(run).startClients(1, undefined, BUSY_PAUSE_MS);
    expectStableLeader(run);
  },
};

/** The followers' clocks stand still, so that faults don't cause a second election. */
export const unreliableFollowers: TestPlan = {
  sizes: SIZES,
  faults(run) {
    const { scheduler, random } = run;
    scheduler.advance(3000, () => run.leader !== undefined);
    const followers = run.ids.filter((id) => id !== run.leader);
    for (const node of followers) scheduler.pauseClock(node);
    new Workload(run).startClients(3);
    degradeNetwork(run);
    if (random.chance(1, 2)) replayOldMessages(run);
    injectPeriodically(run, [isolate, cutOneWay, heal, heal, stop], () => random.pick(followers));
    scheduler.advance(1200);
  },
  ending: expectService,
};

export const randomFaults: TestPlan = {
  sizes: SIZES,
  options: (seed) => ({ tiesTimers: seed % 5 === 0 }),
  faults(run) {
    new Workload(run).startClients(3);
    injectFaults(run);
    run.scheduler.advance(2500);
  },
  ending: expectService,
};

/** A series of leaders, each of which gets a few random actions. */
export const randomLeaders = directed((director, first) => {
  const { run } = director;
  const { random, elections, rules } = run;
  director.keepsCopies = random.chance(1, 2);
  if (rules.restarts && random.chance(1, 4)) director.fragile = director.except(first);
  for (let left = random.between(1, Math.min(rules.leadersMax - 1, 5) || 1); left > 0; left--) {
    for (let count = random.between(1, 7); count > 0; count--) {
      director.duplicates = random.chance(1, 8);
      director.losesResponses = random.chance(1, 5);
      improvise(
        director,
        random.chance(3, 4) ? (run.leader ?? first) : random.pick(elections).node,
      );
    }
    if (left === 1) break;
    director.except(run.leader ?? first).some((node) => {
      const others = director.except(node);
      const voters = director.quorum(others);
      const witnesses = others.filter((id) => !voters.includes(id) && random.chance(1, 2));
      return director.elect(node, voters, witnesses);
    });
  }
  if (random.chance(2, 3)) overthrow(director);
});
