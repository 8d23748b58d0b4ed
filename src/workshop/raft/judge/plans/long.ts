// Test plans with long logs, which exceed the batch sizes, caches and windows that a program may have.

import { expectIdleCatchUp, expectService } from '../progress.ts';
import { overthrow, warmUp } from '../tactics.ts';
import type { TestPlan } from '../test-plan.ts';
import { MANY } from '../workload.ts';
import { directed, inThree } from './log.ts';

/** Few enough to catch up in time at one entry per heartbeat. */
const MISSED_ENTRIES_MAX = 25;

/** A leader, or its successor, must update a follower that has missed many entries. */
export const distantFollower: TestPlan = {
  ...directed((director, a, b, others) => {
    const { random, rules } = director.run;
    const followers = director.quorum(others);
    warmUp(director, a);
    for (let count = random.between(5, MISSED_ENTRIES_MAX); count > 0; count--)
      director.commit(a, followers);
    if (rules.leadersMax > 1 && random.chance(1, 2))
      director.elect(followers[0] as number, [a, b, ...others.slice(1)]);
  }),
  ending(run) {
    expectIdleCatchUp(run);
    expectService(run);
  },
};

/** A leader that is cut off appends many retries, and campaigns before or after they are replaced. */
export const longTail = inThree((director, a, b, others) => {
  const { workload, run } = director;
  warmUp(director, a);
  const client = director.ask(a, workload.write());
  if (client === undefined || !director.elect(b, others)) return;
  director.commit(b, others);
  // If `b` has committed nothing, `a` may win, and a slow leader couldn't replicate its log in time.
  if (run.pending.size > 1) return;
  for (let count = 0; count < MANY; count++) director.retry(client, a);
  director.hold();
  if (run.random.chance(1, 2)) director.commit(b, [a]);
  overthrow(director, [a]);
});

/** A third leader must find the start of a long conflict. The repair has no deadline. */
export const longConflict = inThree((director, a, b, [c = 0]) => {
  const { workload, run } = director;
  const client = director.ask(a, workload.write());
  if (client === undefined || !director.elect(b, [c])) return;
  for (let count = 0; count < MANY && run.pending.size === 1; count++) {
    director.retry(client, a);
    director.commit(b, [c]);
    director.talk(b, [c]);
    director.hold();
  }
  const leader = director.elect(c, [a, b]) ? c : b;
  director.commit(leader, [b, c]);
  director.catchUp(leader, director.except(leader));
});
