// Proposals: the leader appends commands to its log, and a follower forwards them to the leader.

import type { NodeId } from '../env/program.ts';
import type { Core, InputOf } from './core.ts';
import type { RefusalReason } from './effects.ts';
import type { Leadership } from './leadership.ts';
import type { Entry, Propose } from './message.ts';
import { appendEntry } from './replicate.ts';

/** Handles a command from the local caller. */
export function onPropose(core: Core, { context, data }: InputOf<'propose'>): void {
  if (core.leadership === undefined) {
    forward(core, context, data);
    return;
  }
  const result = propose(core, core.leadership, data);
  if (typeof result === 'string') {
    core.refuse(context, result);
    return;
  }
  core.answers.push({ type: 'proposed', context, index: result.index, term: result.term });
}

/** Paper, 5.1: "if a client contacts a follower, the follower redirects it to the leader". */
function forward(core: Core, context: number, data: Uint8Array): void {
  if (core.leader === 0) {
    core.refuse(context, 'no leader');
    return;
  }
  core.send(core.leader, { type: 'propose', term: core.term, data });
  core.answers.push({ type: 'forwarded', context, to: core.leader });
}

/** Handles a command that a follower has forwarded. */
export function onForwarded(core: Core, from: NodeId, message: Propose): void {
  if (core.leadership === undefined) {
    core.drop(from, message, 'this server leads no more');
    return;
  }
  const result = propose(core, core.leadership, message.data);
  if (typeof result === 'string') core.drop(from, message, result);
}

/** Appends a command and returns its entry, or the reason for rejecting it. */
function propose(core: Core, leadership: Leadership, data: Uint8Array): Entry | RefusalReason {
  if (leadership.transfer !== undefined) return 'transferring'; // Thesis, 3.10, step 1
  const { uncommittedBytes } = leadership;
  if (uncommittedBytes > 0 && uncommittedBytes + data.length > core.settings.uncommittedBytesMax)
    return 'too much in flight';
  return appendEntry(core, leadership, 'command', data);
}
