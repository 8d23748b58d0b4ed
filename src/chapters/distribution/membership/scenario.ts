// Scenarios for the membership figures: a live cluster that grows and shrinks, and a cluster whose
// servers disagree about the membership.

import { BEHAVIOR_VERSION, FIRST_CLIENT, type Founders } from '../../../kit/engine.ts';
import type { ActionButton } from '../../../kit/play/scenario.ts';
import { letterOf, lettersText } from '../../../kit/text/nodes.ts';
import { ms } from '../../../kit/text/time.ts';
import { isAtOnce, type RaftAction, raftLabel } from '../../../systems/raft/actions.ts';
import { raftInvariants } from '../../../systems/raft/invariants.ts';
import { lastIndex } from '../../../systems/raft/projection/log.ts';
import { leadersOf, nodeOf, type RaftState } from '../../../systems/raft/projection/state.ts';
import { type RaftScenario, raftScenario } from '../../../systems/raft/scenario.ts';
import { restartButton } from '../../../systems/raft/scene.ts';
import type { RaftWorld } from '../../../systems/raft/world.ts';
import { allMoves, doMove, MANUAL_SETUP, type Move, moveLabel, moveName } from './moves.ts';
import { changeOf } from './quorums.ts';
import { narrateChange, narrateDirectSwitch, narrateMove } from './story.ts';

/** The membership that a client requests. */
interface Members {
  readonly voters: readonly number[];
  readonly learners?: readonly number[];
}

export const THREE: readonly number[] = [1, 2, 3];
export const FOUR: readonly number[] = [1, 2, 3, 4];
export const FIVE: readonly number[] = [1, 2, 3, 4, 5];
const SETTLE_TICKS = ms(700);

/** Requests a membership change and waits for it to succeed or fail. */
export function configure(members: Members): RaftAction {
  const command = { call: 'configure', ...members };
  return { do: 'command', node: FIRST_CLIENT, command, forTicks: SETTLE_TICKS };
}

/** A majority of the old voters, and a majority of the new ones. */
const SIDES = [FIVE.slice(0, 2), FIVE.slice(2)];
const LEADER_TICKS = ms(2000);

/** Runs until a leader has committed an entry in its own term. */
function untilLed(world: RaftWorld): void {
  const isLed = () => {
    const [leader] = world.leaders();
    const log = leader === undefined ? undefined : world.logOf(leader);
    return log !== undefined && log.lastIndex > 0;
  };
  world.run(LEADER_TICKS, isLed);
  world.run(ms(80));
}

const PARTITIONED = 'Add during a partition';

export const ELECT: RaftAction = { do: 'stage', stage: 'A leader' };
export const GROW = configure({ voters: FIVE });
export const ADD_LEARNER = configure({ voters: THREE, learners: [4] });
export const REMOVE_C = configure({ voters: [1, 2, 4, 5] });
export const CRASH_A: RaftAction = { do: 'crash', node: 1, forTicks: ms(400) };
export const HEAL: RaftAction = { do: 'heal', forTicks: SETTLE_TICKS };
/** Stops before A and B time out, while the change is still blocked. */
export const GROW_PARTITIONED: RaftAction = {
  do: 'stage',
  stage: PARTITIONED,
  forTicks: ms(100),
};

/** Requests five voters, and cuts off A and B as soon as the leader has started the change. */
function partitionDuringChange(world: RaftWorld): void {
  const [leader] = world.leaders();
  const lastOf = () => world.logOf(leader ?? 0)?.lastIndex ?? 0;
  const before = lastOf();
  const command = { call: 'configure', voters: FIVE, via: leader };
  world.act({ do: 'command', node: FIRST_CLIENT, command });
  world.run(SETTLE_TICKS, () => lastOf() > before);
  world.act({ do: 'partition', groups: SIDES });
}

/** Sends a request only once, because a retry could take effect during a later press. */
function toLeader(world: RaftWorld, action: RaftAction): RaftAction {
  if (action.do !== 'command') return action;
  return { ...action, command: { ...(action.command as object), via: world.leaders()[0] } };
}

export const membership: RaftScenario = {
  ...raftScenario({
    id: 'membership',
    setupCount: 1,
    seed: 4,
    servers: 3,
    spares: 2,
    stages: { 'A leader': untilLed, [PARTITIONED]: partitionDuringChange },
    watch: raftInvariants(),
    script: [ELECT, GROW],
    opening: 'A, B and C form a cluster. D and E are running, but are not members yet.',
    narrate: narrateChange,
    poster: (entries) => entries.findIndex(({ event }) => event.type === 'client.invoke'),
    prompt:
      'A, B and C are the voters, so any 2 of them are a majority. Add D and E to grow the cluster to five, or select a server.',
  }),
  version: BEHAVIOR_VERSION + 1,
  apply: (world, action) => world.apply(toLeader(world, action)),
  atOnce: (action) => action.do !== 'command' && isAtOnce(action),
  label: (action) => (action.do === 'command' ? 'Change the members' : raftLabel(action)),
  buttons: buttonsOf,
};

