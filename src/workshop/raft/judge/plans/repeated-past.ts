// A server restarts, and receives the messages of its earlier life again. Its counters have started
// over and its term may be the same, so an old response can look like the answer to a new request.

import { directed } from './log.ts';

export const repeatedPast = directed(
  (director, a, b, others) => {
    const { run, workload } = director;
    const { random } = run;
    const node = random.pick([a, b]);
    director.commit(a, [b, ...others], workload.call('put', 'x'));
    for (let count = random.between(1, 2); count > 0; count--) {
      // A follower may refuse the call, forward it, or serve it with the leader's help.
      director.ask(node, random.chance(1, 2) ? workload.call('get', 'x') : workload.anyCall('x'));
      director.replicate(a, [b, ...others]);
    }
    const { inFlight } = run.scheduler.cluster;
    const past = [...inFlight.values()].filter(({ kind, to }) => kind === 'peer' && to === node);

    const leader = node === a ? b : a;
    if (leader === b && !director.elect(b, others)) return;
    director.commit(leader, others, workload.call('put', 'x'));
    director.restart([node]);
    director.provoke(past);
    if (random.chance(1, 4)) director.prompt(node);
    director.ask(node, workload.anyCall('x'));
    director.provoke(past);
  },
  { retainsMessages: true },
);
