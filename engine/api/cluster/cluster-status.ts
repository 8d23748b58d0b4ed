// The status of a cluster: the leader's view, and what a client derives from the nodes' addresses.
//
// The leader knows only the voters and the storage servers. The other coordinators are in the
// client's address book, which may also list departed nodes, so the client probes them. Nothing
// here depends on the release that the leader runs.

import { optionsOf } from '../../base/options.ts';
import {
  type ClusterProcess,
  type CoordinatorHealth,
  type FaultTolerance,
  faultToleranceOf,
  majorityOf,
  processesOf,
  votersOf,
} from '../../distributed/client/fault-tolerance.ts';
import type { DatabaseStatus } from '../../distributed/client/status.ts';
import type { NodeId } from '../../env/program.ts';
import { type ClusterClient, noLeader, type ProbedVoter } from './cluster-client.ts';

/** The leader's view of the cluster. */
export interface ClusterStatus extends DatabaseStatus {
  readonly leader: NodeId;
  readonly term: number;
  /** The known addresses of the coordinators and storage servers, if the network has addresses. */
  readonly addresses?: Readonly<Record<NodeId, string>>;
  /** The nodes that share a server, and therefore fail together. Empty without addresses. */
  readonly processes: readonly ClusterProcess[];
  /** The coordinators that `coordinate` could add to the voters, which are in `coordinators`. */
  readonly nonVoters: readonly CoordinatorHealth[];
  /** The storage servers that are copying a range from other replicas. */
  readonly copyingServers: readonly NodeId[];
  readonly faultTolerance: FaultTolerance;
}

export interface ClusterStatusOptions {
  /** Fail as soon as a majority of the voters is found to be down, instead of waiting for them. */
  readonly failFast?: boolean | undefined;
}

export type AddressLookup = (node: NodeId) => string | undefined;

/** With `failFast`, the voters are probed whenever the leader has not responded for this long. */
const PROBE_INTERVAL_MS = 1_000;

/** @throws FERRIS_NO_QUORUM, with a message that lists the voters that respond */
export async function clusterStatus(
  client: ClusterClient,
  addressOf: AddressLookup | undefined,
  options: ClusterStatusOptions | undefined,
): Promise<ClusterStatus> {
  const { failFast } = optionsOf('status', options, { failFast: true });
  const response = client.request({ type: 'inspect' });
  if (failFast) await failWithoutMajority(client, addressOf, response);
  const status = await response;
  if (status === undefined) throw noLeader(await probeVoters(client, addressOf));
  const nonVoters = addressOf === undefined ? [] : await findNonVoters(client, addressOf, status);
  return completeStatus(status, nonVoters, addressOf);
}

/** Adds the derived fields to the leader's view. */
export function completeStatus(
  status: DatabaseStatus,
  nonVoters: readonly CoordinatorHealth[],
  addressOf: AddressLookup | undefined,
): ClusterStatus {
  const { ranges, servers, metrics } = status;
  const coordinators = [...status.coordinators, ...nonVoters];
  const processes = addressOf === undefined ? [] : processesOf(coordinators, servers, addressOf);
  const addresses = Object.fromEntries(
    processes.flatMap(({ address, nodes }) => nodes.map((node) => [node, address])),
  );
  const incomplete = ranges.flatMap(({ copies }) => copies.filter(({ serves }) => !serves));
  const copyingServers = servers
    .filter(({ server }) => incomplete.some((copy) => copy.server === server))
    .map(({ node }) => node);
  const isDamaged = (node: NodeId): boolean => Boolean(metrics.storage[node]?.damaged);
  const faultTolerance = faultToleranceOf(status, votersOf(status), processes, isDamaged);
  const derived = { processes, nonVoters, copyingServers, faultTolerance };
  return { ...status, ...(addressOf && { addresses }), ...derived };
}

async function findNonVoters(
  client: ClusterClient,
  addressOf: AddressLookup,
  { coordinators, servers }: DatabaseStatus,
): Promise<CoordinatorHealth[]> {
  const listed = new Set([...coordinators, ...servers].map(({ node }) => node));
  const unlisted = (client.knownNodes?.() ?? []).filter(
    (node) => !listed.has(node) && addressOf(node),
  );
  const found = unlisted.map(async (node): Promise<CoordinatorHealth[]> => {
    const neighbors = servers.filter((server) => addressOf(server.node) === addressOf(node));
    const isRunning = neighbors.some(({ state }) => state !== 'silent');
    if (isRunning && (await responds(client, node))) return [{ node, health: 'healthy' }];
    // A node that is silent at the address of a running server has been replaced by that server.
    return isRunning || neighbors.length === 0 ? [] : [{ node, health: 'unreachable' }];
  });
  return (await Promise.all(found)).flat();
}

/** Returns when `response` settles. An election does not count as a failure. */
async function failWithoutMajority(
  client: ClusterClient,
  addressOf: AddressLookup | undefined,
  response: Promise<unknown>,
): Promise<void> {
  const settled = response.then(() => undefined);
  for (;;) {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const probed = new Promise<ProbedVoter[]>((resolve) => {
      timer = setTimeout(() => resolve(probeVoters(client, addressOf)), PROBE_INTERVAL_MS);
    });
    const voters = await Promise.race([settled, probed]).finally(() => clearTimeout(timer));
    if (voters === undefined || voters.length === 0) return;
    if (voters.filter(({ isUp }) => isUp).length < majorityOf(voters.length))
      throw noLeader(voters);
  }
}

function probeVoters(
  client: ClusterClient,
  addressOf: AddressLookup | undefined,
): Promise<ProbedVoter[]> {
  const probe = async (node: NodeId): Promise<ProbedVoter> => ({
    node,
    address: addressOf?.(node),
    isUp: await responds(client, node),
  });
  return Promise.all((client.coordinators ?? []).map(probe));
}

function responds(client: ClusterClient, node: NodeId): Promise<boolean> {
  return client.request({ type: 'probe', node });
}
