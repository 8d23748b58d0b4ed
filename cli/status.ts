// `ferrisdb --cluster ADDRESS status`: a summary of the cluster's health, and one row per member.

import type { ClusterStatus } from '../engine/api/cluster/cluster-database.ts';
import { Advice } from './advice.ts';
import type { Session } from './session.ts';
import {
  commitPathOf,
  hasProxies,
  isDrained,
  isReachable,
  isRunning,
  type Server,
} from './status-fields.ts';
import { formatTable } from './table.ts';
import { counted, printable, write } from './terminal.ts';

type Row = readonly (string | number)[];

/** The size is that of a server's tables. It excludes the writes that have not been flushed yet. */
const HEADER = ['NODE', 'ADDRESS', 'ROLE', 'HEALTH', 'LAG', 'REPLICAS', 'FLUSHED', 'REQUESTS/S'];
const UNKNOWN = '-';

export async function showStatus(
  session: Session,
  options: { readonly json?: boolean },
): Promise<void> {
  const status = await (await session.cluster()).status({ failFast: true });
  await write(
    options.json ? `${JSON.stringify(status)}\n` : formatStatus(status, session.secretFile),
  );
}

export function formatStatus(status: ClusterStatus, secretFile?: string): string {
  const { leader, term, version, ranges, underReplicatedRanges, unavailableRanges } = status;
  const summary = formatTable([
    ['Leader:', `node ${leader}, term ${term}, version ${version}`],
    ...serversRows(status),
    ['Fault tolerance:', toleranceOf(status)],
    [
      'Ranges:',
      `${ranges.length} total, ${underReplicatedRanges} under-replicated, ${unavailableRanges} unavailable (replication factor ${status.replicationFactor})`,
    ],
    ['Writes:', writesOf(status)],
    ...commitPathRows(status),
  ]);
  const members = formatTable([HEADER, ...coordinatorRows(status), ...storageRows(status)]);
  const notes = [...healthNotes(status), ...new Advice(status, secretFile).notes()];
  const lines = notes.map((note) => `${printable(note)}\n`).join('');
  return [summary, members, lines].filter((part) => part !== '').join('\n');
}

/** Shows which nodes share a server, and therefore fail together. */
function serversRows({ processes }: ClusterStatus): Row[] {
  const groups = processes.map(({ nodes }) => nodes.join('+')).join(', ');
  return processes.length === 0 ? [] : [['Servers:', `${processes.length} (nodes ${groups})`]];
}

function toleranceOf({ faultTolerance: { servers, voters, replicas } }: ClusterStatus): string {
  return `${counted(servers, 'server failure')} (the voters allow ${voters}, the replicas ${replicas})`;
}

function writesOf({ backPressure, tailBytes, tailBytesMax }: ClusterStatus): string {
  const tail = `log tail ${sizeOf(tailBytes)} of ${sizeOf(tailBytesMax)}`;
  return backPressure ? `rejected by back-pressure (${tail})` : `no back-pressure (${tail})`;
}

function commitPathRows(status: ClusterStatus): Row[] {
  const path = commitPathOf(status);
  const proxies = (status.commitProxies ?? []).toSorted((a, b) => a - b);
  const nodes = proxies.join(', ') || 'none';
  const rows: Row[] = [['Commit path:', path]];
  if (hasProxies(path)) rows.push(['Commit proxies:', nodes]);
  if (path !== 'log-servers') return rows;
  const voters = status.coordinators.filter(({ role }) => role !== 'learner');
  // PROTOCOL.md, rule 32.
  const needed = Math.max(status.replicationFactor, Math.floor(voters.length / 2) + 1);
  const tooFew = `none (${needed} are needed, so values go through the leader)`;
  return [...rows, ['Log servers:', proxies.length >= needed ? nodes : tooFew]];
}

function coordinatorRows(status: ClusterStatus): Row[] {
  const nonVoters = status.nonVoters.map((one) => ({ ...one, role: 'non-voter', lag: UNKNOWN }));
  return byNode([...status.coordinators, ...nonVoters]).map(({ node, role, health, lag }) => [
    node,
    addressOf(status, node),
    `coordinator (${role})`,
    health,
    health === 'unreachable' ? UNKNOWN : lag,
  ]);
}

function storageRows(status: ClusterStatus): Row[] {
  return byNode(status.servers).map((server) => {
    const { node, lag, replicas, bytes, perSecond } = server;
    const drain = isDrained(server) ? 'drained' : 'draining';
    // The leader has no current report from an unreachable server.
    const reported = (value: string | number) => (isReachable(server) ? value : UNKNOWN);
    return [
      node,
      addressOf(status, node),
      server.isDraining ? `storage (${drain})` : 'storage',
      healthOf(status, server),
      reported(lag),
      replicas,
      reported(sizeOf(bytes)),
      reported(perSecond),
    ];
  });
}

/** Explains the states whose remedy the table does not show. */
function healthNotes(status: ClusterStatus): string[] {
  const notes: string[] = [];
  if (status.unavailableRanges > 0)
    notes.push('Some ranges have no live replica. Start their servers, or restore a backup.');
  if (status.backPressure)
    notes.push('Writes resume when the storage servers catch up. Restart or replace failed ones.');
  const down = byNode(status.servers).filter((one) => one.holdsBatches && !isRunning(status, one));
  // A batch is unavailable only if all of its log servers are down.
  const mayBeBlocked = down.length >= status.replicationFactor;
  if (mayBeBlocked)
    notes.push(
      `Log servers ${down.map(({ node }) => node).join(', ')} are down, and may hold the only copies of recent commits. Start them, and keep their directories.`,
    );
  const stallRemedy = mayBeBlocked ? 'It may be waiting for those log servers.' : 'Check its disk.';
  for (const server of byNode(status.servers)) {
    const name = `Storage server ${server.node}`;
    const health = healthOf(status, server);
    if (health === 'damaged')
      notes.push(`${name} found damaged files. Its log shows whether it is recovering.`);
    if (health === 'stalled') notes.push(`${name} is not persisting writes. ${stallRemedy}`);
    if (health === 'copying')
      notes.push(`${name} is copying ranges. Let it finish before you stop another server.`);
  }
  return notes;
}

function healthOf({ metrics, copyingServers }: ClusterStatus, { node, health }: Server): string {
  if (metrics.storage[node]?.damaged) return 'damaged';
  return health === 'healthy' && copyingServers.includes(node) ? 'copying' : health;
}

function addressOf({ addresses }: ClusterStatus, node: number): string {
  return printable(addresses?.[node] ?? UNKNOWN);
}

function byNode<T extends { readonly node: number }>(members: readonly T[]): T[] {
  return members.toSorted((a, b) => a.node - b.node);
}

function sizeOf(bytes: number): string {
  let size = bytes;
  let unit = 'B';
  for (const larger of ['KiB', 'MiB', 'GiB', 'TiB']) {
    if (size < 1024) break;
    size /= 1024;
    unit = larger;
  }
  return `${Number(size.toFixed(1))} ${unit}`;
}
