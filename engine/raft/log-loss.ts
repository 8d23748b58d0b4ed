// Detects a follower that has lost log entries after acknowledging them.
//
//     follower   acknowledges 9 ──> crashes; its disk had falsely reported 9 as durable
//     leader     round 12: append after 9     <── rejected, too recently to be a delayed reply
//                'amnesia': you had 9 ──>     the follower stops
//
// Raft's guarantees depend on stable storage (paper, figure 2: persistent state). The lost entries
// may have been committed on the strength of this replica, and a disk that lost entries may also
// have lost a vote. The leader therefore does not refill the log. Instead the follower stops with
// an error. A server restarted under its old ID with an outdated or empty disk is detected in the
// same way.
//
// Only the leader that received the acknowledgment can detect the loss. A later leader treats the
// server as an ordinary lagging follower, so a deployed server keeps the verdict on its disk
// (replication/log-watermark.ts).

import { FerrisError } from '../base/errors.ts';
import type { NodeId } from '../env/program.ts';
import type { Core } from './core.ts';
import type { AppendReply, LogIndex, LogLoss } from './message.ts';
import type { Progress } from './progress.ts';

/**
 * The remedy for a server that has lost its state. If it rejoined under its old ID with an empty
 * disk, it could vote twice in one term and so allow two leaders.
 */
export const REPLACE_SERVER_ADVICE =
  'remove this server from the cluster and add a new one with an empty disk and a new node ID';

/** If a rejection proves that the follower has lost entries, notifies it and returns true. */
export function detectLogLoss(core: Core, peer: Progress, refusal: AppendReply): boolean {
  const { index, round } = refusal;
  const entryTerm = core.log.termAt(index);
  if (!peer.hasLostEntries(index, round) || entryTerm === undefined) return false;
  const { id, matchIndex } = peer;
  core.trace?.({ type: 'raft.amnesia', peer: id, index, matchIndex });
  core.send(id, { type: 'amnesia', term: core.term, index, entryTerm });
  return true;
}

/** @throws FERRIS_CORRUPTION if the entry is indeed missing; the server must then stop */
export function onLogLoss(core: Core, from: NodeId, message: LogLoss): void {
  const { index, entryTerm } = message;
  if (index < core.log.startIndex || core.log.matches(index, entryTerm)) {
    core.drop(from, message, 'its entry is here');
    return;
  }
  throw new FerrisError(
    'FERRIS_CORRUPTION',
    `log loss detected: this server acknowledged entry ${index} of term ${entryTerm} to server ${from}, but the entry is missing from its log, which ends at ${core.log.lastIndex}; the disk may also have lost a vote; ${REPLACE_SERVER_ADVICE}`,
  );
}

/** A leader can contradict a committed entry only if several servers have lost theirs (paper, 5.4). */
export function divergedLogError(index: LogIndex): FerrisError {
  const message = `the leader's log contradicts the committed entry ${index}, so some servers were restored from older copies and the cluster has two histories; stop all servers, and recover the data from the directories that you trust`;
  return new FerrisError('FERRIS_CORRUPTION', message);
}
