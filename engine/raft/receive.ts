// Checks the term of each incoming message and dispatches it to its handler.
//
// 1. Terms are compared first (paper, 5.1). A newer term makes the receiver a follower. An append
//    or snapshot from an older term is rejected with the current term.
// 2. Vote requests are the exception, because they can be rejected without adopting their term.
// 3. Stale and invalid messages are dropped, with a `raft.drop` event.

import type { NodeId } from '../env/program.ts';
import { onTimeoutNow, onVoteReply, onVoteRequest } from './candidate.ts';
import type { Core } from './core.ts';
import { onAppend, rejectOldTerm } from './follower.ts';
import { onSnapshot } from './install.ts';
import { onAppendReply, onSnapshotReply } from './leader.ts';
import { onLogLoss } from './log-loss.ts';
import type { Message } from './message.ts';
import { onForwarded } from './proposals.ts';
import { onReadIndex, onReadIndexReply } from './read-index.ts';

/** Handles a message from another server (paper, figure 2, all servers). */
export function onMessage(core: Core, from: NodeId, message: Message): void {
  if (from === core.id) {
    core.drop(from, message, 'it comes from this server itself');
    return;
  }
  if (message.type === 'vote' || message.type === 'pre-vote') {
    onVoteRequest(core, from, message);
    return;
  }
  // A granted pre-vote carries the requested term, which has not started yet (thesis, 9.6).
  const isOfNextTerm = message.type === 'pre-vote-reply' && message.granted;
  if (message.term < core.term) {
    onOldTerm(core, from, message);
    return;
  }
  if (message.term > core.term && !isOfNextTerm) {
    const isLeader = message.type === 'append' || message.type === 'snapshot';
    core.becomeFollower(message.term, isLeader ? from : 0, 'higher term');
    if (isReply(message)) return; // this server has sent no request in the new term
  }
  dispatch(core, from, message);
}

function isReply({ type }: Message): boolean {
  return (
    type === 'append-reply' ||
    type === 'vote-reply' ||
    type === 'pre-vote-reply' ||
    type === 'snapshot-reply'
  );
}

/** Rejects an append or snapshot from an old term, and ignores anything else (paper, 5.1). */
function onOldTerm(core: Core, from: NodeId, message: Message): void {
  core.drop(from, message, 'it is of an old term');
  if (message.type === 'append') rejectOldTerm(core, from, message.previousIndex);
  if (message.type === 'snapshot') rejectOldTerm(core, from, message.meta.index);
}

function dispatch(
  core: Core,
  from: NodeId,
  message: Exclude<Message, { type: 'vote' | 'pre-vote' }>,
): void {
  switch (message.type) {
    case 'append':
      onAppend(core, from, message);
      return;
    case 'append-reply':
      onAppendReply(core, from, message);
      return;
    case 'vote-reply':
    case 'pre-vote-reply':
      onVoteReply(core, from, message);
      return;
    case 'snapshot':
      onSnapshot(core, from, message);
      return;
    case 'snapshot-reply':
      onSnapshotReply(core, from, message);
      return;
    case 'amnesia':
      onLogLoss(core, from, message);
      return;
    case 'timeout-now':
      onTimeoutNow(core);
      return;
    case 'propose':
      onForwarded(core, from, message);
      return;
    case 'read-index':
      onReadIndex(core, from, message);
      return;
    case 'read-index-reply':
      onReadIndexReply(core, from, message);
      return;
  }
}
