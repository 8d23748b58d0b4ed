// The checks of the read scenarios (read-scenarios.ts). A check of a slow read writes its data over
// fast links, slows the links down, and then limits the bytes that the read moves and its duration.

import { utf8 } from '../../base/bytes.ts';
import type { Random } from '../../base/random.ts';
import type { RangeComparison } from '../../distributed/client/compare-replicas.ts';
import type { JsonRequest } from '../../distributed/client/json-requests.ts';
import type { PageResult } from '../../distributed/client/range-read.ts';
import type { ReadPoint } from '../../distributed/messages.ts';
import type { NodeId } from '../../env/program.ts';
import { successor } from '../../lsm/key-span.ts';
import { FIRST_CLIENT } from '../cluster-world.ts';
import { type Deployment, nodesOf, SERVERS } from './deployment.ts';
import { commit, ensure } from './operations-checks.ts';

export interface SlowReadCheck {
  /** The time after which a hold lapses, if the check needs more than the scenario's default. */
  readonly holdMs?: number;
  run(cluster: Deployment, random: Random): void;
}

/** The client that `Deployment.request` uses. */
const CLIENT: NodeId = FIRST_CLIENT + 2;
const STORAGE = SERVERS.map((server) => nodesOf(server)[1]);

/** 1 Mbit/s. */
const BYTES_PER_MS = 125;
/** This takes longer than a call's deadline, a hold's lapse and a watch's lapse. */
const LARGE_BYTES = 700_000;
const OVERHEAD_MAX = 1.3;
/** Allows for the round trips around a transfer, and for one failover. */
const SLACK_MS = 1_000;

export const SLOW_READ_CHECKS = {
  backup: { run: checkBackup },
  'backup with long gaps': { run: checkLongGaps },
  'paused replicas': { run: checkPausedReplicas, holdMs: 120_000 },
  'range copy': { run: checkRangeCopy },
  'large value': { run: checkLargeValue },
  'value that is still being replicated': { run: checkQueuedRead },
  'many values': { run: checkManyValues },
  failover: { run: checkFailover },
  'key watch': { run: checkKeyWatch },
  'late page': { run: checkLatePage },
  subscription: { run: checkSubscription },
} satisfies Record<string, SlowReadCheck>;

function checkBackup(cluster: Deployment): void {
  const dataBytes = prepare(cluster, 2, LARGE_BYTES);
  measure(cluster, 'a backup', dataBytes, () => {
    send(cluster, { backup: 'slow', pageEntries: 1_000, pauseMs: 0 });
    cluster.wait(100);
    supersedeVersion(cluster);
    awaitBackup(cluster);
  });
}

/** A fragment takes longer than the timeout, so only the first page may be requested twice. */
function checkLongGaps(cluster: Deployment): void {
  const bytesPerMs = 50;
  const dataBytes = prepare(cluster, 12, 35_000, bytesPerMs);
  const read = (): void => {
    send(cluster, { backup: 'slow', pageEntries: 1, pauseMs: 0 });
    awaitBackup(cluster);
  };
  measure(cluster, 'a backup', dataBytes, read, bytesPerMs);
}

/** A paused server responds to every request that it has accumulated. */
function checkPausedReplicas(cluster: Deployment): void {
  const pageBytes = 20_000;
  const dataBytes = prepare(cluster, 10, pageBytes);
  const before = servedBytes(cluster);
  send(cluster, { backup: 'slow', pageEntries: 1, pauseMs: 0 });
  cluster.waitUntil(() => servedBytes(cluster) > before + 2 * pageBytes);
  for (const node of STORAGE) cluster.world.act({ do: 'pause', node });
  cluster.wait(12_000);
  for (const node of STORAGE) cluster.world.act({ do: 'resume', node });
  awaitBackup(cluster);
  const copies = Math.round((servedBytes(cluster) - before - dataBytes) / pageBytes);
  ensure(copies <= 20, 'backoff', `one page was sent ${copies} more times`);
}

