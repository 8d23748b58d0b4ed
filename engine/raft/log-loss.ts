// A server that has lost what it acknowledged.
//
//     follower   acknowledges 9 ──> crashes; its disk had only said that 9 was durable
//     leader     round 12: after 9 ...        <── I have no 9      it had: that is no late answer
//                amnesia: you had 9 ──>       the follower stops
//
// Raft promises nothing for a disk that forgets (paper, figure 2: persistent state). What is lost
// may have been committed on the strength of this copy, and where entries are gone a vote may be,
// too. So the log isn't filled up again: the server stops, and says why. An old copy of its disk,
// or an empty one under its old number, shows itself in the same way.
//
// Only the leader that the entries were acknowledged to can tell. The next one knows nothing of
// them, and takes the server for one that was away.

import { FerrisError } from '../base/errors.ts';
import type { NodeId } from '../env/program.ts';
import type { Core } from './core.ts';
import type { Amnesia, AppendReply } from './message.ts';
import type { Progress } from './progress.ts';

/**
 * What to do with such a server. Its old number with an empty disk behind it might vote a second
 * time in a term, and make a second leader of it.
 */
export const ADD_ANEW =
  'remove this server from the cluster, and add a new one, with an empty disk and under a new number';

/** True, and the follower is told, if its refusal proves that it has forgotten something. */
export function noticeAmnesia(core: Core, peer: Progress, refusal: AppendReply): boolean {
  const { index, round } = refusal;
  const entryTerm = core.log.termAt(index);
  if (!peer.hasForgotten(index, round) || entryTerm === undefined) return false;
  const { id, matchIndex } = peer;
  core.trace?.({ type: 'raft.amnesia', peer: id, index, matchIndex });
  core.send(id, { type: 'amnesia', term: core.term, index, entryTerm });
  return true;
}

/** @throws FERRIS_CORRUPTION when it is so: this server must not go on */
export function onAmnesia(core: Core, from: NodeId, message: Amnesia): void {
  const { index, entryTerm } = message;
  if (index < core.log.startIndex || core.log.agrees(index, entryTerm)) {
    core.drop(from, message, 'its entry is here');
    return;
  }
  throw new FerrisError(
    'FERRIS_CORRUPTION',
    `server ${from} has this server's word that entry ${index} of term ${entryTerm} is durable here, and it is not in the log, which ends at ${core.log.lastIndex}: the disk has forgotten it, and perhaps a vote; ${ADD_ANEW}`,
  );
}
