// The trial of the replication figure, in which the reader edits the leader's commit rule.

import { FIRST_CLIENT, type Random } from '../../../kit/engine.ts';
import { ms } from '../../../kit/text/time.ts';
import type { RaftAction } from '../../../systems/raft/actions.ts';
import { type RaftTrial, raftFailure } from '../../../systems/raft/failure.ts';
import { randomFault } from '../../../systems/raft/random-faults.ts';
import { raftScenario } from '../../../systems/raft/scenario.ts';
import { CALL_TICKS_MAX } from '../../../systems/raft/stall.ts';
import { A_CRASHES, ON_A_MAJORITY, replication, STAGED } from './scenario.ts';
import { slowDisk } from './story.ts';

/** The servers of Figure 8, with a client that waits as long as that of the opening figure. */
const oldTerm = raftScenario({ id: 'replication-old-term', ...STAGED });
/** The leader rejects a write while it counts any bytes as uncommitted. */
const oneAtATime = raftScenario({
  id: 'replication-one-at-a-time',
  raft: { uncommittedBytesMax: 1 },
});

/** The leader of the first term with the figure's seed. */
const LEADER = 3;
const START = replication.script[0] as RaftAction;
const UNTIL_GIVEN_UP = CALL_TICKS_MAX + ms(100);
const FAILOVER: RaftAction = { do: 'crash', node: LEADER, forTicks: ms(500) };
const GET: RaftAction = { do: 'get', client: FIRST_CLIENT, key: 'x', forTicks: ms(800) };

/** A write that lasts until its response, or until the client gives up. */
function put(value: number, forTicks = UNTIL_GIVEN_UP): RaftAction {
  const call = { client: FIRST_CLIENT, key: 'x', value: String(value) };
  return { do: 'put', ...call, stopsAtResponse: true, forTicks };
}

/** Cuts the leader and some followers off, writes, and then reads from the other servers. */
function writeToMinority(...minority: number[]): RaftAction[] {
  const others = [1, 2, 3, 4, 5].filter((id) => !minority.includes(id));
  return [START, { do: 'partition', groups: [minority, others] }, put(1, ms(200)), FAILOVER, GET];
}

/** Figure 8, in which A runs long enough to tell B its commit index, but C gets nothing more. */
const OLD_MAJORITY: RaftAction[] = [
  ...ON_A_MAJORITY.slice(1),
  { do: 'sever', from: 1, to: 3, forTicks: ms(20) },
  A_CRASHES,
];

const FIRST_TRIED: readonly { scenario?: string; seed?: number; actions: RaftAction[] }[] = [
  { actions: writeToMinority(LEADER) },
  { actions: [START, { do: 'crash', node: 5 }, put(1)] },
  // With this seed, the client tries A first.
  { scenario: oldTerm.id, seed: 6, actions: OLD_MAJORITY },
  { actions: writeToMinority(LEADER, 1) },
  { actions: [START, { do: 'crash', node: 5 }, { do: 'crash', node: 4 }, put(1)] },
  { actions: [START, put(1), FAILOVER, { ...GET, forTicks: UNTIL_GIVEN_UP }] },
  { scenario: oneAtATime.id, actions: [START, put(1), put(2), FAILOVER, put(3), put(4)] },
];

export const trial: RaftTrial = {
  scenario: replication,
  variants: [oldTerm, oneAtATime],
  editable: { path: 'engine/raft/leader.ts', symbol: 'advanceCommit' },
  experiments: [
    { label: 'Commit without a majority', mutant: 'commit without a majority' },
    { label: 'Wait for every follower', mutant: 'commit waits for every follower' },
    { label: 'Commit an old term’s entry', mutant: 'commit of an old term by counting' },
  ],
  checks: 'Raft’s invariants, linearizable reads, and that a majority can serve the client',
  candidate(attempt, random) {
    const known = FIRST_TRIED[attempt];
    if (known) return { seed: replication.seed, ...known };
    return { seed: attempt, actions: randomActions(random) };
  },
  check: (run) => raftFailure(replication, run),
};

function randomActions(random: Random): RaftAction[] {
  const actions = Array.from({ length: random.between(4, 12) }, (_, at) =>
    random.pick([
      put(at + 1, ms(random.pick([30, 200]))),
      slowDisk(random.between(1, 5)),
      randomFault(random),
      randomFault(random),
    ]),
  );
  return [START, ...actions, GET];
}
