// Derives identities for legacy processes and directories: those of version 0.1.0 without cluster
// identity, which have no roster (content/docs/start/upgrading.mdx).
//
// A legacy address book records when each server last started. That time serves as the incarnation,
// so wiped and stale directories are detected during a rolling upgrade too.

import type { Hello, Member } from '../../distributed/identity/roster.ts';
import type { NodeId } from '../../env/program.ts';
import type { AddressMap } from './greeting.ts';

/** The roster entries of the servers that are known to have started. */
export function legacyMembers(book: AddressMap): Record<NodeId, Member> {
  const members: Record<NodeId, Member> = {};
  const processes = new Set<string>();
  // Integer keys are listed in ascending order, so a coordinator precedes its storage server.
  for (const [node, { address, sinceMs }] of Object.entries(book)) {
    const process = `${address} ${sinceMs}`;
    if (sinceMs > 0 && !processes.has(process)) members[Number(node)] = { incarnation: sinceMs };
    processes.add(process);
  }
  return members;
}

/** @param nodes the nodes of the process, or any server nodes that were listed at its address */
export function legacyHello(book: AddressMap, nodes: readonly NodeId[]): Hello {
  const members = legacyMembers(book);
  const incarnation = (node: NodeId): number => members[node]?.incarnation ?? 0;
  const [node] = nodes
    .filter((id) => id in members)
    .sort((a, b) => incarnation(b) - incarnation(a));
  return { node, members, promises: {}, isRunning: true };
}
