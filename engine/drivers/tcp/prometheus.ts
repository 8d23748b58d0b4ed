// Formats one server's metrics in the Prometheus text exposition format, version 0.0.4.
//
// Names follow the Prometheus conventions: base units, and a `_total` suffix on counters only. Only
// the leader exports `ferrisdb_cluster_*`, so those metrics vanish with the quorum. Every server
// exports `ferrisdb_server_*` from the moment that it listens.

import type { DatabaseView } from '../../distributed/coordinator/view.ts';
import type {
  ControllerMetrics,
  CoordinatorMetrics,
  NodeMetrics,
  StorageMetrics,
} from '../../distributed/metrics.ts';
import type { HealthReport } from './server-health.ts';

type ClusterMetrics = DatabaseView & { readonly faultTolerance: number };

export interface ServerMetrics extends NodeMetrics {
  readonly cluster: ClusterMetrics | undefined;
  readonly health: HealthReport;
}

/** A metric whose value is undefined is omitted. */
type Metric = readonly [name: string, value: number | boolean | undefined, help: string];

export function formatMetrics(metrics: ServerMetrics): string {
  const { coordinator, controller, cluster, storage, health } = metrics;
  return [
    format('ferrisdb_server', ofServer(health)),
    coordinator && format('ferrisdb_coordinator', ofCoordinator(coordinator)),
    cluster && controller && format('ferrisdb_cluster', ofCluster(cluster, controller)),
    storage && format('ferrisdb_storage', ofStorage(storage)),
    format('process', ofProcess()),
  ].join('');
}

function format(prefix: string, metrics: readonly Metric[]): string {
  const families = metrics.map(([suffix, value, help]) => {
    if (value === undefined) return '';
    const name = `${prefix}_${suffix}`;
    const type = name.endsWith('_total') ? 'counter' : 'gauge';
    return `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n${name} ${Number(value)}\n`;
  });
  return families.join('');
}

function ofServer(health: HealthReport): Metric[] {
  return [
    ['healthy', health.problem === undefined, 'Whether /health returns 200.'],
    ['has_leader', health.hasLeader, 'Whether this server is in contact with a leader.'],
    ['disk_full', health.isDiskFull, 'Whether a full disk has suspended a node.'],
    ['disk_stalled', health.isDiskStalled, 'Whether the disk has stopped completing syncs.'],
  ];
}

function ofCoordinator(m: CoordinatorMetrics): Metric[] {
  return [
    ['is_leader', m.role === 'leader', 'Whether this coordinator is the leader.'],
    ['term', m.term, 'Current Raft term.'],
    ['applied_version', m.version, 'Index of the last applied log entry.'],
    ['elections_won_total', m.electionsWon, 'Elections won.'],
    ['read_versions_total', m.readVersionsGiven, 'Read versions issued.'],
    ['transactions_committed_total', m.transactionsCommitted, 'Transactions committed as leader.'],
    ['transactions_conflicted_total', m.transactionsConflicted, 'Aborts caused by a conflict.'],
    ['transactions_too_old_total', m.transactionsTooOld, 'Aborts caused by the time limit.'],
    ['committed_bytes_total', m.committedBytes, 'Size of the transactions committed as leader.'],
    ['requests_rejected_total', m.requestsRejected, 'Requests rejected as busy.'],
    ['pending_requests', m.requestsQueued, 'Requests waiting for a read version or a commit.'],
    ['tail_bytes', m.tailBytes, 'Size of the writes retained for storage servers.'],
    ['sessions', m.sessions, 'Open client sessions.'],
  ];
}

function ofCluster(view: ClusterMetrics, m: ControllerMetrics): Metric[] {
  const unreachable = view.coordinators.filter(({ health }) => health !== 'healthy');
  return [
    ['fault_tolerance', view.faultTolerance, 'Server failures that the cluster can survive.'],
    ['coordinators', view.coordinators.length, 'Coordinators in the Raft configuration.'],
    ['unreachable_coordinators', unreachable.length, 'Coordinators that do not respond.'],
    ['storage_servers', view.servers.length, 'Registered storage servers.'],
    ['unreachable_storage_servers', m.serversSilent, 'Storage servers that do not respond.'],
    ['ranges', m.ranges, 'Key ranges.'],
    ['under_replicated_ranges', view.underReplicatedRanges, 'Ranges with too few live replicas.'],
    ['unavailable_ranges', view.unavailableRanges, 'Ranges with no live replica.'],
    ['moving_ranges', m.copiesUnderWay, 'Ranges being copied to another server.'],
    ['max_lag_versions', m.versionsBehindMax, 'Lag of the slowest reachable storage server.'],
    ['back_pressure', view.backPressure, 'Whether a full tail is blocking writes.'],
  ];
}

function ofStorage(m: StorageMetrics): Metric[] {
  return [
    ['applied_version', m.version, 'Last applied version.'],
    ['unsynced_versions', m.versionsNotDurable, 'Applied versions that are not yet durable.'],
    ['reads_total', m.readsAnswered, 'Read requests served.'],
    ['reads_rejected_total', m.readsTurnedAway, 'Read requests left to another replica.'],
    ['read_bytes_total', m.readBytes, 'Size of the data returned to readers.'],
    ['written_bytes_total', m.writtenBytes, 'Size of the applied writes.'],
    ['pending_reads', m.readsQueued, 'Reads waiting for their version to be applied.'],
    ['watches', m.watches, 'Watches registered on this server.'],
    ['held_versions', m.versionsHeld, 'Versions held for backups and long scans.'],
    ['oldest_hold_age_seconds', m.versionHeldSeconds, 'Age of the oldest hold.'],
    ['replicas', m.copies, 'Replicas on this server.'],
    ['incomplete_replicas', m.copiesUnderWay, 'Replicas still being copied to this server.'],
    ['corruptions_total', m.corruptionsDetected, 'Times that the store was found damaged.'],
    ['damaged', m.damaged, 'Whether damaged data is waiting to be copied from other replicas.'],
    ['table_bytes', m.storedBytes, 'Estimated size of the data in tables, excluding memtables.'],
  ];
}

function ofProcess(): Metric[] {
  const { user, system } = process.cpuUsage();
  return [
    ['cpu_seconds_total', (user + system) / 1e6, 'User and system CPU time.'],
    ['resident_memory_bytes', process.memoryUsage.rss(), 'Resident memory size.'],
    ['start_time_seconds', performance.timeOrigin / 1000, 'Start time since the Unix epoch.'],
  ];
}
