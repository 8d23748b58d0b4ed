// Scenarios for the membership figures: a live cluster that grows and shrinks, and a cluster whose
// servers disagree about the membership.

import { letterOf } from '../../../kit/draw/nodes.ts';
import { FIRST_CLIENT, type Founders, type ReplicaView } from '../../../kit/engine.ts';
import type { ActionButton } from '../../../kit/play/scenario.ts';
import { type ClusterState, leadersOf } from '../../../kit/worlds/projections/cluster.ts';
import { type ClusterAction, clusterLabel } from '../../../kit/worlds/raft/actions.ts';
import { raftInvariants } from '../../../kit/worlds/raft/invariants.ts';
import { narrateCluster } from '../../../kit/worlds/raft/narrate.ts';
import { type ClusterScenario, clusterScenario } from '../../../kit/worlds/raft/scenario.ts';
import type { ClusterWorld } from '../../../kit/worlds/raft/world.ts';
import { ms } from '../../../kit/worlds/time.ts';
import { currentOf, type Members, nextSteps } from './members.ts';
import { allMoves, doMove, MANUAL_SETUP, type Move, moveLabel, moveName } from './moves.ts';
import { narrateChange, narrateMove } from './story.ts';

const FIVE = [1, 2, 3, 4, 5] as const;
const SETTLE_TICKS = ms(700);

/** Requests a membership change and waits for it to succeed or fail. */
export function configure(members: Members, forTicks = SETTLE_TICKS): ClusterAction {
  const command = { call: 'configure', ...members };
  return { do: 'command', node: FIRST_CLIENT, command, forTicks };
}

const LEADER_TICKS = ms(2000);

/** Runs until a leader has committed an entry in its own term. */
function untilLed(world: ClusterWorld): void {
  const isLed = () => {
    const [leader] = world.leaders();
    const log = leader === undefined ? undefined : world.logOf(leader);
    return log !== undefined && log.lastIndex > 0;
  };
  world.run(LEADER_TICKS, isLed);
  world.run(ms(80));
}

const REMOVE = 'Remove the leader';

const PARTITIONED = 'Add during a partition';

/** Stops before A and B time out, while the change is still blocked. */
export const addPartitioned: ClusterAction = { do: 'stage', stage: PARTITIONED, forTicks: ms(100) };

/** Requests five voters, and cuts off A and B as soon as the leader has started the change. */
function partitionDuringChange(world: ClusterWorld): void {
  const [leader = 0] = world.leaders();
  const lastIndex = () => world.logOf(leader)?.lastIndex ?? 0;
  const before = lastIndex();
  request(world, { voters: FIVE });
  world.run(SETTLE_TICKS, () => lastIndex() > before);
  world.act({ do: 'partition', groups: [FIVE.slice(0, 2), FIVE.slice(2)] });
}

function request(world: ClusterWorld, members: Members): void {
  world.act({ do: 'command', node: FIRST_CLIENT, command: { call: 'configure', ...members } });
}

const LIVE: ClusterScenario = clusterScenario({
  id: 'membership',
  seed: 4,
  servers: 3,
  spares: 2,
  stages: { 'A leader': untilLed, [REMOVE]: dropLeader, [PARTITIONED]: partitionDuringChange },
  watch: raftInvariants(),
  script: [{ do: 'stage', stage: 'A leader' }, configure({ voters: [1, 2, 3, 4, 5] })],
  opening: 'A, B and C form a cluster. D and E are running, but are not members yet.',
  narrate: (passage) => narrateChange(passage) ?? narrateCluster(passage),
  poster: (entries) => entries.findIndex(({ event }) => event.type === 'client.invoke'),
  prompt:
    'A, B and C are the voters, so any 2 of them are a majority. Add D and E to grow the cluster to five.',
});

/** The live cluster. Its buttons depend on the current membership. */
export const membership: ClusterScenario = {
  ...LIVE,
  label: labelOf,
  buttons: (state) => [
    ...nextSteps(currentOf(state)).map((members) => ({ action: configure(members) })),
    removeLeader(state),
    ...LIVE.buttons(state).filter(({ action }) => ['put', 'run', 'heal'].includes(action.do)),
  ],
};

