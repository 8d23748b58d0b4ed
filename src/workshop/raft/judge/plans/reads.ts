// Test plans for gets that bypass the log: step 11.

import { nodeName } from '../explain/text.ts';
import { expectCall, expectNewLeader, expectStableLeader } from '../progress.ts';
import { warmUp } from '../tactics.ts';
import type { TestPlan } from '../test-plan.ts';
import { directed } from './log.ts';

const GET = { kind: 'get', key: 'x' } as const;

/** Gets on a stable leader must not change any server's saved state. */
export const readsWithoutSaves: TestPlan = {
  sizes: [3, 5],
  ending(run) {
    const { scheduler, elections } = run;
    expectNewLeader(run);
    if (run.random.chance(1, 2)) expectCall(run, GET);
    expectCall(run, { kind: 'put', key: 'x', value: 'v1' });
    expectStableLeader(run);
    const saved = scheduler.cluster.servers.map((server) => server.saved);
    const { length } = elections;
    run.listeners.push((event) => {
      if (event.type !== 'save' || event.json === saved[event.node - 1]) return;
      if (elections.length > length) return;
      const message = `${nodeName(event.node)} saved new state during a get, although the leader was stable and no write was in progress. The leader must serve a get without appending it to the log.`;
      run.fail({ property: 'cost', evidence: [...run.pending.values(), event], message });
    });
    for (let count = 0; count < 3; count++) expectCall(run, GET);
  },
};

/** A get reaches the old leader's minority after a new leader has committed a write. */
export const readFromOldLeader = directed((director, a, b, others) => {
  const { workload, run } = director;
  const { random } = run;
  const voters = director.quorum(others);
  const minority = others.slice(voters.length);
  director.hurries = random.chance(1, 2);
  director.commit(a, [b, ...others], workload.call('put', 'x'));
  director.replicate(a, [b, ...others]);
  if (random.chance(1, 2)) director.commit(a, [b, ...others], workload.call('get', 'x'));
  // These acknowledgments are sent while `a` still leads, and arrive when it no longer does.
  if (random.chance(1, 2)) director.ask(a, workload.call('get', 'x'));
  if (random.chance(1, 2)) director.prompt(a);
  director.deliver([a], [b, ...others]);
  const late = director.hold();
  if (!director.elect(b, voters)) return;
  director.commit(b, voters, workload.call('put', 'x'));
  director.hold();
  director.ask(
    random.pick([a, a, a, ...minority, ...voters.slice(0, 1)]),
    workload.call('get', 'x'),
  );
  director.duplicates = random.chance(1, 2);
  director.release(late);
  director.replicate(a, minority);
  director.replicate(a, voters);
});

/** A get reaches a new leader that has an acknowledged write, but doesn't know it is committed. */
export const readFromNewLeader = directed((director, a, b, others) => {
  const { workload, run } = director;
  const { random } = run;
  warmUp(director, a);
  director.commit(a, director.quorum([b, ...others]), workload.call('put', 'x'));
  director.hold();
  if (random.chance(1, 3)) director.restart(run.ids);
  if (!director.elect(b, others)) return;
  if (random.chance(1, 2)) director.hold();
  director.ask(b, workload.call('get', 'x'));
  director.replicate(b, others.toReversed().slice(0, run.majority - 1));
});
