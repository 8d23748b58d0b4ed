// Swarm scenarios for the roster (distributed/identity/gate.ts).
//
//     database-growth    one server grows to three voters, and then the founder is wiped
//     database-roster    a server is wrong about a peer, starts from an old copy, joins or leaves

import { text } from '../../base/bytes.ts';
import type { Random } from '../../base/random.ts';
import type { AdminCall } from '../../distributed/client/admin.ts';
import type { Member } from '../../distributed/identity/roster.ts';
import type { NodeId } from '../../env/program.ts';
import { FIRST_CLIENT } from '../cluster-world.ts';
import { Deployment, SERVERS } from './deployment.ts';
import { checkAdmitted, commit, ensure } from './operations-checks.ts';
import { at, drawFaultTimeMs, onServer, type Scenario, type Scenarios } from './operations-plan.ts';

export const MEMBERSHIP_SCENARIOS: Scenarios = [
  ['database-growth', growth],
  ['database-roster', (random) => random.pick(INCIDENTS)(random)],
];

const INCIDENTS = [flippedIdentity, falseClaim, oldCopy, joinAndLeave, drainedStoreIsLost];

const FOUNDER: NodeId = 1;
const JOINERS: readonly NodeId[] = [2, 3];
/** A fourth storage server. */
const SPARE: NodeId = 14;
const GROW: AdminCall = { admin: 'coordinate', nodes: SERVERS };
/** Enough for an election and for the roster to reach every server. */
const SETTLE_MS = 1_500;

function growth(random: Random): Scenario {
  const secondSeed = random.u32();
  const isUnopposed = random.chance(1, 4);
  return {
    lost: FOUNDER,
    adjust: (plan) => ({ ...plan, setup: { ...plan.setup, founders: 1 } }),
    actions: [
      ...JOINERS.flatMap((server) => [
        ...at(0, onServer(server, 'crash')),
        ...at(random.below(2_000), onServer(server, 'restart')),
      ]),
      ...at(drawFaultTimeMs(random), [{ do: 'command', node: FIRST_CLIENT, command: GROW }]),
    ],
    check(cluster) {
      checkWipedFounder(cluster, false);
      // The founder then commits to a second log, which the oracle of the run cannot follow.
      if (isUnopposed) checkWipedFounder(new Deployment({ seed: secondSeed, founders: 1 }), true);
    },
  };
}

/** @param isUnopposed the other servers are down until the wiped founder has bootstrapped */
function checkWipedFounder(cluster: Deployment, isUnopposed: boolean): void {
  ensure(cluster.administer(GROW), 'growth', 'the joining servers did not become voters');
  commit(cluster, { run: 'put', key: 'probe', value: 'acknowledged' });
  ensure(
    cluster.waitUntil(() => isReplicated(cluster)),
    'growth',
    'the data was not replicated',
  );
  cluster.wait(SETTLE_MS);
  const startFounderAlone = (): void => {
    for (const server of SERVERS) cluster.kill(server);
    cluster.start(FOUNDER);
    cluster.wait(SETTLE_MS);
  };
  const ensureRefused = (when: string): void => {
    const state = cluster.admission(FOUNDER);
    ensure(state === 'refused', 'identity', `the wiped founder is ${state} ${when}`);
  };
  cluster.kill(FOUNDER);
  cluster.wipe(FOUNDER);
  if (isUnopposed) startFounderAlone();
  for (const server of isUnopposed ? JOINERS : [FOUNDER]) cluster.start(server);
  cluster.wait(SETTLE_MS);
  ensureRefused('while the others run');
  const hasVoted = cluster.coordinator(FOUNDER)?.raft !== undefined;
  ensure(isUnopposed || !hasVoted, 'identity', 'the wiped founder started a second cluster');
  startFounderAlone();
  ensureRefused('after a restart');
  for (const server of JOINERS) cluster.start(server);
  const { value } = commit(cluster, { run: 'get', key: 'probe' });
  ensure(value === 'acknowledged', 'durability', `the write was replaced by "${value}"`);
}

function isReplicated(cluster: Deployment): boolean {
  const { raft, handler } = cluster.coordinator(cluster.leader ?? FOUNDER) ?? {};
  return raft !== undefined && handler?.view(raft)?.underReplicatedRanges === 0;
}

/** A bit flips in what a stopped server has recorded about a peer's incarnation. */
function flippedIdentity(random: Random): Scenario {
  const victim = random.pick(SERVERS);
  const others = SERVERS.filter((server) => server !== victim);
  const field = new RegExp(`"${random.pick(others)}":\\{"disk":"\\w+","incarnation":`, 'g');
  const copy = random.below(2);
  return {
    lost: victim,
    actions: [],
    check(cluster) {
      const { world } = cluster;
      world.act({ do: 'crash', node: victim });
      const { disk } = world.node(victim);
      for (const file of disk.namesNow.filter((name) => name.startsWith('identity'))) {
        const json = text(disk.bytesOf(file).map((byte) => byte & 0x7f));
        const match = [...json.matchAll(field)][copy];
        ensure(match !== undefined, 'coverage', `${file} does not list the peer twice`);
        const offset = (match?.index ?? 0) + (match?.[0].length ?? 0);
        world.act({ do: 'disk', node: victim, fault: 'rot', file, offset, bit: 3 });
      }
      world.act({ do: 'restart', node: victim });
      cluster.wait(SETTLE_MS);
      checkAdmitted(cluster, others);
    },
  };
}