function removeLeader(state: ClusterState): ActionButton<ClusterAction> {
  const action: ClusterAction = { do: 'stage', stage: REMOVE, forTicks: SETTLE_TICKS };
  const [leader] = leadersOf(state);
  if (!leader) return { action, unavailable: 'There is currently no leader.' };
  const isAlone = currentOf(state).voters.length <= 1;
  return isAlone ? { action, unavailable: 'The leader is the only voter.' } : { action };
}

/** Requests the removal of the current leader. */
function dropLeader(world: ClusterWorld): void {
  const [leader] = world.leaders();
  if (leader === undefined) return;
  const { raft } = (world.simulator.node(leader).program ?? {}) as Partial<ReplicaView>;
  const now = raft?.status().configuration;
  if (now === undefined) return;
  const voters = now.voters.filter((id) => id !== leader);
  request(world, { voters, learners: now.learners });
}

function labelOf(action: ClusterAction): string {
  const members = membersIn(action);
  if (members === undefined) return clusterLabel(action);
  const { voters, learners = [] } = members;
  const also =
    learners.length > 0 ? `, learner${learners.length > 1 ? 's' : ''} ${letters(learners)}` : '';
  return `Voters ${letters(voters)}${also}`;
}

function membersIn(action: ClusterAction): Members | undefined {
  if (action.do !== 'command') return undefined;
  const { call, voters, learners } = (action.command ?? {}) as Partial<Members & { call: string }>;
  if (call !== 'configure' || !Array.isArray(voters)) return undefined;
  return Array.isArray(learners) ? { voters, learners } : { voters };
}

const letters = (ids: readonly number[]) => ids.map(letterOf).join(' ');

/**
 * Gives A, B and C the old configuration and D and E the new one, as in the middle of a change that
 * switches each server independently. The engine itself never starts servers this way: it takes its
 * configuration from the log (engine/raft/membership.ts).
 */
export function foundersOf(server: number): Founders {
  return { voters: server <= 3 ? [1, 2, 3] : FIVE };
}

const stageOf = (move: Move): ClusterAction => ({ do: 'stage', stage: moveName(move) });

/** Converts moves to the figure's actions. */
export function historyOf(moves: readonly Move[]): ClusterAction[] {
  return [...started, ...moves.map(stageOf)];
}

/** Runs until all servers have started. */
const started: readonly ClusterAction[] = [{ do: 'run', ticks: ms(40) }];

const TASK = 'You control every timeout and message. Elect two leaders in one term.';

/** The exercise: five servers that disagree about the membership, and advance only by moves. */
export const byHand: ClusterScenario = {
  ...clusterScenario({
    ...MANUAL_SETUP,
    id: 'both-lead',
    servers: FIVE.length,
    foundersOf,
    stages: Object.fromEntries(
      allMoves(FIVE).map((move) => [
        moveName(move),
        (world: ClusterWorld) => {
          if (!world.isOver) doMove(world.simulator, move);
        },
      ]),
    ),
    watch: raftInvariants(),
    script: started,
    ticksPerMs: 16,
    opening: TASK,
    prompt: TASK,
    narrate: narrateMove,
  }),
  buttons: movesFrom,
  label: (action) => moveLabel(clusterLabel(action)),
};

/** Lists the available moves: each possible timeout, and the oldest message on each link. */
function movesFrom(state: ClusterState): ActionButton<ClusterAction>[] {
  if (state.violation !== undefined) return [];
  const flying = state.network.messages.filter(({ fate }) => fate === 'flying');
  const links = new Map(flying.map(({ from, to }) => [`${from} ${to}`, { from, to }]));
  const waiting = state.nodes.filter(({ role, machine }) => role !== 'leader' && machine === 'up');
  const moves: Move[] = [...waiting.map(({ id }) => ({ timeout: id })), ...links.values()];
  return moves.map((move) => ({ action: stageOf(move) }));
}
