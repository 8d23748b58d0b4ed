// A cluster of servers in other processes, as a database.

import { addressOf, spell } from '../drivers/tcp/address.ts';
import { Endpoint } from '../drivers/tcp/endpoint.ts';
import { introduce } from '../drivers/tcp/introduction.ts';
import { keyOf } from '../drivers/tcp/sockets.ts';
import type { ClusterDatabase } from './cluster-database.ts';
import type { Encoding } from './encoding.ts';
import { joinCluster } from './join-cluster.ts';
import { optionsOf } from './known-options.ts';

export interface ConnectOptions<D extends Encoding = 'bytes'> {
  /** What keys and values are, as for `open`. Default 'bytes'. */
  readonly encoding?: D | undefined;
  /** Where the servers have one: the same. */
  readonly secret?: string | undefined;
  /** After so long without an answer a call fails with FERRIS_NO_QUORUM. Default 10 s. */
  readonly patienceMs?: number | undefined;
}

const CONNECT_OPTIONS = { encoding: true, secret: true, patienceMs: true } as const;

/**
 * The database that a cluster keeps. One address of any of its servers is enough; with several, one
 * of them may be away.
 * @throws FERRIS_NO_QUORUM when none of them answers; FERRIS_INVALID_ARGUMENT
 * @example
 * const db = await connect('127.0.0.1:4501', { encoding: 'utf8' });
 * await db.transact(async (tx) => tx.put('stock', `${Number(await tx.get('stock')) - 1}`));
 */
export async function connect<D extends Encoding = 'bytes'>(
  cluster: string | readonly string[],
  options: ConnectOptions<D> = {},
): Promise<ClusterDatabase<D>> {
  const {
    encoding = 'bytes' as D,
    secret,
    patienceMs,
  } = optionsOf('connect', options, CONNECT_OPTIONS);
  const addresses = [cluster].flat().flatMap((text) => text.split(','));
  const key = secret === undefined ? undefined : keyOf(secret);
  const spelled = addresses.map((address) => spell(addressOf(address)));
  const { id, ...known } = await introduce(spelled, 'client', key);
  const endpoint = new Endpoint({ ...known, nodes: [id], key });
  const own = endpoint.network(id);
  const network = { ...own, close: () => void endpoint.close() };
  const { coordinators } = endpoint;
  return joinCluster({ id, coordinators, network, encoding, ...(patienceMs && { patienceMs }) });
}