function checkRangeCopy(cluster: Deployment, random: Random): void {
  const dataBytes = prepare(cluster, 12, 80_000);
  const server = random.pick(SERVERS);
  const isServing = (): boolean =>
    cluster.storage(server)?.replicas.some(({ serves, until }) => serves && until === Infinity) ??
    false;
  measure(cluster, 'a range copy', dataBytes, () => {
    // The controller adds the missing replica to the same server again.
    send(cluster, { admin: 'leave', key: keyOf(0), from: nodesOf(server)[1] });
    ensure(
      cluster.waitUntil(() => !isServing()),
      'coverage',
      'the replica did not leave',
    );
    const longPages = new Set<number>();
    const isCopied = cluster.waitUntil(() => {
      for (const { message, bytes } of cluster.world.inFlight())
        if (bytes.length > 2 * SLACK_MS * BYTES_PER_MS) longPages.add(message);
      return isServing();
    });
    ensure(isCopied, 'slow reads', 'a range copy did not finish');
    ensure(longPages.size <= 1, 'slow reads', `${longPages.size} pages took over two seconds`);
  });
}

/** The client avoids two replicas, so it also probes them. */
function checkLargeValue(cluster: Deployment): void {
  const dataBytes = prepare(cluster, 1, LARGE_BYTES);
  for (const peer of STORAGE.slice(1)) cluster.world.act({ do: 'disconnect', node: CLIENT, peer });
  measure(cluster, 'a get', dataBytes, () => commit(cluster, { run: 'exists', key: keyOf(0) }));
}

/** The only reachable replica starts to send the page after its attempt has timed out. */
function checkLatePage(cluster: Deployment): void {
  const { world } = cluster;
  const dataBytes = prepare(cluster, 1, LARGE_BYTES);
  const [node = 0, ...others] = STORAGE;
  for (const peer of others) {
    world.act({ do: 'disconnect', node: CLIENT, peer });
    world.act({ do: 'sever', from: CLIENT, to: peer });
  }
  const readPoint = ask<ReadPoint>(cluster, { ask: 'begin' });
  measure(cluster, 'a late get', dataBytes, () => {
    const answers = cluster.count('database.answer');
    world.act({ do: 'pause', node });
    send(cluster, { id: 0, ...readOf(0, readPoint) });
    cluster.wait(300);
    world.act({ do: 'resume', node });
    cluster.waitUntil(() => cluster.count('database.answer') > answers);
  });
  const { outcome } = cluster.latest('database.answer')!.answer as PageResult;
  ensure(outcome === 'ok', 'slow reads', `a late get failed: ${outcome}`);
  world.act({ do: 'heal' });
}

/** The replicas need longer than the read's deadline to pull its version. */
function checkQueuedRead(cluster: Deployment): void {
  const { world } = cluster;
  prepare(cluster, 0, 0, 0);
  const before = servedBytes(cluster);
  world.act({ do: 'partition', groups: [SERVERS, STORAGE] });
  commit(cluster, { run: 'put', key: keyOf(0), value: 'x'.repeat(LARGE_BYTES) });
  world.act({ do: 'heal' });
  world.act({ do: 'network', options: { bandwidthBytesPerMs: BYTES_PER_MS } });
  cluster.wait(2 * SLACK_MS); // until the servers have repeated their pulls
  commit(cluster, { run: 'exists', key: keyOf(0) });
  const copies = Math.round((servedBytes(cluster) - before) / LARGE_BYTES);
  ensure(copies <= STORAGE.length, 'slow reads', `a value was sent ${copies} times`);
}

/** Each page is too small to report progress, and most reads wait for a slot beyond their deadline. */
function checkManyValues(cluster: Deployment): void {
  const count = 600;
  const valueBytes = prepare(cluster, 1, 3_000);
  const readPoint = ask<ReadPoint>(cluster, { ask: 'hold', hold: 1, start: '', end: null });
  const before = servedBytes(cluster);
  measure(cluster, 'a batch of gets', count * valueBytes, () => {
    const answers = cluster.count('database.answer') + count;
    for (let id = 0; id < count; id++) send(cluster, { id, ...readOf(0, readPoint), hold: 1 });
    cluster.waitUntil(() => cluster.count('database.answer') === answers);
  });
  const isComplete = servedBytes(cluster) - before >= count * valueBytes;
  ensure(isComplete, 'slow reads', 'a get timed out behind others that made progress');
  ask(cluster, { ask: 'release', hold: 1 });
}

