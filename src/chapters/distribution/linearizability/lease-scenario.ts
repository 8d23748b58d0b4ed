// Scenario: the leader of three servers is partitioned while its clock runs slow. One client
// switches to the other servers, and one keeps using the old leader.
//
//     k     put x=1        put x=2, to the new leader
//     m            get x                          get x, from the old one: 1 or 2?
//
// For comparison, a second cluster confirms leadership with a majority before serving a read.

import { letterOf } from '../../../kit/draw/nodes.ts';
import { TICKS_PER_MS } from '../../../kit/engine.ts';
import { type ClusterAction, clusterLabel } from '../../../kit/worlds/raft/actions.ts';
import { pairScenario } from '../../../kit/worlds/raft/pair.ts';
import { clusterScenario } from '../../../kit/worlds/raft/scenario.ts';

const MS = TICKS_PER_MS;
const K = 100;
const M = 101;
/** The first leader with this seed. */
export const LEADER = 3;
/** The slowest clock that the simulator supports: a tenth of the normal rate. */
export const SLOW_PPM = -900_000;
const SEED = 26;

const setup = { servers: 3, clients: 2, clientTimeoutTicks: 120 * MS } as const;

/** Elects a leader, writes a value, and lets both clients find the leader. */
const BEGUN: readonly ClusterAction[] = [
  { do: 'run', ticks: 500 * MS },
  { do: 'put', client: K, key: 'x', value: '1', forTicks: 100 * MS },
  { do: 'get', client: M, key: 'x', forTicks: 100 * MS },
];

/** Adds a read by a client that already knows the leader, to measure its latency. */
export const READ_AGAIN: readonly ClusterAction[] = [
  ...BEGUN,
  { do: 'get', client: M, key: 'x', forTicks: 200 * MS },
];

/** Partitions the leader, lets the others elect a new one, and writes a value to the new leader. */
const DEPOSED: readonly ClusterAction[] = [
  { do: 'isolate', node: LEADER, forTicks: 450 * MS },
  { do: 'put', client: K, key: 'x', value: '2', forTicks: 350 * MS },
  { do: 'get', client: M, key: 'x', forTicks: 500 * MS },
];

const SKEW: ClusterAction = { do: 'clock', node: LEADER, ratePpm: SLOW_PPM };

const pair = pairScenario({
  id: 'leases',
  seed: SEED,
  script: [...BEGUN, SKEW, ...DEPOSED],
  opening: 'These two clusters differ only in how they serve reads.',
  prompt:
    'x is now 2, but C is partitioned and still considers itself the leader. Press “m gets x” to read from C.',
  sides: [
    { name: 'leases', ...setup, raft: { leaseReads: true } },
    { name: 'ReadIndex', ...setup },
  ],
  buttons: [
    { do: 'get', client: M, key: 'x', forTicks: 350 * MS },
    { do: 'put', client: K, key: 'x', value: '3', forTicks: 350 * MS },
    { do: 'run', ticks: 300 * MS },
    { do: 'heal', forTicks: 400 * MS },
  ],
});

export const leases: typeof pair = {
  ...pair,
  label,
  /** Opens just before the last read. */
  poster: (entries) =>
    entries.findLastIndex(({ event }) => event.side === 0 && event.type === 'client.invoke'),
};

/** The same run without the slow clock, so the lease's assumption holds. */
export const RIGHT_CLOCKS: readonly ClusterAction[] = [...BEGUN, ...DEPOSED];

const clock = (node: number): ClusterAction => ({ do: 'clock', node, ratePpm: SLOW_PPM });

const alone = clusterScenario({
  id: 'break-a-lease',
  seed: SEED + 1,
  ...setup,
  raft: { leaseReads: true },
  script: BEGUN,
  opening: 'Three servers that use lease reads are about to start.',
  prompt: ({ nodes }) =>
    `${letterOf(nodes.find(({ role }) => role === 'leader')?.id ?? 0)} is the leader and serves reads under its lease. So far, no read has been stale.`,
  buttons: [
    'put',
    { do: 'get', client: M, key: 'x', forTicks: 350 * MS },
    'isolate leader',
    clock(1),
    clock(2),
    clock(3),
    'heal',
    'run',
  ],
  forTicks: 450 * MS,
});

export const breakLease: typeof alone = { ...alone, label };

/** Labels an action with its client, because the client matters in this figure. */
function label(action: ClusterAction): string {
  if (action.do === 'put') return `${letterOf(action.client)} puts ${action.key} = ${action.value}`;
  if (action.do === 'get') return `${letterOf(action.client)} gets ${action.key}`;
  return clusterLabel(action);
}
