// Describes a server's cut cables, for readers who cannot see the map.

import { listText } from '../../../kit/text/format.ts';
import type { NetworkView } from '../../raft/projection/network.ts';
import type { Places } from './layout.ts';

/** Returns phrases such as `isolated from the other servers` and `cable to Client k cut`. */
export function cutsText(
  node: number,
  places: Places,
  severed: NetworkView['severed'],
  nameOf: (node: number) => string,
): string[] {
  if (severed.length === 0) return [];
  const tierOf = (id: number) => places.get(id)?.tier;
  // Only coordinators have cables to machines other than coordinators.
  const peers = [...places.keys()].filter(
    (peer) => peer !== node && [node, peer].map(tierOf).includes('coordinators'),
  );
  const cut = peers.filter((peer) =>
    severed.some((link) => link.includes(node) && link.includes(peer)),
  );
  const servers = peers.filter((peer) => tierOf(peer) !== 'clients');
  const isIsolated = servers.length > 0 && servers.every((peer) => cut.includes(peer));
  const listed = isIsolated ? cut.filter((peer) => !servers.includes(peer)) : cut;
  const cables = `${listed.length > 1 ? 'cables' : 'cable'} to ${listText(listed.map(nameOf))} cut`;
  return [
    ...(isIsolated ? ['isolated from the other servers'] : []),
    ...(listed.length > 0 ? [cables] : []),
  ];
}