/** The replica that is sending a page is cut off without notice, after the read's first deadline. */
function checkFailover(cluster: Deployment): void {
  const dataBytes = prepare(cluster, 1, LARGE_BYTES);
  const before = SERVERS.map((server) => servedBytes(cluster, [server]));
  send(cluster, { backup: 'slow', pageEntries: 1_000, pauseMs: 0 });
  cluster.wait(3_000);
  const sender = SERVERS.find(
    (server, i) => servedBytes(cluster, [server]) > before[i]! + dataBytes,
  );
  ensure(sender !== undefined, 'coverage', 'no replica is sending the page');
  const from = nodesOf(sender!)[1];
  cluster.world.act({ do: 'sever', from, to: CLIENT });
  const served = servedBytes(cluster);
  const hasFailedOver = cluster.waitUntil(() => servedBytes(cluster) > served, SLACK_MS);
  ensure(hasFailedOver, 'failover', `a read still waits for node ${from} after ${SLACK_MS} ms`);
  awaitBackup(cluster);
  cluster.world.act({ do: 'mend', from, to: CLIENT });
}

/** An idle watch must move its value neither to the replica nor from it. */
function checkKeyWatch(cluster: Deployment): void {
  const valueBytes = prepare(cluster, 1, 100_000);
  send(cluster, { watch: keyOf(0) });
  cluster.wait(3_000);
  const isMoving = (): boolean =>
    cluster.world.inFlight().some(({ bytes }) => bytes.length > valueBytes);
  ensure(!cluster.waitUntil(isMoving, 3_000), 'slow reads', 'an idle watch moved its value');
  commit(cluster, { run: 'put', key: keyOf(0), value: 'changed' });
  const hasFired = cluster.waitUntil(() => cluster.latest('watch.end') !== undefined, SLACK_MS);
  ensure(hasFired, 'slow reads', 'a watch of a large value did not fire');
}

/** A subscription would read forever if its own read made its range watch fire. */
function checkSubscription(cluster: Deployment): void {
  prepare(cluster, 1, LARGE_BYTES);
  for (const peer of STORAGE.slice(1)) cluster.world.act({ do: 'disconnect', node: CLIENT, peer });
  const readPoint = ask<ReadPoint>(cluster, { ask: 'begin' });
  const read = readOf(0, readPoint);
  const answers = cluster.count('database.answer');
  send(cluster, { id: 1, ask: 'watch range', start: read.start, end: read.end, moment: readPoint });
  send(cluster, { id: 2, ...read });
  for (let i = 0; i < 14; i++) {
    supersedeVersion(cluster);
    cluster.wait(500);
  }
  const isQuiet = cluster.count('database.answer') === answers + 1;
  ensure(
    isQuiet && cluster.latest('database.answer')?.id === 2,
    'slow reads',
    'a range watch fired without a write',
  );
  send(cluster, { ask: 'forget', id: 1 });
}

/** Compares one range after another while values are written, merged and expire, and ranges change. */
export function checkComparison(cluster: Deployment, random: Random): void {
  const stopped = random.chance(1, 4) ? random.pick(SERVERS) : undefined;
  if (stopped !== undefined) cluster.world.act({ do: 'crash', node: nodesOf(stopped)[1] });
  let start = '';
  for (let round = 0; round < (stopped === undefined ? 16 : 3); round++) {
    for (let i = 0; i < 4; i++) {
      const command = drawChange(random, stopped === undefined);
      cluster.world.act({ do: 'command', node: FIRST_CLIENT + (i % 2), command });
      cluster.wait(random.pick([0, 2, 20]));
    }
    const { groups, skipped, end } = ask<RangeComparison>(cluster, { ask: 'compare', start });
    ensure(groups.length === 1, 'verify', `the replicas form the groups ${JSON.stringify(groups)}`);
    for (const { node, reason } of skipped) {
      const isStopped = stopped !== undefined && node === nodesOf(stopped)[1];
      ensure(isStopped, 'verify', `node ${node} was not compared: ${reason}`);
    }
    start = end === undefined ? '' : end.toHex();
  }
  if (stopped !== undefined) cluster.start(stopped);
}

