// The checks of the operations scenarios. Each drives the cluster after the transient faults have
// ended, and also verifies that the run reached the limit or the code path that it is meant to test.

import { areDifferentClusters, type Identity } from '../../distributed/identity/roster.ts';
import { HEADER_BYTES } from '../../env/header.ts';
import type { NodeId } from '../../env/program.ts';
import { TRANSFER_LEADERSHIP } from '../../replication/leadership-transfer.ts';
import type { SwarmVerdict } from '../run-swarm.ts';
import type { ProgramCall } from '../workload/programs.ts';
import type { Monitor } from './database-swarm.ts';
import { type Deployment, nodesOf, type RequestResult, SERVERS } from './deployment.ts';
import { LOG_BYTES_MAX, TAIL_BYTES_MAX } from './operations-plan.ts';

const VALUE_BYTES = 2_000;
const KEYS = 4;
/** Damage to a table's header would go unnoticed for as long as the table stays open. */
const FIRST_BLOCK_BYTE = HEADER_BYTES + 8;
/** Shorter than both a request timeout and an election timeout. */
const FAST_MS = 100;
/** Long enough for a full disk to be retried and for a clock that jumped back to run again. */
const SETTLE_MS = 1_500;

class CheckFailure extends Error {}

export function ensure(condition: boolean, property: string, message: string): void {
  if (!condition) throw new CheckFailure(`${property}: ${message}`);
}

/** Waits for the cluster to recover and runs `check`. Returns the first failure, if any. */
export function runChecks(
  cluster: Deployment,
  check: (cluster: Deployment) => void,
): SwarmVerdict | undefined {
  try {
    cluster.wait(SETTLE_MS);
    commit(cluster, { run: 'put', key: 'probe', value: 'ready' });
    check(cluster);
    return undefined;
  } catch (error) {
    if (!(error instanceof CheckFailure)) throw error;
    // Like a liveness failure, this one can be reproduced only by running the plan to its end.
    return { kind: 'no progress', message: error.message };
  }
}

export function commit(cluster: Deployment, call: ProgramCall): RequestResult {
  const result = cluster.request(call);
  ensure(result.isCommitted, 'availability', `${call.run} failed: ${result.value}`);
  return result;
}

function overwrite(cluster: Deployment, index: number): void {
  commit(cluster, { run: 'put', key: `bulk/${index % KEYS}`, value: 'x'.repeat(VALUE_BYTES) });
}

/** A client may time out on a dead replica once, but must then avoid it. */
export function checkReadLatency(cluster: Deployment): void {
  const reads = Array.from({ length: 15 }, () => commit(cluster, { run: 'get', key: 'probe' }));
  const slow = reads.filter(({ latencyMs }) => latencyMs > FAST_MS).length;
  ensure(slow <= 2, 'read latency', `${slow} of ${reads.length} reads took over ${FAST_MS} ms`);
}

/** Writes far more than the tail and the log may hold. Both must stay bounded throughout. */
export function checkSustainedWrites(cluster: Deployment): void {
  // Requests that are already in flight can overshoot the limit.
  const tailBytesMax = TAIL_BYTES_MAX + 2 * VALUE_BYTES;
  // Two snapshots, which contain the tail, and the log since the older one.
  const diskBytesMax = 4 * (tailBytesMax + LOG_BYTES_MAX);
  let tailBytesPeak = 0;
  for (let index = 0; index * VALUE_BYTES < 1.5 * diskBytesMax; index++) {
    overwrite(cluster, index);
    for (const server of SERVERS) {
      const tailBytes = cluster.coordinator(server)?.machine?.state.tail.bytes;
      if (tailBytes === undefined) continue;
      const { usedBytes } = cluster.world.node(server).disk;
      tailBytesPeak = Math.max(tailBytesPeak, tailBytes);
      ensure(tailBytes <= tailBytesMax, 'bounded tail', `${tailBytes} bytes on node ${server}`);
      ensure(usedBytes <= diskBytesMax, 'bounded log', `${usedBytes} bytes on node ${server}`);
    }
  }
  ensure(
    tailBytesPeak >= TAIL_BYTES_MAX / 2,
    'coverage',
    `the tail peaked at ${tailBytesPeak} bytes`,
  );
}

/** A server on the wrong disk must be rejected before it starts, and must not displace another. */
export function checkRejected(cluster: Deployment, victim: NodeId): void {
  ensure(cluster.count('node.disk.replace') > 0, 'coverage', 'no disk was replaced');
  ensure(
    cluster.coordinator(victim)?.raft === undefined,
    'identity',
    `node ${victim} joined the Raft group`,
  );
  for (const server of SERVERS)
    for (const node of nodesOf(server)) {
      const state = cluster.admission(node);
      const expected = server === victim ? 'refused' : 'running';
      ensure(state === expected, 'identity', `node ${node} is ${state}, not ${expected}`);
    }
}

export function checkAdmitted(cluster: Deployment, servers: readonly NodeId[]): void {
  for (const node of servers.flatMap(nodesOf)) {
    const state = cluster.admission(node);
    ensure(state === 'running', 'identity', `node ${node} is ${state}, not running`);
  }
}

/**
 * True if a wipe has caused a server to be rejected before the first range map, which needs all
 * three servers. Such a cluster has never accepted a write, and the operator must start over.
 */
export function isBootstrapBlocked(cluster: Deployment): boolean {
  cluster.wait(2 * SETTLE_MS);
  const hasMap = (server: NodeId) => cluster.coordinator(server)?.machine?.state.map.ranges.length;
  const isRejected = SERVERS.flatMap(nodesOf).some((node) => cluster.admission(node) === 'refused');
  return isRejected && cluster.count('storage.read') === 0 && !SERVERS.some(hasMap);
}

