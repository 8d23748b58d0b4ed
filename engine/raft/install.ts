// Snapshot installation on a follower: the receiver of InstallSnapshot (paper, 7 and figure 13).
//
//     chunk 0 ─> chunk 1 ─> ... last ─> complete and durable ─> the log starts after it
//       └── each reply carries the next expected offset, so a lost chunk is resent
//
// 1. A transfer belongs to one leader, because another leader's snapshot may have different bytes.
// 2. If the log contains the snapshot's last entry, the snapshot only advances the commit index,
//    and later entries are retained (paper, 7). Otherwise it replaces the whole log.
// 3. The state machine is replaced only after the log on disk records the snapshot.

import type { NodeId } from '../env/program.ts';
import type { Core, IncomingSnapshot } from './core.ts';
import { acceptLeader } from './follower.ts';
import type { LogIndex, Snapshot, SnapshotMeta } from './message.ts';

/** Handles one chunk of InstallSnapshot. */
export function onSnapshot(core: Core, from: NodeId, message: Snapshot): void {
  if (!acceptLeader(core, from, message)) return;
  const { meta, offsetBytes, totalBytes, bytes } = message;
  // This server has already committed everything in the snapshot.
  if (meta.index <= core.commitIndex) {
    reply(core, from, message.round, meta.index, totalBytes, true);
    return;
  }
  const incoming = incomingOf(core, from, message);
  incoming.round = message.round;
  if (offsetBytes === incoming.offsetBytes && (bytes.length > 0 || totalBytes === 0)) {
    core.received.push({ meta, offsetBytes, totalBytes, bytes });
    incoming.offsetBytes += bytes.length;
  }
  reply(core, from, message.round, meta.index, incoming.offsetBytes, false);
}

/** Returns the transfer that the chunk belongs to, starting a new one if necessary. */
function incomingOf(core: Core, from: NodeId, message: Snapshot): IncomingSnapshot {
  const { term, round, meta, totalBytes } = message;
  const current = core.incoming;
  if (current?.term === term && isSame(current.meta, meta)) return current;
  core.incoming = { meta, term, from, round, totalBytes, offsetBytes: 0 };
  return core.incoming;
}

function isSame(a: SnapshotMeta, b: SnapshotMeta): boolean {
  return a.index === b.index && a.term === b.term;
}

function reply(
  core: Core,
  to: NodeId,
  round: number,
  index: LogIndex,
  offsetBytes: number,
  installed: boolean,
): void {
  const { term } = core;
  const sequence = installed ? core.persistence.sequenceFor(index) : 0;
  core.send(to, { type: 'snapshot-reply', term, round, index, offsetBytes, installed }, sequence);
}

/** Installs a complete, durable snapshot, unless its transfer has been superseded. */
export function onSnapshotReceived(core: Core, meta: SnapshotMeta): void {
  const { incoming } = core;
  if (incoming === undefined || !isSame(incoming.meta, meta)) return;
  core.incoming = undefined;
  if (meta.index > core.commitIndex) install(core, meta);
  // Reply only if the sender is still the leader.
  if (core.leader === incoming.from && core.term === incoming.term)
    reply(core, incoming.from, incoming.round, meta.index, incoming.totalBytes, true);
}

function install(core: Core, meta: SnapshotMeta): void {
  const { index, term } = meta;
  core.trace?.({ type: 'raft.snapshot.install', index, term });
  // Paper, figure 13, 6: the log has the snapshot's last entry, so later entries are retained.
  if (core.log.matches(index, term)) {
    core.commitTo(index);
    return;
  }
  core.replaceLog(meta); // Paper, figure 13, 7 and 8
}

/** Asks the leader to resend an unusable snapshot from the start. */
export function onSnapshotRefused(core: Core, meta: SnapshotMeta): void {
  const { incoming } = core;
  if (incoming === undefined || !isSame(incoming.meta, meta)) return;
  core.incoming = undefined;
  if (core.leader === incoming.from && core.term === incoming.term)
    reply(core, incoming.from, incoming.round, meta.index, 0, false);
}
