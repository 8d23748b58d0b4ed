// Random scenarios for the replicated log, which look for the bugs that no script anticipates.

import type { Director } from '../director.ts';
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
import { expectCall, expectNewLeader, expectService } from '../progress.ts';
import type { Scenario } from '../scenario.ts';
import { ALL_KINDS, Workload } from '../workload.ts';
import { directed, overthrow } from './log.ts';

const SIZES = [3, 5];

export const healthyCluster: Scenario = {
  sizes: SIZES,
  ending(run) {
    const workload = new Workload(run);
    expectNewLeader(run);
    for (let count = 0; count < 6; count++)
      expectCall(run, workload.call(run.random.pick(ALL_KINDS)));
    expectService(run);
  },
};

/** The followers' clocks stand still, so that faults don't cause a second election. */
export const unreliableFollowers: Scenario = {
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

export const randomFaults: Scenario = {
  sizes: SIZES,
  options: (seed) => ({ tiesTimers: seed % 5 === 0 }),
  faults(run) {
    new Workload(run).startClients(3);
    injectFaults(run);
    run.scheduler.advance(2500);
  },
  ending: expectService,
};

/** Takes one random action at a server that is, or once was, the leader. */
function improvise(director: Director, leader: number): void {
  const { workload, held, run } = director;
  const { random } = run;
  const some = director.except(leader).slice(0, random.between(1, run.ids.length - 1));
  let deliveries = random.between(1, 6);
  random.pick([
    () => director.ask(leader, workload.write()),
    () => director.ask(leader, workload.write()),
    () => director.ask(leader, workload.call('get')),
    () => director.commit(leader, director.quorum(some)),
    () => director.commit(leader, director.quorum(some), workload.call('get')),
    () => director.replicate(leader, some),
    () => director.replicate(leader, some, () => deliveries-- <= 0),
    () => director.deliver([leader], some),
    () => director.hold(),
    () => director.release(held.filter(() => random.chance(3, held.length))),
    () => director.release(held.filter(({ to }) => to === leader).slice(-8)),
    () => director.restart(director.except().filter(() => random.chance(1, 3))),
    () => run.pending.size > 0 && director.retry(random.pick([...run.pending.keys()]), leader),
  ])();
}

/** A series of leaders, each of which gets a few random actions. */
export const randomLeaders = directed((director, first) => {
  const { run } = director;
  const { random, elections, rules } = run;
  director.keepsCopies = random.chance(1, 2);
  if (rules.restarts && random.chance(1, 4)) director.fragile = director.except(first);
  for (let left = random.between(1, Math.min(rules.leadersMax - 1, 5)); left > 0; left--) {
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
  overthrow(director);
});
