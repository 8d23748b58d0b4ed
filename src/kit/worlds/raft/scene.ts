// Pure helpers for Scene.svelte and for the opening drawings that use it.

import { letterOf } from '../../draw/nodes.ts';
import { type ClusterState, nodeOf } from '../projections/cluster.ts';
import { entryAt } from '../projections/cluster-log.ts';
import type { MessageView } from '../projections/cluster-network.ts';
import type { NodeView } from '../projections/cluster-node.ts';

/** A position, in percent of the scene's width and height. */
export type Spot = readonly [x: number, y: number];
export type Spots = Readonly<Record<number, Spot>>;

/** Returns a message's label, an empty string to draw it as a dot, or undefined to hide it. */
export type Labeler = (message: MessageView, state: ClusterState) => string | undefined;

/** Reports whether a message with a label is in flight. */
export function hasLabeledMessage(state: ClusterState, labelOf: Labeler): boolean {
  return state.network.messages.some(
    (one) => one.fate === 'flying' && one.arrivesAtTicks >= state.nowTicks && labelOf(one, state),
  );
}

/** Lists every pair of the given nodes. */
export function pairsOf(ids: readonly number[]): (readonly [number, number])[] {
  return ids.flatMap((one, at) => ids.slice(at + 1).map((other) => [one, other] as const));
}

/** Labels vote requests and their responses. */
export function voteLabel({ name, note, to }: MessageView): string | undefined {
  if (name === 'vote') return 'vote for me';
  if (name !== 'vote-reply') return undefined;
  return note.endsWith('yes') ? `vote for ${letterOf(to)}` : 'no';
}

/** Reports whether a response confirms new entries, as opposed to answering a heartbeat. */
export function confirmsEntries(
  { name, note, from, to }: MessageView,
  state: ClusterState,
): boolean {
  const known = nodeOf(state, to)?.peers.find(({ peer }) => peer === from);
  if (name !== 'append-reply' || !known) return false;
  return Number(/has (\d+)/.exec(note)?.[1] ?? 0) > known.matchIndex;
}

/** Lists the servers that a leader knows to have its entry at `index` on disk, itself first. */
export function confirmedBy(leader: NodeView, index: number): number[] {
  const peers = leader.peers.filter(({ matchIndex }) => matchIndex >= index);
  const own = entryAt(leader.log, index)?.persisted ? [leader.id] : [];
  return [...own, ...peers.map(({ peer }) => peer)];
}

/** Formats nodes as `A`, `A and B` or `A, B and C`. */
export function listText(ids: readonly number[]): string {
  const letters = ids.map(letterOf);
  const last = letters.pop() ?? '';
  return letters.length > 0 ? `${letters.join(', ')} and ${last}` : last;
}
