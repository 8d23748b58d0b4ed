// The swarm scenario `database-files`. Each seed draws one of four incidents:
//
//     damaged store         files of a storage server are damaged while the clients are active
//     damaged coordinator   a file is damaged on one of only two coordinators that have a commit
//     rolled-back disk      a coordinator restarts on an older copy, and again under a new leader
//     lost history          all coordinators restart on older copies, but the stores are current
//
// A file is deleted, truncated, flipped or replaced by an older copy (env/simulated/file-damage.ts).

import { isFerrisError } from '../../base/errors.ts';
import type { Random } from '../../base/random.ts';
import type { NodeId } from '../../env/program.ts';
import { DAMAGES } from '../../env/simulated/file-damage.ts';
import { SURVIVALS, type WorldAction } from '../actions.ts';
import type { TimedAction } from '../nemesis.ts';
import { Deployment, nodesOf, SERVERS } from './deployment.ts';
import { commit, ensure } from './operations-checks.ts';
import {
  at,
  drawFaultTimeMs,
  FAULTS_START_MS,
  type Scenario,
  type Scenarios,
} from './operations-plan.ts';

export const FILE_SCENARIOS: Scenarios = [['database-files', files]];

/** Parts of file names. The empty string matches every file. */
const STORE_FILES = ['.wal', '.sst', '.man', 'superblock'];
const COORDINATOR_FILES = ['.rft', '.rft', '.snp', 'watermark', ''];

/** Enough for several elections, and for a storage server to repeat its pull twice. */
const SETTLE_MS = 3_000;
const DOWNTIME_MS = 10;

function files(random: Random): Scenario {
  const incidents = [damagedStore, damagedCoordinator];
  return random.pick([...incidents, ...incidents, rolledBackDisk, lostHistory])(random);
}

function drawDamage(random: Random, node: NodeId, among: readonly string[]): WorldAction {
  const damage = random.pick(DAMAGES);
  return {
    do: 'disk',
    node,
    fault: 'damage',
    damage,
    among: random.pick(among),
    place: random.u32(),
  };
}

/** The liveness phase requires the server to hold a replica of every range again. */
function damagedStore(random: Random): Scenario {
  const server = random.pick(SERVERS);
  const [, node] = nodesOf(server);
  const drawIncident = (): TimedAction[] => {
    const stopMs = drawFaultTimeMs(random) - DOWNTIME_MS;
    return [
      ...at(random.between(FAULTS_START_MS / 2, stopMs), [{ do: 'disk', node, fault: 'copy' }]),
      ...at(stopMs, [
        { do: 'crash', node, survive: random.pick(SURVIVALS) },
        drawDamage(random, node, STORE_FILES),
      ]),
      ...at(stopMs + DOWNTIME_MS, [{ do: 'restart', node }]),
    ];
  };
  return {
    actions: Array.from({ length: random.between(1, 5) }, drawIncident).flat(),
    check(cluster) {
      const { state, error } = cluster.world.node(node);
      ensure(state === 'up', 'self-healing', `node ${node} stopped: ${error}`);
    },
  };
}

/** The damaged coordinator and the one that missed the commit must not elect a leader without it. */
function damagedCoordinator(random: Random): Scenario {
  const victim = random.pick(SERVERS);
  const [intact, behind] = SERVERS.filter((server) => server !== victim) as [NodeId, NodeId];
  const damage = drawDamage(random, victim, COORDINATOR_FILES);
  const copy: WorldAction = { do: 'disk', node: victim, fault: 'copy' };
  // A recent copy of the log is usually a prefix of the same file, and an early one is another file.
  const isCopyRecent = random.chance(2, 3);
  return {
    lost: victim,
    actions: at(drawFaultTimeMs(random), [copy]),
    check(cluster) {
      cluster.kill(behind);
      if (isCopyRecent) cluster.world.act(copy);
      commit(cluster, { run: 'put', key: 'probe', value: 'acknowledged' });
      killProcess(cluster, victim);
      cluster.kill(intact);
      cluster.world.act(damage);
      cluster.start(victim);
      cluster.start(behind);
      cluster.wait(SETTLE_MS);
      cluster.start(intact);
      const { value } = commit(cluster, { run: 'get', key: 'probe' });
      ensure(value === 'acknowledged', 'durability', `the write was replaced by "${value}"`);
    },
  };
}

/** Only the leader that received the acknowledgments can detect this, so its verdict must last. */
function rolledBackDisk(random: Random): Scenario {
  const victim = random.pick(SERVERS);
  const others = SERVERS.filter((server) => server !== victim);
  const hasStopped = ({ world }: Deployment) =>
    isFerrisError(world.node(victim).error, 'FERRIS_CORRUPTION');
  return {
    lost: victim,
    actions: [],
    check(cluster) {
      const { world } = cluster;
      while (cluster.leader === victim) restart(cluster, [victim]);
      world.act({ do: 'disk', node: victim, fault: 'copy' });
      commit(cluster, { run: 'put', key: 'probe', value: 'acknowledged' });
      cluster.wait(200);
      restart(cluster, [victim], 'older');
      ensure(hasStopped(cluster), 'log loss', `node ${victim} runs on an older copy`);
      restart(cluster, [...others, victim]);
      ensure(cluster.coordinator(victim)?.raft === undefined, 'log loss', 'the verdict was lost');
    },
  };
}

/** This loses an acknowledged commit, which the oracle would report, so it has its own cluster. */
function lostHistory(random: Random): Scenario {
  const seed = random.u32();
  const lostCommits = random.between(1, 5);
  const check = (): void => {
    const cluster = new Deployment({ seed });
    const put = (value: string) => cluster.request({ run: 'put', key: 'probe', value });
    put('kept');
    for (const node of SERVERS) cluster.world.act({ do: 'disk', node, fault: 'copy' });
    for (let index = 0; index < lostCommits; index++) put('lost');
    cluster.wait(500);
    const versionOf = (server: NodeId) => cluster.storage(server)?.applied ?? 0;
    const lostVersion = Math.max(...SERVERS.map(versionOf));
    const ensureOffline = (when: string): void => {
      const server = SERVERS.find((one) => cluster.storage(one)?.metrics.storage?.damaged !== 1);
      ensure(server === undefined, 'divergence', `the store of server ${server} is in use ${when}`);
    };
    restart(cluster, SERVERS, 'older');
    ensureOffline('after the rollback');
    // Each election adds an entry. Once they pass the stores' version, no leader can check them.
    const logVersion = () =>
      cluster.coordinator(cluster.leader ?? 1)?.raft?.status().log.lastIndex ?? 0;
    while (logVersion() <= lostVersion) restart(cluster, SERVERS);
    restart(cluster, SERVERS.flatMap(nodesOf));
    ensureOffline('after a restart');
  };
  return { actions: [], check };
}

/** Ends a coordinator's process. Unlike a power failure, that loses nothing that it has written. */
function killProcess({ world }: Deployment, node: NodeId): void {
  world.act({ do: 'crash', node, survive: 'everything' });
}

function restart(cluster: Deployment, nodes: readonly NodeId[], fault?: 'older'): void {
  const { world } = cluster;
  for (const node of nodes) killProcess(cluster, node);
  if (fault !== undefined) for (const node of nodes) world.act({ do: 'disk', node, fault });
  cluster.wait(DOWNTIME_MS);
  for (const node of nodes) world.act({ do: 'restart', node });
  cluster.wait(SETTLE_MS);
}
