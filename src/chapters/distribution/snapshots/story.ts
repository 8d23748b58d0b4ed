// The progress of C's catch-up, and the captions and message labels of its drawing.

import { letterOf } from '../../../kit/draw/nodes.ts';
import type { WorldEvent } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { type ClusterState, leadersOf, nodeOf } from '../../../kit/worlds/projections/cluster.ts';
import { lastIndex } from '../../../kit/worlds/projections/cluster-log.ts';
import type { MessageView } from '../../../kit/worlds/projections/cluster-network.ts';
import type { NodeView } from '../../../kit/worlds/projections/cluster-node.ts';
import type { Narration } from '../../../kit/worlds/raft/narrated-player.svelte.ts';
import { hasLabeledMessage, type Labeler } from '../../../kit/worlds/raft/scene.ts';
import { A, C, CHUNK_BYTES } from './scenario.ts';

export interface CatchUp {
  /** The leader, or A if no other server leads. */
  readonly source: NodeView;
  readonly follower: NodeView;
  readonly isCut: boolean;
  /** Set if the source has discarded the next entry that C needs. */
  readonly needsSnapshot: boolean;
  /** Set if the latest chunk was dropped. */
  readonly isChunkLost: boolean;
  /** Undefined unless a snapshot is being sent. */
  readonly transfer: { readonly receivedBytes: number; readonly totalBytes: number } | undefined;
}

/** Parses the note of a snapshot message. */
function chunkOf({ name, note }: MessageView) {
  const match = name === 'snapshot' ? /to (\d+), bytes (\d+)\.\.(\d+) of (\d+)/.exec(note) : null;
  if (!match) return undefined;
  const [index = 0, from = 0, to = 0, total = 0] = match.slice(1).map(Number);
  return { index, from, to, total };
}

export function catchUpOf(state: ClusterState): CatchUp {
  const follower = nodeOf(state, C) as NodeView;
  const source = leadersOf(state).find(({ id }) => id !== C) ?? (nodeOf(state, A) as NodeView);
  const { messages, severed } = state.network;
  const last = messages.findLast(({ name, to }) => name === 'snapshot' && to === C);
  const chunk = last && chunkOf(last);
  const isPending = chunk && chunk.index > lastIndex(follower.log);
  return {
    source,
    follower,
    isCut: severed.some((link) => link.includes(C) && link.includes(source.id)),
    needsSnapshot: lastIndex(follower.log) < source.log.base,
    isChunkLost: last?.fate === 'dropped',
    transfer: isPending
      ? {
          receivedBytes: last.fate === 'delivered' ? chunk.to : chunk.from,
          totalBytes: chunk.total,
        }
      : undefined,
  };
}

export const labelOf: Labeler = (message) => {
  if (message.from !== C && message.to !== C) return undefined;
  const chunk = chunkOf(message);
  if (chunk)
    return `snapshot chunk ${Math.floor(chunk.from / CHUNK_BYTES) + 1} of ${Math.ceil(chunk.total / CHUNK_BYTES)}`;
  if (message.name === 'snapshot-reply') return 'received';
  const entries = message.name === 'append' ? /entr\w+ [\d.]+/.exec(message.note) : null;
  return entries?.[0].replace('..', ' to ');
};

export const narration: Narration<ClusterState, WorldEvent> = {
  caption: ({ state }) => situationOf(catchUpOf(state)),
  isSlow: (state) => {
    const { isCut, transfer } = catchUpOf(state);
    return !isCut && transfer !== undefined && hasLabeledMessage(state, labelOf);
  },
};

function situationOf(catchUp: CatchUp): Caption {
  const { source, follower, isCut, needsSnapshot, isChunkLost, transfer } = catchUp;
  const leader = letterOf(source.id);
  const has = lastIndex(follower.log);
  if (transfer && !isCut && isChunkLost)
    return [
      'A chunk is ',
      { concept: 'lost' },
      `. C keeps the ${transfer.receivedBytes} bytes that it has, and ${leader} resumes from there after its next heartbeat.`,
    ];
  if (transfer && !isCut)
    return [
      `${leader} sends its snapshot one chunk at a time. C has ${transfer.receivedBytes} of ${transfer.totalBytes} bytes, and can use the snapshot only when it is complete.`,
    ];
  if (needsSnapshot)
    return [
      `C needs entry ${has + 1} next, but ${leader} has replaced entries 1 to ${source.log.base} with a snapshot. The log alone can’t catch C up.`,
    ];
  if (isCut)
    return [
      `C is cut off and misses every new write. So far, ${leader} hasn’t discarded any entry that C needs.`,
    ];
  if (has < lastIndex(source.log))
    return [
      `${leader} still has the entries after ${has} in its log, so it sends them by normal replication.`,
    ];
  if (has === 0) return ['The logs are empty until a leader is elected.'];
  return follower.log.base > 0
    ? [
        `C is up to date. Its snapshot stands in for entries 1 to ${follower.log.base}, and its log holds the rest.`,
      ]
    : [`C is up to date, with the same log as ${leader}.`];
}