/** Returns the reason that the members cannot change now, if any. */
function whyBusy(state: RaftState): string | undefined {
  const [leader] = leadersOf(state);
  const latest = state.operations.at(-1);
  // An earlier leader may have crashed without responding.
  const ledFromTicks = state.terms.find(({ term }) => term === leader?.term)?.leaderFromTicks ?? 0;
  const isAsked = latest?.outcome === 'open' && latest.invokedAtTicks >= ledFromTicks;
  const isReady = leader && leader.log.commitIndex === lastIndex(leader.log) && !isAsked;
  return isReady ? undefined : 'A change needs a leader and no change in progress.';
}

/** Returns the actions on one server. */
export function serverButtons(state: RaftState, node: number): ActionButton<RaftAction>[] {
  const name = letterOf(node);
  const { voters } = changeOf(state).next;
  const isVoter = voters.includes(node);
  const wanted = FIVE.filter((id) => (id === node ? !isVoter : voters.includes(id)));
  return [
    {
      label: `${isVoter ? 'Remove' : 'Add'} ${name}`,
      action: configure({ voters: wanted }),
      unavailable: wanted.length > 0 ? whyBusy(state) : `${name} is the only voter.`,
    },
    nodeOf(state, node)?.machine === 'down'
      ? { label: `Restart ${name}`, action: { do: 'restart', node, forTicks: SETTLE_TICKS } }
      : {
          label: `Crash ${name}`,
          action: { do: 'crash', node, forTicks: SETTLE_TICKS },
          kind: 'fault',
        },
  ];
}

function buttonsOf(state: RaftState): ActionButton<RaftAction>[] {
  const { next } = changeOf(state);
  const missing = FIVE.filter((id) => !next.voters.includes(id));
  const busy = whyBusy(state);
  const restart = restartButton(state, SETTLE_TICKS);
  const isThree = `${next.voters}` === `${THREE}`;
  return [
    missing.length > 0
      ? { label: `Add ${lettersText(missing)}`, action: GROW, unavailable: busy }
      : { label: 'Remove D and E', action: configure({ voters: THREE }), unavailable: busy },
    state.network.severed.length > 0
      ? { action: HEAL }
      : !restart.unavailable
        ? { ...restart, isSuggested: true }
        : {
            action: GROW_PARTITIONED,
            kind: 'fault',
            unavailable: isThree ? busy : 'The voters must be A, B and C.',
          },
  ];
}

/**
 * Gives A, B and C the old configuration and D and E the new one, as in the middle of a change that
 * switches each server independently. The engine itself never starts servers this way: it takes its
 * configuration from the log (engine/raft/membership.ts).
 */
function foundersOf(server: number): Founders {
  return { voters: THREE.includes(server) ? THREE : FIVE };
}

/** Runs until all servers have started. */
const started: readonly RaftAction[] = [{ do: 'run', ticks: ms(40) }];

export const SPLIT: RaftAction = { do: 'partition', groups: SIDES, forTicks: ms(600) };

export const directSwitch: RaftScenario = {
  ...raftScenario({
    id: 'direct-switch',
    seed: 22,
    clients: 0,
    raft: { preVote: false },
    foundersOf,
    script: [...started, SPLIT],
    narrate: narrateDirectSwitch,
    poster: (entries) => entries.findIndex(({ event }) => event.type === 'net.links'),
    prompt:
      'A, B and C use the old set of voters, and D and E use the new set. There is no leader yet.',
  }),
  buttons: ({ network }) => [
    {
      action: SPLIT,
      label: 'Cut off A and B',
      kind: 'fault',
      unavailable: network.severed.length > 0 ? 'A and B are cut off.' : undefined,
    },
  ],
};

const stageOf = (move: Move): RaftAction => ({ do: 'stage', stage: moveName(move) });

/** Converts moves to the figure's actions. */
export function historyOf(moves: readonly Move[]): RaftAction[] {
  return [...started, ...moves.map(stageOf)];
}

const TASK = 'You control every timeout and message. Elect two leaders in one term.';

/** The exercise: five servers that disagree about the membership, and advance only by moves. */
export const byHand: RaftScenario = {
  ...raftScenario({
    ...MANUAL_SETUP,
    id: 'both-lead',
    servers: FIVE.length,
    foundersOf,
    stages: Object.fromEntries(
      allMoves(FIVE).map((move) => [
        moveName(move),
        (world: RaftWorld) => {
          if (!world.isOver) doMove(world.simulator, move);
        },
      ]),
    ),
    watch: raftInvariants(),
    script: started,
    opening: TASK,
    prompt: TASK,
    narrate: narrateMove,
  }),
  buttons: movesFrom,
  label: (action) => moveLabel(raftLabel(action)),
};

/** Lists the available moves: the oldest message on each link, and each useful timeout. */
function movesFrom(state: RaftState): ActionButton<RaftAction>[] {
  if (state.violation !== undefined) return [];
  const flying = state.network.messages.filter(({ fate }) => fate === 'flying');
  const links = new Map(flying.map(({ from, to }) => [`${from} ${to}`, { from, to }]));
  const waiting = state.nodes.filter(
    ({ role }) => role === 'follower' || (role === 'candidate' && links.size === 0),
  );
  const moves: Move[] = [...waiting.map(({ id }) => ({ timeout: id })), ...links.values()];
  return moves.map((move) => ({ action: stageOf(move) }));
}
