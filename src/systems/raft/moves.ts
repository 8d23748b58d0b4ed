// The actions of the figures that LogMap.svelte draws. A fault ends almost at once, so that the
// reader decides what happens next, and a request runs until it has had its whole effect.

import { FIRST_CLIENT } from '../../kit/engine.ts';
import { ms } from '../../kit/text/time.ts';
import type { RaftAction } from './actions.ts';
import { lastIndex } from './projection/log.ts';
import type { NodeView } from './projection/node.ts';
import { leadersOf, type RaftState } from './projection/state.ts';
import { sidesOf } from './sides.ts';
import { reachOf } from './situation.ts';

/** Enough for several elections. */
const SETTLE_TICKS_MAX = ms(1500);
const ROUND_TRIP_TICKS = ms(29);

export const SETTLING = { forTicks: SETTLE_TICKS_MAX, until: 'settled' } as const;
export const WAIT: RaftAction = { do: 'run', ticks: SETTLE_TICKS_MAX, until: 'settled' };

/** Starts a cluster, and makes A its first leader. */
export const ELECT_A: readonly RaftAction[] = [
  { do: 'run', ticks: ms(50), until: 'started' },
  { do: 'timeout', node: 1, forTicks: ms(100) },
];

/** Leaves A with the smallest majority of five servers. */
export const WITHOUT_D_AND_E: readonly RaftAction[] = [
  ...ELECT_A,
  {
    do: 'partition',
    groups: [
      [1, 2, 3],
      [4, 5],
    ],
    forTicks: ROUND_TRIP_TICKS,
  },
];

/** Basic Raft with long timeouts, for a story in which only the chosen servers time out. */
export const CHOSEN_CANDIDATES = {
  preVote: false,
  checkQuorum: false,
  electionTicksMin: ms(400),
  electionTicksMax: ms(800),
} as const;

/** Returns a put or, without a value, a get that a working leader can complete. */
export function request(via: number, key: string, value?: string): RaftAction {
  const client = FIRST_CLIENT;
  return value === undefined
    ? { do: 'get', client, key, via, ...SETTLING }
    : { do: 'put', client, key, value, via, ...SETTLING };
}

/** Like `request`, for any server. If it is not a working leader, time stops after a round trip. */
export function requestIn(state: RaftState, via: number, key: string, value?: string): RaftAction {
  const action = request(via, key, value);
  if (workingLeader(state)?.id === via) return action;
  const { until: _, ...brief } = action;
  return { ...brief, forTicks: ROUND_TRIP_TICKS };
}

export function crash(node: number): RaftAction {
  return { do: 'crash', node, forTicks: ROUND_TRIP_TICKS / 2 };
}

export function restart(node: number): RaftAction {
  return { do: 'restart', node, forTicks: ms(50), until: 'started' };
}

/** Moves a server to the side of a partition that has `peer`, or else to a new side. */
export function moveServer(state: RaftState, node: number, peer?: number): RaftAction {
  const sides = sidesOf(state).map((side) => side.filter((id) => id !== node));
  const groups = (
    peer ? sides.map((side) => (side.includes(peer) ? [...side, node] : side)) : [[node], ...sides]
  ).filter((side) => side.length > 0);
  return groups.length > 1 ? { do: 'partition', groups } : { do: 'heal' };
}

/** Returns the leader of the newest term that has had one, if it can reach a majority. */
export function workingLeader(state: RaftState): NodeView | undefined {
  const [leader] = leadersOf(state);
  const isNewest = leader?.term === state.terms.findLast((term) => term.leader)?.term;
  return leader?.machine === 'up' && isNewest && reachOf(state, leader).hasQuorum
    ? leader
    : undefined;
}

/** Reports whether a server's log is less up to date than another's (Raft paper, 5.4.1). */
export function isBehind(one: NodeView, other: NodeView): boolean {
  const [own = 0, others = 0] = [one, other].map(({ log }) => log.entries.at(-1)?.term);
  const isTermDecisive = own > 0 && others > 0 && own !== others;
  return isTermDecisive ? own < others : lastIndex(one.log) < lastIndex(other.log);
}

/** Returns the move that cuts a server off or, if it is cut off, joins it to the largest other side. */
export function linkMove(state: RaftState, node: number) {
  const sides = sidesOf(state);
  const [largest = []] = sides;
  const isCutOff = sides.length > 1 && (!largest.includes(node) || largest.length === 1);
  const peer = sides.find((side) => !side.includes(node))?.[0];
  const action = moveServer(state, node, isCutOff ? peer : undefined);
  return { label: isCutOff ? 'Reconnect' : 'Isolate', action, isCutOff, peer };
}
