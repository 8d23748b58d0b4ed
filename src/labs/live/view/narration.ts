// The caption of the live cluster. It explains the most serious current condition and its effect on
// transfers, so it changes only when that condition does.

import { type AccountRange, accountRanges } from '../../../kit/draw/cluster/balances.ts';
import { machineName } from '../../../kit/draw/cluster/names.ts';
import { isClient } from '../../../kit/draw/nodes.ts';
import { listText } from '../../../kit/ui/format.ts';
import type { DatabaseAction } from '../../../kit/worlds/database/actions.ts';
import type { Sample } from '../../../kit/worlds/database/meter.ts';
import { type DatabaseState, moneyIn } from '../../../kit/worlds/database/state.ts';
import { leadersOf, nodeOf } from '../../../kit/worlds/projections/cluster.ts';
import type { NodeView } from '../../../kit/worlds/projections/cluster-node.ts';
import { ms } from '../../../kit/worlds/time.ts';
import type { Frame, TimedAction } from '../run/live-run.ts';
import type { LiveSetup } from '../run/setup.ts';
import { hasSlowDisk, unusedSpares } from './faults.ts';

interface Situation {
  readonly state: DatabaseState;
  readonly nowTicks: number;
  readonly samples: readonly Sample[];
  readonly coordinators: readonly NodeView[];
  readonly storage: readonly NodeView[];
  readonly leader: NodeView | undefined;
  readonly ranges: readonly AccountRange[];
  /** The reader's latest action, if it is recent. */
  readonly recent: DatabaseAction | undefined;
  readonly isCut: (a: number, b: number) => boolean;
}

type Rule = (situation: Situation) => string | undefined;

/** How long an action or an election remains the subject of the caption. */
const RECENT_TICKS = ms(700);

const isDown = ({ machine }: NodeView): boolean => machine === 'down';
const names = (nodes: readonly NodeView[]): string =>
  listText(nodes.map(({ id }) => machineName(id)));

export function narrate(
  frame: Omit<Frame, 'transfers'>,
  setup: LiveSetup,
  actions: readonly TimedAction[],
  samples: readonly Sample[],
): string {
  const { state, atTicks: nowTicks } = frame;
  const { cluster } = state;
  if (cluster.violation) return `The simulator has stopped: ${cluster.violation.message}.`;
  const unused = unusedSpares(state, setup);
  const viewOf = ({ node }: { readonly node: number }) => nodeOf(cluster, node) as NodeView;
  const last = actions.findLast(({ atTicks }) => atTicks <= nowTicks);
  const severed = setup.hidesFaults ? [] : cluster.network.severed;
  const situation: Situation = {
    state,
    nowTicks,
    samples,
    coordinators: state.coordinators.map(viewOf),
    storage: state.storage.map(viewOf).filter(({ id }) => !unused.includes(id)),
    leader: leadersOf(cluster)[0],
    ranges: accountRanges(state.ranges, Object.keys(state.accounts)),
    recent: last && nowTicks < last.atTicks + RECENT_TICKS ? last.action : undefined,
    isCut: (a, b) => severed.some((link) => link.includes(a) && link.includes(b)),
  };
  const rules = setup.hidesFaults
    ? [noMajority, noLeader, unavailable, copying, newLeader]
    : [noMajority, noLeader, cutOff, unavailable, copying, newLeader, changed, degraded];
  for (const rule of rules) {
    const text = rule(situation);
    if (text !== undefined) return text;
  }
  if (setup.hidesFaults)
    return 'Rings are reads, and coins are writes. A slow disk or a cut cable is shown only while you have its server selected.';
  const leader = machineName(situation.leader?.id ?? 1);
  return `Each coin is a transfer. The leader, ${leader}, copies it to the followers, commits it once a majority has it on disk, and then sends it to the servers that store the two accounts.`;
}

const noMajority: Rule = ({ coordinators, state }) => {
  const down = coordinators.filter(isDown);
  if (2 * down.length < coordinators.length) return undefined;
  return `${names(down)} are off, so there is no majority and nothing can commit. The bank stops instead of risking its $${moneyIn(state)}. Select a coordinator to start it again.`;
};

const noLeader: Rule = ({ state, coordinators, leader, isCut }) => {
  if (leader !== undefined) return undefined;
  const up = coordinators.filter((node) => !isDown(node));
  if (up.length > 1 && up.every((a) => up.every((b) => a === b || isCut(a.id, b.id))))
    return 'No two coordinators can reach each other, so none can win a majority of the votes. Transfers wait until you reconnect a cable.';
  return failover(coordinators, state.cluster.terms.findLast((term) => term.leader !== 0)?.leader);
};

/** One sentence covers the whole outage, because each phase of an election is too short to read. */
function failover(coordinators: readonly NodeView[], former: number | undefined): string {
  const crashed = coordinators.find((node) => node.id === former && isDown(node));
  const cause = crashed ? `Leader ${machineName(crashed.id)} has crashed` : 'The leader was lost';
  return `${cause}, so throughput falls to zero until the coordinators elect a new leader and the clients find it.`;
}

const cutOff: Rule = ({ coordinators, leader, isCut }) => {
  if (leader === undefined) return undefined;
  const lost = coordinators.filter((n) => n !== leader && (isDown(n) || isCut(n.id, leader.id)));
  if (2 * lost.length < coordinators.length) return undefined;
  return `${machineName(leader.id)} still acts as the leader, but it cannot reach a majority, so it cannot commit anything. It will step down when it notices.`;
};