/** A running server is wrong about a peer, as one of version 0.1.0 with a damaged file would be. */
function falseClaim(random: Random): Scenario {
  const liar = random.pick(SERVERS);
  const accused = random.pick(SERVERS.filter((server) => server !== liar));
  return {
    actions: [],
    check(cluster) {
      const members = cluster.identity(liar)?.members as Record<NodeId, Member>;
      members[accused] = { ...members[accused], incarnation: 1_000 };
      cluster.kill(accused);
      cluster.start(accused);
      cluster.wait(SETTLE_MS);
      checkAdmitted(cluster, SERVERS);
    },
  };
}

/** The leader rejects the log of an old copy, so the copy must not supersede the current disk. */
function oldCopy(random: Random): Scenario {
  const victim = random.pick(SERVERS);
  return {
    lost: victim,
    actions: [],
    check(cluster) {
      const { world } = cluster;
      while (cluster.leader === victim || cluster.leader === undefined) {
        world.act({ do: 'crash', node: victim });
        world.act({ do: 'restart', node: victim });
        cluster.wait(SETTLE_MS);
      }
      const recorded = () => cluster.identity(cluster.leader ?? 1)?.members[victim]?.incarnation;
      commit(cluster, { run: 'put', key: 'probe', value: 'copied' });
      cluster.wait(SETTLE_MS);
      const before = recorded();
      world.act({ do: 'disk', node: victim, fault: 'copy' });
      commit(cluster, { run: 'put', key: 'probe', value: 'acknowledged' });
      cluster.wait(200);
      world.act({ do: 'crash', node: victim });
      world.act({ do: 'disk', node: victim, fault: 'older' });
      world.act({ do: 'restart', node: victim });
      cluster.wait(SETTLE_MS);
      ensure(recorded() === before, 'identity', `an old copy of node ${victim} has been recorded`);
    },
  };
}

/** A new server waits for a leader to record it, and is forgotten once it has been removed. */
function joinAndLeave(random: Random): Scenario {
  const survivor = random.pick(SERVERS);
  const others = SERVERS.filter((server) => server !== survivor);
  const seed = random.u32();
  const check = (): void => {
    const cluster = new Deployment({ seed, storage: 4 });
    const { world } = cluster;
    const isListed = () => cluster.identity(survivor)?.roster?.members[SPARE] !== undefined;
    world.act({ do: 'crash', node: SPARE });
    commit(cluster, { run: 'put', key: 'probe', value: 'founded' });
    for (const server of others) cluster.kill(server);
    world.act({ do: 'restart', node: SPARE });
    cluster.wait(SETTLE_MS);
    ensure(cluster.admission(SPARE) === 'waiting', 'identity', 'a server joined without a quorum');
    for (const server of others) cluster.start(server);
    ensure(cluster.administer({ admin: 'drain', node: SPARE, isWanted: true }), 'join', 'no drain');
    ensure(isListed(), 'join', 'the roster does not list the new server');
    world.act({ do: 'crash', node: SPARE });
    ensure(cluster.administer({ admin: 'remove', node: SPARE }), 'departure', 'no removal');
    ensure(
      cluster.waitUntil(() => !isListed()),
      'departure',
      'the removed server is still listed',
    );
  };
  return { actions: [], check };
}

/** A simulated node keeps its identity with its store, so this cluster runs without the gate. */
function drainedStoreIsLost(random: Random): Scenario {
  const seed = random.u32();
  const check = (): void => {
    const cluster = new Deployment({ seed, storage: 4, wrap: (program) => program });
    const { world } = cluster;
    ensure(cluster.administer({ admin: 'drain', node: SPARE, isWanted: true }), 'drain', 'failed');
    world.act({ do: 'crash', node: SPARE });
    world.act({ do: 'disk', node: SPARE, fault: 'empty' });
    world.act({ do: 'restart', node: SPARE });
    cluster.wait(SETTLE_MS);
    const servers = cluster.coordinator(cluster.leader ?? 1)?.machine?.state.servers.values() ?? [];
    const records = [...servers].filter(({ node }) => node === SPARE);
    ensure(records.length > 1, 'coverage', 'the server did not register again');
    ensure(records.at(-1)?.isDraining === true, 'drain', 'the new store accepts replicas');
  };
  return { actions: [], check };
}
