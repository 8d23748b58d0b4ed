// A hot range: nearly all reads go to one range, whose three servers run out of CPU.

import { accountKey } from '../../../kit/engine.ts';
import { ms } from '../../../kit/text/time.ts';
import { COORDINATORS, POLICY, RACK_1, RACK_2 } from './cluster.ts';
import { namesOf } from './damage.ts';
import type { IncidentDefinition } from './incident.ts';
import { cpuOf, doubleCpu, MORE_CONNECTIONS, TRANSFER } from './remedies.ts';

const CY = accountKey(2);
const HOT_ACCOUNTS = [0, 2, 1, 3];
const STORAGE = [...RACK_1, ...RACK_2];
const STORAGE_STEP_TICKS = ms(28);

export const HOT_RANGE: IncidentDefinition = {
  name: 'hot-range',
  title: 'Slow balance checks',
  alert:
    'Balance checks have been slow since a promotion began, and some fail. Traffic has doubled, but six storage servers should be enough for that.',
  hints: [
    'Which servers are out of CPU, and which accounts do they hold?',
    'Only the servers that hold a range can serve its reads, and a range moves as a whole.',
    'Split the busy range first, and then move one half to the other three servers.',
  ],
  explanation: [
    'The promotion sent every balance check to Ann, Bob, Cy and Dee. Those accounts formed one hot range, so its three replicas ran out of CPU while the other storage servers had CPU to spare.',
    'A split alone leaves both halves on the same servers, and a move alone takes the overload to other servers. Doing both spreads the load. Faster CPUs also work until the range gets hotter. FerrisDB normally splits and moves hot ranges itself, but automatic balancing is off in this cluster.',
  ],
  chapter: { title: 'Sharding and rebalancing', path: 'distribution/ranges/' },
  stepTicks: { coordinator: ms(1), storage: STORAGE_STEP_TICKS },
  traffic: { perSecond: 50, usual: 'balance', transferEvery: 100 },
  policy: { ...POLICY, connections: 24 },
  libraryTimeoutTicks: ms(2_000),
  targets: { throughput: 90, latencyMs: 350 },
  fault({ application }) {
    application.traffic = { ...application.traffic, perSecond: 100, accounts: HOT_ACCOUNTS };
  },
  cause({ world }) {
    const holders = HOT_ACCOUNTS.flatMap((account) => world.serversOf(accountKey(account)));
    const hot = STORAGE.filter(
      (node) => holders.filter((one) => one === node).length > HOT_ACCOUNTS.length / 2,
    );
    if (hot.length === 0) return undefined;
    const areFaster = hot.every(
      (node) => world.simulator.node(node).stepTicks < STORAGE_STEP_TICKS,
    );
    return {
      risk: `The hot accounts are still concentrated on ${namesOf(hot)}, so the overload will return when the promotion grows.`,
      workaround: areFaster ? 'The faster CPUs keep up with today’s traffic.' : undefined,
    };
  },
  remedies: [
    {
      ...MORE_CONNECTIONS,
      whyNot:
        'More connections add no capacity. They only let more requests queue at the same busy servers.',
    },
    {
      id: 'faster A–C',
      label: 'Double the coordinators’ CPU speed',
      apply: (driver) => doubleCpu(driver, COORDINATORS),
      whyNot: 'The coordinators had CPU to spare, and they do not serve the balances.',
      reading: cpuOf(COORDINATORS),
    },
    {
      id: 'move',
      label: 'Move Cy’s range to the other three servers',
      isRepeatable: true,
      apply({ world, mover }) {
        const isInRack1 = world.serversOf(CY).every((node) => RACK_1.includes(node));
        mover.add({ move: CY, to: isInRack1 ? RACK_2 : RACK_1 });
      },
      canHelp: true,
      whyNot:
        'The busy accounts are together on three servers after the move, so the overload is there too.',
      reading: cpuOf(STORAGE),
    },
    {
      id: 'split',
      label: 'Split the range between Bob and Cy',
      apply: ({ mover }) => mover.add({ split: CY }),
      canHelp: true,
      whyNot:
        'A split moves no data, so the same three servers serve both halves. Each half can now move separately.',
      reading: cpuOf(STORAGE),
    },
    {
      ...TRANSFER,
      whyNot:
        'The leader was not overloaded, and a new leader sends no read to a different storage server.',
      reading: cpuOf(COORDINATORS),
    },
    {
      id: 'faster storage',
      label: 'Double the CPU speed of S1 to S3',
      apply: (driver) => doubleCpu(driver, RACK_1),
      canHelp: true,
      whyNot: 'Faster CPUs help only on the servers that hold the busy accounts.',
      reading: cpuOf(STORAGE),
    },
  ],
};
