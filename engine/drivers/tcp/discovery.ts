// Discovery: one request and one response on a dedicated connection. A new process uses it to get a
// node ID and the cluster's addresses, and a starting server to verify its directory (admission.ts).

import { FerrisError } from '../../base/errors.ts';
import type { NodeId } from '../../env/program.ts';
import { addressOf } from './address.ts';
import { Connection } from './connection.ts';
import type {
  ClusterMetadata,
  ControlMessage,
  DiscoveryRequest,
  DiscoveryResponse,
  NodeKind,
} from './greeting.ts';
import { PROTOCOL } from './greeting.ts';
import { dial } from './sockets.ts';

export interface NodeAssignment extends ClusterMetadata {
  readonly cluster: string;
  readonly id: NodeId;
}

const RESPONSE_TIMEOUT_MS = 3_000;

/**
 * Asks the addresses in turn for a node ID, and then the coordinators that they name.
 * @throws FERRIS_NO_QUORUM with the reason for each address
 */
export async function requestNodeId(
  addresses: readonly string[],
  kind: NodeKind,
  key: Buffer | undefined,
): Promise<NodeAssignment> {
  const reasons: string[] = [];
  // Iterating over a set also visits the elements that are added meanwhile.
  const candidates = new Set(addresses);
  for (const address of candidates) {
    try {
      const request = { ferrisdb: PROTOCOL, asks: kind };
      const { id, cluster, book, coordinators } = await discover(address, request, key);
      if (id !== undefined) return { id, cluster, book, coordinators };
      reasons.push(`${address}: not a coordinator of a running cluster`);
      for (const node of coordinators.nodes) candidates.add(book[node]?.address ?? address);
    } catch (error) {
      reasons.push(`${address}: ${(error as Error).message}`);
    }
  }
  const hint = reasons.some((reason) => reason.includes('secret')) ? '' : '; is it running?';
  const message = `could not connect to the cluster (${reasons.join('; ')})${hint}`;
  throw new FerrisError('FERRIS_NO_QUORUM', message);
}

/** Rejects with an error whose message is suitable for users. */
export function discover(
  address: string,
  request: DiscoveryRequest,
  key: Buffer | undefined,
  signal?: AbortSignal,
): Promise<DiscoveryResponse> {
  return new Promise((resolve, reject) => {
    const socket = dial(addressOf(address), key);
    const giveUp = (): void => {
      // A legacy server (legacy.ts) without a secret does not respond to a TLS handshake.
      const hint =
        key === undefined || socket.connecting ? '' : '; the server may not use a secret';
      socket.destroy(new Error(`no response${hint}`));
    };
    const timer = setTimeout(giveUp, RESPONSE_TIMEOUT_MS);
    signal?.addEventListener('abort', giveUp);
    const onControl = (control: ControlMessage): void => {
      if ('refused' in control) reject(new Error(control.refused));
      else if ('ferrisdb' in control && !('asks' in control)) resolve(control);
      connection.close();
    };
    const onClose = (reason: NodeJS.ErrnoException | undefined): void => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', giveUp);
      const hint = key === undefined ? '; it may require a secret' : '';
      const isClosedByPeer = reason === undefined || reason.code === 'ECONNRESET';
      reject(isClosedByPeer ? new Error(`the server closed the connection${hint}`) : reason);
    };
    const connection = new Connection(socket, { onControl, onMessage: () => {}, onClose }, address);
    connection.sendControl(request);
  });
}
