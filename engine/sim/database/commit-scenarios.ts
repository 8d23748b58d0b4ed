// A swarm scenario for commits over slow links.
//
//     database-slow-commits   one commit takes longer to cross a link than any timeout lasts
//
// Commits of several fragments run during the faults. Afterward, the largest commit must be sent
// once over each link and disturb nothing. Then the leader fails during another one, a follower
// misses it and must catch up, or the same amount of data is sent as many small commits.

import type { Random } from '../../base/random.ts';
import { FRAGMENT_BYTES, type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import { FIRST_CLIENT } from '../cluster-world.ts';
import type { ClientView } from '../workload/client-program.ts';
import type { ProgramCall } from '../workload/programs.ts';
import type { DatabasePlan } from './database-plan.ts';
import { programOf } from './database-world.ts';
import { type Deployment, nodesOf, SERVERS } from './deployment.ts';
import { commit, ensure } from './operations-checks.ts';
import { at, drawFaultTimeMs, type Scenario, type Scenarios } from './operations-plan.ts';

export const COMMIT_SCENARIOS: Scenarios = [['database-slow-commits', slowCommits]];

/** The time that the largest commit needs on one link, and the timeouts that it outlasts. */
const TRANSFER_MS = 2_000;
const DEADLINE_MS = 1_500;
const ELECTION_MS_MAX = 700;
/** Shorter than the time that a fragment needs on any link. */
const POLL_MS = 20;
/** More than a client keeps in flight, so that some wait in its queue. */
const BURST_COMMITS = 70;

const UPLOADER = FIRST_CLIENT;
const BYSTANDER = FIRST_CLIENT + 1;

function slowCommits(random: Random): Scenario {
  const bandwidthBytesPerMs = random.between(200, 400);
  const sizeBytes = bandwidthBytesPerMs * TRANSFER_MS;
  const smallCommits = random.pick([1, 1, BURST_COMMITS]);
  const secondCheck = random.pick([checkFailover, checkResumedAppend, checkSnapshot, checkBurst]);
  // With the shorter timeout, requests time out between two signs of progress.
  const timeoutTicks = random.pick([90, 250]) * TICKS_PER_MS;
  const drawCommit = (_: unknown, index: number) => {
    const command = put(`medium/${index}`, random.between(1, 4 * FRAGMENT_BYTES));
    const node = random.pick([UPLOADER, BYSTANDER]);
    return at(drawFaultTimeMs(random), [{ do: 'command', node, command }]);
  };
  const details = random.fork('failure');
  return {
    actions: Array.from({ length: random.between(1, 4) }, drawCommit).flat(),
    adjust: (plan) => withSlowLinks(plan, bandwidthBytesPerMs, timeoutTicks),
    check(cluster) {
      checkLargeCommit(new Observer(cluster, sizeBytes), smallCommits);
      secondCheck(new Observer(cluster, sizeBytes), details.fork('draws'));
    },
  };
}

function withSlowLinks(
  plan: DatabasePlan,
  bandwidthBytesPerMs: number,
  timeoutTicks: number,
): DatabasePlan {
  const sizeBytes = bandwidthBytesPerMs * TRANSFER_MS;
  const { client, coordinator, server } = plan.setup;
  const totalTimeoutTicks = DEADLINE_MS * TICKS_PER_MS;
  const raft = {
    electionTicksMin: (ELECTION_MS_MAX / 2) * TICKS_PER_MS,
    electionTicksMax: ELECTION_MS_MAX * TICKS_PER_MS,
    // The log retains the largest commit for a follower that responds, but not for a dead one.
    keptBytesMax: 2 * sizeBytes,
  };
  // The largest commit triggers a snapshot, which contains it.
  const snapshots = { snapshotEntries: 1, snapshotBytesMin: sizeBytes };
  const setup = {
    ...plan.setup,
    network: { bandwidthBytesPerMs },
    client: { ...client, totalTimeoutTicks, timeoutTicks },
    server: { ...server, totalTimeoutTicks },
    coordinator: { ...coordinator, ...snapshots, tailBytesMax: 8 * sizeBytes, raft },
  };
  return { ...plan, setup };
}

function put(key: string, sizeBytes: number): ProgramCall {
  return { run: 'put', key, value: key.padEnd(sizeBytes, 'x') };
}

/** Runs a cluster, starting from an idle network, and counts the copies of the largest commit. */
class Observer {
  readonly cluster: Deployment;
  readonly leader: NodeId;
  readonly follower: NodeId;
  readonly sizeBytes: number;
  readonly #term: number | undefined;
  /** The link of each message that carries the commit, by message number. */
  readonly #copies = new Map<number, string>();

  constructor(cluster: Deployment, sizeBytes: number) {
    this.cluster = cluster;
    this.sizeBytes = sizeBytes;
    this.settle();
    this.#copies.clear();
    this.leader = cluster.leader ?? 0;
    this.follower = SERVERS.find((server) => server !== this.leader) as NodeId;
    this.#term = cluster.coordinator(this.leader)?.raft?.term;
  }

  send(node: NodeId, command: ProgramCall): void {
    this.cluster.world.act({ do: 'command', node, command });
  }

  upload(key: string): void {
    this.send(UPLOADER, put(key, this.sizeBytes));
  }

  committed(client: NodeId): number {
    const { metrics } = programOf(this.cluster.world, client) as ClientView;
    return metrics.client?.transactionsCommitted ?? 0;
  }

  copies(from: NodeId, to: NodeId): number {
    return [...this.#copies.values()].filter((link) => link === `${from} to ${to}`).length;
  }

  /** Runs until the condition holds, which must happen within `timeoutMs`. */
  until(goal: string, condition: () => boolean, timeoutMs = 10 * TRANSFER_MS): void {
    for (let ms = 0; !condition(); ms += POLL_MS) {
      ensure(ms < timeoutMs, 'slow link', `no ${goal} within ${timeoutMs} ms`);
      this.cluster.wait(POLL_MS);
      for (const { message, from, to, bytes } of this.cluster.world.inFlight())
        if (bytes.length >= this.sizeBytes) this.#copies.set(message, `${from} to ${to}`);
    }
  }

  untilReplicating(): void {
    this.until('replication', () => this.copies(this.leader, this.follower) > 0);
  }

  /** Runs until no large message has been in flight for a whole deadline. */
  settle(check?: () => void): void {
    const { world } = this.cluster;
    let busyMs = world.nowMs;
    this.until('idle network', () => {
      check?.();
      if (world.inFlight().some(({ bytes }) => bytes.length > FRAGMENT_BYTES)) busyMs = world.nowMs;
      return world.nowMs - busyMs > DEADLINE_MS;
    });
  }

  ensureSentOnce(from: NodeId, to: NodeId): void {
    const copies = this.copies(from, to);
    ensure(copies === 1, 'retransmission', `node ${from} sent ${copies} copies to node ${to}`);
  }

  ensureSameLeader(): void {
    const { role, term } = this.cluster.coordinator(this.leader)?.raft ?? {};
    ensure(
      role === 'leader' && term === this.#term,
      'stable leader',
      'a commit caused an election',
    );
  }
}

/** Reads continue during the commit, small commits wait for it, and no server appears to fail. */
function checkLargeCommit(observer: Observer, smallCommits: number): void {
  const { cluster, leader } = observer;
  const uploads = observer.committed(UPLOADER);
  const others = observer.committed(BYSTANDER);
  const read = (client: NodeId): void => {
    const ended = cluster.count('transaction.end');
    observer.send(client, { run: 'get', key: 'probe' });
    observer.until('read', () => cluster.count('transaction.end') > ended, TRANSFER_MS / 2);
  };
  observer.upload('large/1');
  observer.until('upload', () => observer.copies(UPLOADER, leader) > 0);
  read(UPLOADER);
  observer.untilReplicating();
  for (let i = 0; i < smallCommits; i++) observer.send(BYSTANDER, put(`small/${i}`, 0));
  read(UPLOADER);
  observer.settle(() => {
    observer.ensureSameLeader();
    const { handler, raft } = cluster.coordinator(leader) ?? {};
    for (const server of SERVERS) {
      const { id } = cluster.storage(server) ?? {};
      const { health } =
        (raft && handler?.view(raft)?.servers.find((one) => one.server === id)) ?? {};
      ensure(health === 'healthy', 'failure detection', `server ${server} is ${health}`);
    }
  });
  ensure(observer.committed(UPLOADER) > uploads, 'availability', 'the large commit failed');
  const failed = others + smallCommits - observer.committed(BYSTANDER);
  ensure(failed === 0, 'availability', `${failed} small commits failed`);
  observer.ensureSentOnce(UPLOADER, leader);
  for (const [coordinator, storage] of SERVERS.map(nodesOf)) {
    if (coordinator !== leader) observer.ensureSentOnce(leader, coordinator);
    const copies = SERVERS.reduce((sum, feeder) => sum + observer.copies(feeder, storage), 0);
    ensure(copies === 1, 'retransmission', `node ${storage} was sent ${copies} copies`);
  }
}

/** A transfer in progress must not delay the replacement of a leader that has failed. */
function checkFailover(observer: Observer, random: Random): void {
  const { cluster, leader } = observer;
  const { world } = cluster;
  observer.upload('large/2');
  observer.untilReplicating();
  cluster.wait(random.below(TRANSFER_MS / 2));
  const fault = random.pick(['crash', 'pause', 'partition'] as const);
  const others = world.nodes.filter((node) => node !== leader);
  world.act(
    fault === 'partition' ? { do: fault, groups: [[leader], others] } : { do: fault, node: leader },
  );
  const isCampaigning = (server: NodeId) =>
    server !== leader && cluster.coordinator(server)?.raft?.leader !== leader;
  observer.until('election', () => SERVERS.some(isCampaigning), 1.5 * ELECTION_MS_MAX);
  observer.until('new leader', () => (cluster.leader ?? leader) !== leader);
  world.act({ do: 'heal' });
  world.act({ do: 'resume', node: leader });
  cluster.start(leader);
  observer.settle();
  commit(cluster, put('probe', 0));
}

/** A follower restarts and loses the append in transit. The leader probes it and resends it once. */
function checkResumedAppend(observer: Observer): void {
  const { cluster, leader, follower } = observer;
  const { world } = cluster;
  observer.upload('large/2');
  observer.untilReplicating();
  world.act({ do: 'crash', node: follower });
  world.act({ do: 'restart', node: follower });
  observer.settle();
  const copies = observer.copies(leader, follower);
  ensure(copies === 2, 'retransmission', `a lost append was resent ${copies - 1} times`);
}

/** A server misses the commit, which the log then drops, and receives it in a snapshot. */
function checkSnapshot(observer: Observer): void {
  const { cluster, leader, follower } = observer;
  const installs = cluster.count('raft.snapshot.install');
  cluster.kill(follower);
  observer.upload('large/2');
  observer.settle();
  const copies = observer.copies(leader, follower);
  cluster.start(follower);
  observer.settle(() => observer.ensureSameLeader());
  ensure(cluster.count('raft.snapshot.install') > installs, 'coverage', 'no snapshot was needed');
  const sent = observer.copies(leader, follower) - copies;
  ensure(sent === 1, 'retransmission', `a snapshot was sent ${sent} times`);
}

/** No message is large enough to have fragments, but together they outlast the deadline. */
function checkBurst(observer: Observer): void {
  const before = observer.committed(UPLOADER);
  const sizeBytes = Math.ceil(observer.sizeBytes / BURST_COMMITS);
  for (let i = 0; i < BURST_COMMITS; i++) observer.send(UPLOADER, put(`burst/${i}`, sizeBytes));
  const isDone = () => observer.committed(UPLOADER) === before + BURST_COMMITS;
  observer.until('end of the burst', isDone, 1.5 * TRANSFER_MS);
  observer.ensureSameLeader();
}
