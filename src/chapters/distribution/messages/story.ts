// The captions of the heartbeat drawing, which contrasts C's actual state with what its peers see.

import { letterOf } from '../../../kit/draw/nodes.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { nodeOf } from '../../../kit/worlds/projections/cluster.ts';
import type { NodeView } from '../../../kit/worlds/projections/cluster-node.ts';
import type { Narration } from '../../../kit/worlds/raft/narrated-player.svelte.ts';
import { listText } from '../../../kit/worlds/raft/scene.ts';
import type { MessagesEvent } from './machine.ts';
import type { MessagesState } from './projection.ts';

/** The server that the drawing watches. */
export const C = 3;

/** Returns a server's actual state, which its peers can't observe. */
export function conditionOf({ machine, slowTicks }: NodeView): string {
  if (machine === 'down') return 'crashed';
  if (machine !== 'up') return machine;
  return slowTicks > 0 ? 'slow' : 'healthy';
}

/** Lists the peers that a server currently suspects. */
export function suspectsOf({ opinions }: MessagesState, id: number): number[] {
  return opinions
    .filter((one) => one.by === id && one.suspectedTicks !== undefined)
    .map(({ of }) => of);
}

export const narration: Narration<MessagesState, MessagesEvent> = {
  caption: ({ state }) => situationOf(state),
};

function situationOf(state: MessagesState): Caption {
  const condition = conditionOf(nodeOf(state.cluster, C) as NodeView);
  const accusers = [1, 2].filter((id) => suspectsOf(state, id).includes(C));
  const suspect = `${listText(accusers)} ${accusers.length === 1 ? 'suspects' : 'suspect'}`;
  if (accusers.length > 0 && condition === 'crashed')
    return [
      `${suspect} C, which really has crashed. The evidence is the same as for a pause: the heartbeats stopped.`,
    ];
  if (accusers.length > 0)
    return [
      `${suspect} that C has crashed, but C is ${condition === 'healthy' ? '' : 'only '}${condition}. Missing heartbeats don’t reveal their cause.`,
    ];
  if (condition === 'crashed' || condition === 'paused')
    return [
      `C ${condition === 'paused' ? 'is' : 'has'} ${condition} and sends nothing. A and B won’t notice until the ${state.timeoutTicks / 1000} ms timeout expires.`,
    ];
  const doubter = [C, 1, 2].find((id) => suspectsOf(state, id).length > 0);
  if (doubter)
    return [
      `${letterOf(doubter)} suspects ${listText(suspectsOf(state, doubter))}, because it has processed no heartbeat from there within the timeout.`,
    ];
  if (condition === 'slow')
    return ['C is slow, but its heartbeats still arrive in time, so A and B see nothing wrong.'];
  return ['C’s heartbeats arrive before the timeout expires, so A and B consider it alive.'];
}