/**
 * A wiped founder and a founder that has never met a peer are indistinguishable from a new cluster
 * (`unaware` in Bootstrap.tla). If they bootstrap a second cluster, no guarantee applies, so the run
 * ends as `unknown`. A second cluster still fails the run if every intact founder had met a peer.
 */
export function monitorSecondBootstrap(cluster: Deployment, intact: readonly NodeId[]): Monitor {
  /** Also holds the last identity of a founder that is down. */
  const identities = new Map<NodeId, Identity>();
  let wasUnaware = false;
  return () => {
    const isWiped = cluster.count('node.disk.replace') > 0;
    for (const server of intact) {
      const identity = cluster.identity(server);
      if (identity === undefined) continue;
      identities.set(server, identity);
      wasUnaware ||= isWiped && Object.keys(identity.promises).length === 0;
    }
    const [a, b] = identities.values();
    return wasUnaware && a && b && areDifferentClusters(a, b)
      ? { kind: 'unknown', message: 'two founders without any state bootstrapped a second cluster' }
      : undefined;
  };
}

/**
 * A write is acknowledged by two servers, and then one of them is wiped. The wiped server and the
 * one that missed the write must not form a majority.
 */
export function checkWipedCoordinator(cluster: Deployment, wiped: NodeId): void {
  const [intact, behind] = SERVERS.filter((server) => server !== wiped) as [NodeId, NodeId];
  cluster.kill(behind);
  commit(cluster, { run: 'put', key: 'probe', value: 'acknowledged' });
  cluster.kill(intact);
  cluster.kill(wiped);
  cluster.wipe(wiped);
  cluster.start(wiped);
  cluster.start(behind);
  cluster.wait(SETTLE_MS);
  ensure(
    cluster.leader === undefined,
    'identity',
    `node ${cluster.leader} leads without the write`,
  );
  cluster.start(intact);
  const { value } = commit(cluster, { run: 'get', key: 'probe' });
  ensure(value === 'acknowledged', 'durability', `the write was replaced by "${value}"`);
  checkRejected(cluster, wiped);
}

/** Corrupts every table of a storage server, which must detect that, stay up and rebuild its store. */
export function checkCorruptionHeals(cluster: Deployment, server: NodeId, restarts: boolean): void {
  const { world } = cluster;
  const [, node] = nodesOf(server);
  const detections = cluster.count('storage.corrupt');
  const isDetected = () => cluster.count('storage.corrupt') > detections;
  const corrupted = new Set<string>();
  for (let index = 0; index < 200 && !isDetected(); index++) {
    overwrite(cluster, index);
    const files = world
      .node(node)
      .disk.namesNow.filter((file) => file.endsWith('.sst') && !corrupted.has(file));
    for (const file of files) {
      corrupted.add(file);
      world.act({ do: 'disk', node, fault: 'rot', file, offset: FIRST_BLOCK_BYTE, bit: 0 });
    }
    if (restarts && index === 2 * KEYS) {
      world.act({ do: 'crash', node });
      world.act({ do: 'restart', node });
    }
    commit(cluster, { run: 'get', key: `bulk/${(index + 1) % KEYS}` });
    ensure(world.node(node).state === 'up', 'self-healing', `node ${node} stopped`);
  }
  ensure(isDetected(), 'coverage', 'the corruption was never detected');
  const isRebuilt = () => cluster.storage(server)?.metrics.storage?.damaged === 0;
  ensure(cluster.waitUntil(isRebuilt), 'self-healing', `node ${node} did not rebuild its store`);
}

/** A new value must survive a restart of every server, and must then expire on time. */
export function checkExpiry(cluster: Deployment): void {
  const ttlMs = 3_000;
  const toleranceMs = 1_500;
  const exists = (key: string) => commit(cluster, { run: 'exists', key }).value === 'yes';
  cluster.wait(SETTLE_MS);
  // A forward step can expire the client's session, which fails one commit.
  cluster.request({ run: 'put', key: 'probe', value: 'new session' });
  commit(cluster, { run: 'put expiring', key: 'lease', ttlMs });
  const writtenMs = cluster.world.nowMs;
  for (const server of SERVERS) cluster.kill(server);
  for (const server of SERVERS) cluster.start(server);
  commit(cluster, { run: 'put', key: 'probe', value: 'restarted' });
  const ageMs = () => Math.round(cluster.world.nowMs - writtenMs);
  while (exists('lease')) {
    ensure(
      ageMs() < ttlMs + toleranceMs,
      'expiry',
      `a ${ttlMs} ms value is alive after ${ageMs()} ms`,
    );
    cluster.wait(250);
  }
  ensure(ageMs() > ttlMs - FAST_MS, 'expiry', `a ${ttlMs} ms value expired after ${ageMs()} ms`);
}

/** A leader that is asked to step down must have a successor well within an election timeout. */
export function checkGracefulStop(cluster: Deployment): void {
  const { leader = 0 } = cluster;
  cluster.world.act({ do: 'command', node: leader, command: TRANSFER_LEADERSHIP });
  const { latencyMs } = commit(cluster, { run: 'put', key: 'probe', value: 'transferred' });
  ensure(cluster.leader !== leader, 'leadership transfer', `node ${leader} is still the leader`);
  ensure(latencyMs < FAST_MS, 'leadership transfer', `a write waited ${latencyMs} ms`);
  cluster.kill(leader);
  commit(cluster, { run: 'put', key: 'probe', value: 'stopped' });
  cluster.start(leader);
}