const unavailable: Rule = ({ ranges, storage, leader, isCut }) => {
  const isLive = (id: number): boolean =>
    storage.some((node) => node.id === id && !isDown(node) && !isCut(id, leader?.id ?? 0));
  const lost = ranges.find(({ copies }) => !copies.some((one) => one.serves && isLive(one.node)));
  if (lost === undefined) return undefined;
  return `Every replica of ${lost.name} is off or cut off, so transfers that read those accounts wait. The balances are still on disk, and return with any one of those servers.`;
};

const copying: Rule = ({ ranges, storage }) => {
  for (const { name, copies } of ranges) {
    const copy = copies.find(({ serves }) => !serves);
    if (copy === undefined) continue;
    const old = storage.find(({ id }) => id === copy.replaces);
    const activity = `${machineName(copy.node)} is copying ${name} from another replica`;
    return old !== undefined && isDown(old)
      ? `${machineName(old.id)} has been silent for too long, so ${activity}. Transfers continue during the copy.`
      : `${activity} while transfers continue. The old replica is dropped only after the new one is complete.`;
  }
  return undefined;
};

const newLeader: Rule = ({ state, coordinators, leader, nowTicks, samples, recent }) => {
  const [term, previous] = state.cluster.terms.filter((one) => one.leader !== 0).reverse();
  const sinceTicks = term?.leaderFromTicks ?? 0;
  if (leader === undefined || previous === undefined) return undefined;
  if (nowTicks > sinceTicks + 2 * RECENT_TICKS || recent?.do === 'restart') return undefined;
  // The chart counts a commit only when the client has its response and the sample has ended.
  const isCharted = ({ atTicks, committed }: Sample): boolean =>
    committed > 0 && sinceTicks < atTicks && atTicks <= nowTicks;
  if (!samples.some(isCharted)) return failover(coordinators, previous.leader);
  if (recent !== undefined && recent.do !== 'crash') return undefined;
  return `Transfers commit again under the new leader, ${machineName(leader.id)}, and the total is still $${moneyIn(state)}: no transfer was lost or applied twice.`;
};

const changed: Rule = ({ recent, storage, ranges }) => {
  if (recent?.do === 'restart') {
    const name = machineName(recent.node);
    const holds = ranges.some(({ copies }) => copies.some(({ node }) => node === recent.node));
    if (holds || !storage.some(({ id }) => id === recent.node))
      return `${name} restarts from its disk and catches up on the log entries that it missed.`;
    return `${name} has joined with no replicas. Drag a pair of accounts onto it, or select the pair and then an empty slot.`;
  }
  if (recent?.do !== 'command' || !('admin' in recent.command)) return undefined;
  const { command } = recent;
  if (command.admin === 'split')
    return 'A split is one log entry and copies no data. Afterward, each half can move separately.';
  if (command.admin !== 'move') return undefined;
  const range = ranges.findLast(({ start }) => start <= command.key);
  const to = machineName(command.to);
  return range?.copies.some(({ node }) => node === command.to)
    ? `${to} now serves ${range.name}. Clients learn the new location when the old server turns them away.`
    : `The move to ${to} goes through the log like a transfer, so every server agrees on when it happens.`;
};

/** Describes a fault that the cluster tolerates, preferring the one that the reader just caused. */
const degraded: Rule = (situation) => {
  const { coordinators, storage, recent, state, leader } = situation;
  const touched =
    recent?.do === 'link' ? recent.between : [recent && 'node' in recent && recent.node];
  const others = [...coordinators, ...storage].filter((node) => node !== leader);
  const faults = [
    ...state.cluster.clients.map((id) => ({ id, text: linkFault(id, situation) })),
    ...others.map((node) => ({ id: node.id, text: serverFault(node, situation) })),
  ].filter(({ text }) => text !== undefined);
  const latest = faults.find(({ id }) => touched.some((node) => node === id));
  if (latest === undefined && leader !== undefined && hasSlowDisk(leader))
    return `Every commit waits for the slow disk of the leader, ${machineName(leader.id)}, so latency rises and throughput falls. Its heartbeats still arrive, so no election replaces it.`;
  return (latest ?? faults[0])?.text;
};

function serverFault(node: NodeView, situation: Situation): string | undefined {
  const { coordinators, ranges } = situation;
  const name = machineName(node.id);
  const isCoordinator = coordinators.includes(node);
  if (isDown(node) && isCoordinator)
    return `${name} is off, but the other coordinators are still a majority, so transfers commit. Losing one more would stop the bank.`;
  if (isDown(node))
    return ranges.some(({ copies }) => copies.some((copy) => copy.node === node.id))
      ? `${name} is off, so its balances go stale and clients read the other replicas. If it stays silent, the leader replaces its replicas.`
      : `${name} is off, and other servers now hold all the replicas that it had.`;
  if (!hasSlowDisk(node)) return linkFault(node.id, situation);
  if (!isCoordinator)
    return `${name} has a slow disk, but commits do not wait for it: a transfer is already durable in the coordinators’ log.`;
  return coordinators.some((one) => one.role === 'follower' && !isDown(one) && !hasSlowDisk(one))
    ? `${name} has a slow disk, but the leader and the faster follower are a majority, so commits do not wait for it.`
    : 'Every majority now includes a slow disk, so every commit waits for one and latency rises.';
}

function linkFault(id: number, { leader, coordinators, isCut }: Situation): string | undefined {
  if (leader === undefined || !isCut(id, leader.id)) return undefined;
  const start = `${machineName(id)} cannot reach the leader`;
  if (isClient(id))
    return `${start}, so its transfer waits and eventually times out. The other clients continue.`;
  return coordinators.some((node) => node.id === id)
    ? `${start} and falls behind. The other coordinators are still a majority, so transfers commit.`
    : `${start}, so its balances go stale. It never serves a stale balance: clients read another replica instead.`;
}
