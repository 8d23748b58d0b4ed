// What B has in memory and on disk, and the captions of the drawing that shows both.

import { letterOf } from '../../../kit/draw/nodes.ts';
import type { WorldEvent } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { type ClusterState, nodeOf } from '../../../kit/worlds/projections/cluster.ts';
import { lastIndex } from '../../../kit/worlds/projections/cluster-log.ts';
import type { NodeView } from '../../../kit/worlds/projections/cluster-node.ts';
import type { Moment, Narration } from '../../../kit/worlds/raft/narrated-player.svelte.ts';
import {
  confirmsEntries,
  hasLabeledMessage,
  type Labeler,
  voteLabel,
} from '../../../kit/worlds/raft/scene.ts';
import { withLetters } from '../../../kit/worlds/raft/violation-text.ts';
import { B } from './scenario.ts';

/** Raft's persistent state. */
export interface Saved {
  readonly term: number;
  readonly vote: number;
  readonly lastIndex: number;
}

export interface Voter {
  readonly node: NodeView;
  /** Undefined while B is down. */
  readonly memory: Saved | undefined;
  readonly disk: Saved;
  /** The response that is waiting for an fsync. */
  readonly held: 'vote' | 'entry' | undefined;
  /** Set if B has restarted, and hasn't written a different vote since. */
  readonly isRecovered: boolean;
}

export function voterOf({ state, entries, cursor }: Moment<ClusterState, WorldEvent>): Voter {
  const node = nodeOf(state, B) as NodeView;
  let disk: Saved = { term: 0, vote: 0, lastIndex: 0 };
  let lies = false;
  let started = disk;
  for (const { event } of entries.slice(0, cursor).filter((one) => one.node === B)) {
    if (event.type === 'node.disk') lies = event.lies === true;
    else if (event.type === 'raft.persisted' && !lies) disk = event;
    else if (event.type === 'raft.start') {
      started = { ...event, lastIndex: event.firstIndex + event.terms.length - 1 };
      disk = started;
    }
  }
  const { term, vote, log, machine } = node;
  const memory = machine === 'down' ? undefined : { term, vote, lastIndex: lastIndex(log) };
  const isSameVote = started.vote === disk.vote && (!disk.vote || started.term === disk.term);
  const isRecovered = node.boots > 1 && isSameVote;
  return { node, memory, disk, held: memory && heldBy(node), isRecovered };
}

function heldBy({ vote, votePersisted, log, role }: NodeView): Voter['held'] {
  if (role !== 'follower') return undefined;
  if (vote && !votePersisted) return 'vote';
  return log.entries.some(({ persisted }) => !persisted) ? 'entry' : undefined;
}

export const labelOf: Labeler = (message, state) => {
  if (message.from !== B && message.to !== B) return undefined;
  if (message.name === 'append') return 'entry';
  return confirmsEntries(message, state) ? 'stored' : voteLabel(message);
};

export const narration: Narration<ClusterState, WorldEvent> = {
  caption: (moment) => situationOf(voterOf(moment), moment.state),
  isSlow: (state) => {
    const node = nodeOf(state, B) as NodeView;
    return (
      node.machine === 'up' && (heldBy(node) !== undefined || hasLabeledMessage(state, labelOf))
    );
  },
};

function situationOf(
  { node, memory, disk, held, isRecovered }: Voter,
  { violation }: ClusterState,
): Caption {
  if (violation)
    return [
      { concept: 'corrupt', text: 'Violation' },
      ` of ${violation.invariant}: ${withLetters(violation.message)}.`,
    ];
  if (node.diskLies)
    return [
      'B’s disk reports each fsync as complete without writing anything, so B responds with state that a crash would erase.',
    ];
  if (!memory) return crashOf(node, disk);
  if (held)
    return [
      `B’s ${held === 'vote' ? 'vote' : 'new log entry'} is still `,
      { concept: 'volatile' },
      ', so B holds back its response until the fsync completes.',
    ];
  if (isRecovered)
    return disk.vote
      ? [
          `B restarted and read its vote for ${letterOf(disk.vote)} from disk, so it can’t vote for another candidate in term ${disk.term}.`,
        ]
      : [
          'B restarted with no vote on its disk. That is safe, because B never sends a vote that it hasn’t stored.',
        ];
  if (!disk.vote) return ['B hasn’t voted in this term.'];
  return [
    `B’s vote for ${letterOf(disk.vote)} is `,
    { concept: 'durable' },
    ', so it was safe to send. B will remember the vote even after a crash.',
  ];
}

function crashOf(node: NodeView, disk: Saved): Caption {
  if (node.vote && node.vote !== disk.vote)
    return [
      'B crashed before the fsync, so its vote is ',
      { concept: 'lost' },
      '. No harm is done, because B never sent the vote.',
    ];
  return disk.vote
    ? [`B crashed and lost its memory, but its vote for ${letterOf(disk.vote)} is still on disk.`]
    : ['B crashed and lost its memory. It had no vote to remember.'];
}
