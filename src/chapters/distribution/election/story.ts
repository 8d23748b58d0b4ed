// The captions and message labels of the election drawing.

import { letterOf } from '../../../kit/draw/nodes.ts';
import { majority, type WorldEvent } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { type ClusterState, leadersOf } from '../../../kit/worlds/projections/cluster.ts';
import type { NodeView } from '../../../kit/worlds/projections/cluster-node.ts';
import type { Narration } from '../../../kit/worlds/raft/narrated-player.svelte.ts';
import {
  hasLabeledMessage,
  type Labeler,
  listText,
  voteLabel,
} from '../../../kit/worlds/raft/scene.ts';

export const labelOf: Labeler = (message) =>
  voteLabel(message) ?? (message.isReply ? undefined : '');

/** Returns the candidates of the newest term. */
export function candidatesOf({ nodes, terms }: ClusterState): NodeView[] {
  return nodes.filter(({ role, term }) => role === 'candidate' && term === terms.at(-1)?.term);
}

/** Lists the servers whose votes a candidate has counted in its term. */
export function votersOf({ terms }: ClusterState, { id, term }: NodeView): number[] {
  const votes = terms.find((one) => one.term === term)?.votes ?? [];
  return votes.filter(([, candidate]) => candidate === id).map(([voter]) => voter);
}

export const narration: Narration<ClusterState, WorldEvent> = {
  caption: ({ state }) => situationOf(state),
  isSlow: (state) => hasLabeledMessage(state, labelOf),
};

export function narrate(passage: Passage<unknown, ClusterState, WorldEvent>): StepDrafts {
  const crash = passage.find('node.crash');
  const won = passage.find('raft.role', ({ event }) => event.role === 'leader');
  const ran = passage
    .all('raft.role')
    .findLast(({ event, node }) => event.role === 'candidate' && node === won?.node);
  const name = letterOf(won?.node ?? 0);
  return [
    crash && {
      caption: `${letterOf(crash.node)} crashes and its heartbeats stop, so the other servers’ timers run down.`,
      until: ran?.index ?? crash,
      focus: `node-${crash.node}`,
    },
    ran &&
      won && {
        caption: `${name} times out first and asks the others for their votes.`,
        until: won.index,
        focus: `node-${won.node}`,
      },
    won && {
      caption: `${name} has a majority of the votes, so it becomes the leader.`,
      at: won,
      focus: `node-${won.node}`,
    },
    { caption: situationOf(passage.after) },
  ];
}

function situationOf(state: ClusterState): Caption {
  const { nodes, terms } = state;
  const needed = majority(nodes.length);
  const down = nodes.filter(({ machine }) => machine === 'down').map(({ id }) => id);
  const [leader] = leadersOf(state);
  const candidates = candidatesOf(state);
  const [candidate] = candidates;
  if (nodes.length - down.length < needed)
    return [
      `${listText(down)} are down. The rest can’t collect ${needed} votes, so no election can succeed until a server restarts.`,
    ];
  if (candidates.length > 1 && !leader)
    return [
      `${listText(candidates.map(({ id }) => id))} are competing in the same term. Each server votes only once, so at most one of them can win.`,
    ];
  if (candidate && candidate.term > (leader?.term ?? 0))
    return [
      `${letterOf(candidate.id)} timed out and became a `,
      { concept: 'candidate' },
      ` in term ${candidate.term}. It has counted ${votersOf(state, candidate).length} of the ${needed} votes that it needs.`,
    ];
  if (leader)
    return [
      `${letterOf(leader.id)} won a majority and is the `,
      { concept: 'leader' },
      ` in term ${leader.term}. Its heartbeats reset the followers’ timers, which prevents another election.`,
    ];
  return terms.some((term) => term.leader > 0)
    ? [
        'There is no leader to send heartbeats, so the timers run down. The first server to time out starts an election.',
      ]
    : [
        'Each server waits for a random timeout, drawn as an arc. The first server to time out starts an election.',
      ];
}