function drawChange(random: Random, mayMove: boolean): object {
  const key = `scratch/${String(random.below(24)).padStart(2, '0')}`;
  const drawn = random.below(mayMove ? 8 : 7);
  if (drawn < 4) return { run: 'scratch', seed: random.u32() };
  if (drawn < 6) return { run: 'put expiring', key, ttlMs: random.between(1, 200) };
  if (drawn < 7) return { admin: 'split', at: key };
  return { admin: 'leave', key, from: random.pick(STORAGE) };
}

/** Writes `count` values over fast links, and then slows the links. Returns the size of the values. */
function prepare(
  cluster: Deployment,
  count: number,
  valueBytes: number,
  bandwidthBytesPerMs = BYTES_PER_MS,
): number {
  cluster.world.act({ do: 'network', options: { bandwidthBytesPerMs: 0 } });
  // This also ends the watches of the fault phase, whose reads would be measured too.
  for (const key of ['large/0', 'large/1']) commit(cluster, { run: 'delete', key });
  for (let i = 0; i < count; i++)
    commit(cluster, { run: 'put', key: keyOf(i), value: 'x'.repeat(valueBytes) });
  commit(cluster, { run: 'get', key: 'probe' });
  cluster.wait(SLACK_MS);
  cluster.world.act({ do: 'network', options: { bandwidthBytesPerMs } });
  return count * valueBytes;
}

/** Runs a read of `dataBytes`, which must not need much more than that, or than the link's time. */
function measure(
  cluster: Deployment,
  name: string,
  dataBytes: number,
  read: () => void,
  bytesPerMs = BYTES_PER_MS,
): void {
  const before = servedBytes(cluster);
  const startMs = cluster.world.nowMs;
  read();
  const moved = servedBytes(cluster) - before;
  const ms = Math.round(cluster.world.nowMs - startMs);
  const isFrugal = moved <= OVERHEAD_MAX * dataBytes;
  ensure(isFrugal, 'slow reads', `${name} of ${dataBytes} bytes moved ${moved}`);
  const isPrompt = ms <= (OVERHEAD_MAX * dataBytes) / bytesPerMs + SLACK_MS;
  ensure(isPrompt, 'slow reads', `${name} of ${dataBytes} bytes took ${ms} ms`);
}

/** Commits a write from another client, after which older versions leave the window. */
function supersedeVersion({ world }: Deployment): void {
  const command = { run: 'put', key: 'probe', value: `written at ${world.nowTicks}` };
  world.act({ do: 'command', node: FIRST_CLIENT, command });
}

function awaitBackup(cluster: Deployment): void {
  cluster.waitUntil(() => cluster.latest('backup.end') !== undefined);
  const outcome = cluster.latest('backup.end')?.outcome ?? 'unfinished';
  ensure(outcome === 'ok', 'slow reads', `a backup failed: ${outcome}`);
}

/** The size of all pages that these servers have sent. */
function servedBytes(cluster: Deployment, servers = SERVERS): number {
  const sizes = servers.map((server) => cluster.storage(server)?.metrics.storage?.readBytes ?? 0);
  return sizes.reduce((sum, bytes) => sum + bytes, 0);
}

function send(cluster: Deployment, command: object): void {
  cluster.world.act({ do: 'command', node: CLIENT, command });
}

function ask<T>(cluster: Deployment, request: JsonRequest): T {
  const previous = cluster.latest('database.answer');
  send(cluster, { id: 0, ...request });
  cluster.waitUntil(() => cluster.latest('database.answer') !== previous);
  const event = cluster.latest('database.answer');
  const isAnswered = event !== previous && event?.answer !== undefined;
  ensure(isAnswered, 'availability', `${request.ask} got no response`);
  return event?.answer as T;
}

function readOf(index: number, readPoint: ReadPoint): Extract<JsonRequest, { ask: 'read' }> {
  const key = utf8(keyOf(index));
  return {
    ask: 'read',
    start: key.toHex(),
    end: successor(key).toHex(),
    reverse: false,
    limit: 1,
    moment: readPoint,
  };
}

function keyOf(index: number): string {
  return `bulk/${index}`;
}
