// What the cluster can no longer do while some of its servers are down.

import type { Caption } from '../../kit/text/caption.ts';
import { isClient, letterOf } from '../../kit/text/nodes.ts';
import { nodeOf } from '../raft/projection/state.ts';
import { coordinatorsIn, type DatabaseState } from './state.ts';
import type { RangeView } from './world.ts';

export function isDown({ cluster }: DatabaseState, node: number): boolean {
  return nodeOf(cluster, node)?.machine === 'down';
}

/** Reports whether enough coordinators are up to commit an entry. */
export function hasMajority(state: DatabaseState): boolean {
  const up = state.coordinators.filter(({ node }) => !isDown(state, node));
  return up.length * 2 > state.coordinators.length;
}

/** Reports whether a server that is up can serve the range. */
export function isServed(state: DatabaseState, { copies }: RangeView): boolean {
  return copies.some(({ node, serves }) => serves && !isDown(state, node));
}

/** Describes the consequence of a crash, given the state after it. */
export function crashCaption(node: number, state: DatabaseState): Caption {
  const name = letterOf(node);
  if (isClient(node))
    return [`Client ${name} crashes. A commit request that it has already sent can still succeed.`];
  return [`${name} crashes. ${consequenceOf(node, state)}`];
}

function consequenceOf(node: number, state: DatabaseState): string {
  const coordinators = coordinatorsIn(state);
  if (coordinators.some(({ id }) => id === node)) {
    if (!hasMajority(state))
      return 'The coordinators have lost their majority, so nothing can commit until enough of them restart.';
    return coordinators.some(({ role, machine }) => role === 'leader' && machine !== 'down')
      ? 'The other coordinators are still a majority, so commits continue.'
      : 'Commits pause until the other coordinators elect a new leader.';
  }
  const held = state.ranges.filter(({ copies }) => copies.some((copy) => copy.node === node));
  if (held.length === 0) return 'It holds no data, so clients are not affected.';
  return held.every((range) => isServed(state, range))
    ? 'Other servers have replicas of its data, so clients can read from them.'
    : 'Some keys have no replica left that is up, so reads of those keys have to wait.';
}
