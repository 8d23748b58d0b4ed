// Pure helpers for the opening drawings of the Raft chapters.

import type { ActionButton } from '../../kit/play/scenario.ts';
import { letterOf } from '../../kit/text/nodes.ts';
import type { RaftAction } from './actions.ts';
import { entryAt } from './projection/log.ts';
import type { MessageView } from './projection/network.ts';
import type { NodeView } from './projection/node.ts';
import { nodeOf, type RaftState } from './projection/state.ts';

/** Returns the button that restarts the first crashed server. */
export function restartButton({ nodes }: RaftState, forTicks: number): ActionButton<RaftAction> {
  const down = nodes.find(({ machine }) => machine === 'down');
  return {
    label: down ? `Restart ${letterOf(down.id)}` : 'Restart',
    action: { do: 'restart', node: down?.id ?? 0, forTicks },
    unavailable: down ? undefined : 'All servers are up.',
  };
}

/** Labels vote requests and their responses. */
export function voteLabel({ name, note, to }: MessageView): string | undefined {
  if (name === 'vote') return 'vote for me';
  if (name !== 'vote-reply') return undefined;
  return note.endsWith('yes') ? `vote for ${letterOf(to)}` : 'no';
}

/** Reports whether a response confirms new entries, as opposed to answering a heartbeat. */
export function confirmsEntries({ name, note, from, to }: MessageView, state: RaftState): boolean {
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
