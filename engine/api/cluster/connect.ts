// Connects to a cluster over TCP.

import { ignoring, optionsOf } from '../../base/options.ts';
import { addressOf, formatAddress } from '../../drivers/tcp/address.ts';
import { requestNodeId } from '../../drivers/tcp/discovery.ts';
import { Endpoint } from '../../drivers/tcp/endpoint.ts';
import { keyOf } from '../../drivers/tcp/sockets.ts';
import { TUNING_OPTIONS } from '../database.ts';
import {
  chooseEncodings,
  type DatabaseEncodings,
  type Encoding,
  type KeyEncoding,
  type ValueEncoding,
} from '../encoding.ts';
import { type ClusterDatabase, checkTimeout, joinCluster } from './cluster-database.ts';
import { restoreCluster } from './cluster-restore.ts';
import { OlderServers } from './older-servers.ts';

export interface ConnectOptions<
  D extends Encoding = 'bytes',
  K extends KeyEncoding = D,
  V extends ValueEncoding = D,
> extends DatabaseEncodings<D, K, V> {
  /** The servers' shared secret, if they have one. */
  readonly secret?: string | undefined;
  /** A call that gets no response for this long fails with FERRIS_NO_QUORUM. Default 10 s. */
  readonly timeoutMs?: number | undefined;
}

const CONNECT_OPTIONS = {
  encoding: true,
  keyEncoding: true,
  valueEncoding: true,
  secret: true,
  timeoutMs: true,
  // A program may pass the same options to `open`.
  ...ignoring(...Object.keys(TUNING_OPTIONS), 'blockCacheBytes', 'fallback', 'shared'),
} as const;

/**
 * Connects to a cluster. The address of any one server is enough; list several in case one is down.
 * @throws FERRIS_NO_QUORUM if no server responds; FERRIS_INVALID_ARGUMENT, also if the servers belong
 *   to different clusters
 * @example
 * const db = await connect('127.0.0.1:4501', { encoding: 'utf8' });
 * await db.transact(async (tx) => tx.put('stock', `${Number(await tx.get('stock')) - 1}`));
 */
export async function connect<
  D extends Encoding = 'bytes',
  K extends KeyEncoding = D,
  V extends ValueEncoding = D,
>(
  cluster: string | readonly string[],
  options: ConnectOptions<D, K, V> = {},
): Promise<ClusterDatabase<NoInfer<K>, NoInfer<V>>> {
  const { secret, timeoutMs, ...given } = optionsOf('connect', options, CONNECT_OPTIONS);
  checkTimeout(timeoutMs);
  const encodings = chooseEncodings(given);
  const addresses = [cluster].flat().flatMap((text) => text.split(','));
  const key = secret === undefined ? undefined : keyOf(secret);
  const canonical = addresses.map((address) => formatAddress(addressOf(address)));
  const { id, hello, ...known } = await requestNodeId(canonical, 'client', key);
  const endpoint = new Endpoint({ ...known, nodes: [id], key });
  endpoint.verify(hello, true);
  const own = endpoint.network(id);
  const network = { ...own, close: () => void endpoint.close() };
  const { coordinators } = endpoint;
  return joinCluster<K, V>({
    id,
    coordinators,
    network,
    encoding: encodings,
    restore: restoreCluster,
    olderServers: new OlderServers(() => endpoint.roster),
    addressOf: (node) => endpoint.addressOf(node),
    knownNodes: () => Object.keys(endpoint.metadata.book).map(Number),
    rejection: () => endpoint.rejection,
    isReplaced: () => endpoint.isClusterReplaced,
    timeoutMs,
  });
}
