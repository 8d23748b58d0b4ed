// Write throughput that more storage servers do not raise, because the leader is out of CPU.

import { FIRST_CLIENT } from '../../../kit/engine.ts';
import { ms } from '../../../kit/text/time.ts';
import { COORDINATORS, MIDDLE, POLICY, RACK_1, RACK_2 } from './cluster.ts';
import type { IncidentDefinition } from './incident.ts';
import { cpuOf, doubleCpu, setPolicy, setSyncTime, TRANSFER } from './remedies.ts';

const COORDINATOR_STEP_TICKS = ms(4.5);

export const WRITE_LIMIT: IncidentDefinition = {
  name: 'write-limit',
  title: 'Writes have hit a ceiling',
  alert:
    'A new release writes an analytics record for every page view, and the database cannot keep up. Three spare storage servers are ready, and your team suggests adding them.',
  hints: [
    'Find the server that is out of CPU. Would more storage servers take any work from it?',
    'Every commit goes through the leader, and its cost depends much more on the number of commits than on their size.',
    'Faster CPUs raise the ceiling. Writing several records in each transaction removes most of the commits.',
  ],
  explanation: [
    'The leader was out of CPU. On the default commit path, the leader receives each commit, replicates it, responds to the client and sends it to the storage servers. More storage servers add capacity for reads and data, but each one is another server that the leader must keep up to date.',
    'Batching shares the cost of a commit among several records, and a faster CPU raises the ceiling. With hundreds of commits in flight, commit proxies can do the batching for the application, and log servers then let write throughput grow with the cluster.',
  ],
  chapter: { title: 'Scaling writes', path: 'distribution/scaling-writes/' },
  stepTicks: { coordinator: COORDINATOR_STEP_TICKS, storage: ms(2) },
  traffic: { perSecond: 10, usual: 'record', transferEvery: 35 },
  policy: POLICY,
  targets: { throughput: 63, latencyMs: 250 },
  hasOneRack: true,
  fault({ application }) {
    application.traffic = { ...application.traffic, perSecond: 70 };
  },
  cause({ application, world }) {
    if (application.policy.batch > 1) return undefined;
    const risk =
      'Every page view still costs a commit, so more traffic will reach the ceiling again.';
    const coordinators = COORDINATORS.map((node) => world.simulator.node(node));
    if (coordinators.some(({ stepTicks }) => stepTicks < COORDINATOR_STEP_TICKS))
      return { risk, workaround: 'The faster leader keeps up with today’s traffic.' };
    if (coordinators.some(({ state }) => state === 'down'))
      return { risk, workaround: 'The leader keeps up only because it has one follower fewer.' };
    return { risk, workaround: undefined };
  },
  remedies: [
    {
      id: 'more servers',
      label: 'Add S4 to S6 and give them half the writes',
      apply({ world, mover }) {
        for (const node of RACK_2) world.act({ do: 'restart', node });
        mover.add({ move: MIDDLE, to: RACK_2 });
      },
      whyNot:
        'Every write still goes through the leader, and each new server is one more that it must keep up to date.',
      reading: cpuOf(COORDINATORS),
    },
    {
      id: 'proxies',
      label: 'Send commits through commit proxies',
      apply: ({ world }) =>
        world.act({
          do: 'command',
          node: FIRST_CLIENT,
          command: { admin: 'path', path: 'proxies' },
        }),
      whyNot: `With ${POLICY.connections} connections, a proxy finds only a few commits to batch. The leader stays overloaded, so the clients time out on their proxies and return to it.`,
      reading: cpuOf(COORDINATORS),
    },
    {
      id: 'faster disks',
      label: 'Give the coordinators faster disks',
      apply: (driver) => setSyncTime(driver, COORDINATORS, ms(1)),
      whyNot:
        'A sync already took only a few milliseconds, so commits were not waiting for the disks.',
      reading: cpuOf(COORDINATORS),
    },
    {
      id: 'batching',
      label: 'Write 8 records per transaction',
      apply: (driver) => setPolicy(driver, { batch: 8 }),
    },
    {
      ...TRANSFER,
      whyNot: 'The new leader has the same CPU and the same commits to process.',
      reading: cpuOf(COORDINATORS),
    },
    {
      id: 'faster storage',
      label: 'Double the storage servers’ CPU speed',
      apply: (driver) => doubleCpu(driver, driver.world.nodes.storage),
      whyNot: 'The storage servers were almost idle, so they were not the limit.',
      reading: cpuOf([...RACK_1, ...RACK_2]),
    },
    {
      id: 'faster A–C',
      label: 'Double the coordinators’ CPU speed',
      apply: (driver) => doubleCpu(driver, COORDINATORS),
    },
  ],
};
