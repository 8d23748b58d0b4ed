// The caption of the live cluster. It explains the most serious current condition and its effect on
// transfers, so it changes only when that condition does.
//
// A sentence stays on screen for its reading time, even if its condition ends sooner. A sequence of
// short conditions, such as an election, therefore has one sentence that is true throughout.

import { listText } from '../../../kit/text/format.ts';
import { machineName } from '../../../kit/text/names.ts';
import { ms } from '../../../kit/text/time.ts';
import { type AccountRange, accountRanges } from '../../../systems/database/draw/balances.ts';
import { WINDOW_TICKS } from '../../../systems/database/draw/chart.ts';
import type { Sample } from '../../../systems/database/meter.ts';
import { type DatabaseState, moneyIn } from '../../../systems/database/state.ts';
import type { NodeView } from '../../../systems/raft/projection/node.ts';
import { leadersOf, nodeOf } from '../../../systems/raft/projection/state.ts';
import type { Frame, TimedAction } from '../run/live-run.ts';
import type { LiveSetup } from '../run/setup.ts';
import { hasSlowDisk, unusedSpares } from './faults.ts';

interface Situation {
  readonly state: DatabaseState;
  readonly nowTicks: number;
  /** The end of the latest sample with a commit. Captions use it to agree with the chart. */
  readonly chartedTicks: number;
  readonly coordinators: readonly NodeView[];
  readonly storage: readonly NodeView[];
  readonly leader: NodeView | undefined;
  readonly ranges: readonly AccountRange[];
  /** The reader's latest action. */
  readonly last: TimedAction | undefined;
  readonly canMove: boolean;
  readonly isCut: (a: number, b: number) => boolean;
}

type Rule = (situation: Situation) => string | undefined;

/** The times for which an action and an election remain the subject of the caption. */
const ACTION_TICKS = ms(800);
const ELECTION_TICKS = ms(1_500);

const isDown = ({ machine }: NodeView): boolean => machine === 'down';
const names = (ids: readonly number[]): string => listText(ids.map(machineName));

export function narrate(
  frame: Omit<Frame, 'transfers'>,
  setup: LiveSetup,
  actions: readonly TimedAction[],
  samples: readonly Sample[],
): string {
  const { state, atTicks: nowTicks } = frame;
  const { cluster } = state;
  if (cluster.violation) return `The simulator has stopped: ${cluster.violation.message}.`;
  if (setup.replay) return setup.replay.caption;
  const unused = unusedSpares(state, setup);
  const viewOf = ({ node }: { readonly node: number }) => nodeOf(cluster, node) as NodeView;
  const severed = setup.hidesFaults ? [] : cluster.network.severed;
  const situation: Situation = {
    state,
    nowTicks,
    chartedTicks: samples.findLast((one) => one.committed && one.atTicks <= nowTicks)?.atTicks ?? 0,
    coordinators: state.coordinators.map(viewOf),
    storage: state.storage.map(viewOf).filter(({ id }) => !unused.includes(id)),
    leader: leadersOf(cluster)[0],
    ranges: accountRanges(state.ranges, Object.keys(state.accounts)),
    last: actions.findLast(({ atTicks }) => atTicks <= nowTicks),
    canMove: !setup.hasFixedRanges,
    isCut: (a, b) => severed.some((link) => link.includes(a) && link.includes(b)),
  };
  const rules = setup.hidesFaults
    ? [noMajority, unavailable, noLeader, newLeader, copying]
    : [noMajority, unavailable, noLeader, noClients, newLeader, copying, changed, degraded];
  for (const rule of rules) {
    const text = rule(situation);
    if (text !== undefined) return text;
  }
  if (setup.hidesFaults)
    return 'Rings are reads, and coins are writes. A slow disk or a cut cable is shown only while you have its server selected.';
  const leader = machineName(situation.leader?.id ?? 1);
  return `Each coin is a transfer. The leader, ${leader}, copies it to the followers, commits it once a majority has it on disk, and then sends it to the servers that store the two accounts.`;
}

const noMajority: Rule = ({ coordinators, state, isCut }) => {
  const down = coordinators.filter(isDown).map(({ id }) => id);
  if (2 * down.length >= coordinators.length)
    return `${names(down)} are off, so there is no majority, and throughput falls to zero. The bank stops instead of risking its $${moneyIn(state)}. Select a coordinator to start it again.`;
  const up = coordinators.filter((node) => !isDown(node));
  if (up.length === 1 || up.some((a) => up.some((b) => a !== b && !isCut(a.id, b.id))))
    return undefined;
  return 'No two coordinators can reach each other, so there is no majority, and throughput falls to zero. Transfers wait until you reconnect a cable.';
};

const noLeader: Rule = (situation) => {
  const { state, leader } = situation;
  if (leader !== undefined && !isIsolated(leader.id, situation)) return undefined;
  return failover(state.cluster.terms.findLast((term) => term.leader !== 0)?.leader, situation);
};

function isIsolated(id: number, { coordinators, isCut }: Situation): boolean {
  const lost = coordinators.filter((one) => one.id !== id && (isDown(one) || isCut(one.id, id)));
  return 2 * lost.length >= coordinators.length;
}

/** Describes the whole outage, from the loss of the former leader to the next commit. */
function failover(formerId: number | undefined, situation: Situation): string {
  const former = situation.coordinators.find(({ id }) => id === formerId);
  if (former === undefined || !(isDown(former) || isIsolated(former.id, situation)))
    return 'A majority of the coordinators is available. Transfers resume once it has elected a leader and the clients have found that leader.';
  const cause = isDown(former) ? 'has crashed' : 'is cut off from the majority';
  return `Leader ${machineName(former.id)} ${cause}, so throughput falls until the other coordinators elect a new leader and the clients find it.`;
}

const unavailable: Rule = ({ ranges, storage, leader, isCut }) => {
  const isLive = (id: number): boolean =>
    storage.some((node) => node.id === id && !isDown(node) && !isCut(id, leader?.id ?? 0));
  const [lost, ...others] = ranges.filter(
    ({ copies }) => !copies.some((one) => one.serves && isLive(one.node)),
  );
  if (lost === undefined) return undefined;
  if (others.length === ranges.length - 1 && others.length > 0)
    return 'No account has a replica that is running and connected, so every transfer waits. The balances are still on disk, and return with their servers.';
  return `Every replica of ${lost.name} is off or cut off, so transfers that read those accounts wait. The balances are still on disk, and return with any one of those servers.`;
};

const noClients: Rule = ({ state, leader, isCut }) =>
  leader && state.cluster.clients.every((id) => isCut(id, leader.id))
    ? 'No client can reach the leader, so throughput falls to zero. The leader still reaches a majority, so no election replaces it.'
    : undefined;

const newLeader: Rule = (situation) => {
  const { state, leader, nowTicks, chartedTicks, last } = situation;
  const [term, previous] = state.cluster.terms.filter((one) => one.leader !== 0).reverse();
  const sinceTicks = term?.leaderFromTicks ?? 0;
  if (!leader || !previous || nowTicks > sinceTicks + ELECTION_TICKS) return undefined;
  if (chartedTicks <= sinceTicks) return failover(previous.leader, situation);
  if (last !== undefined && last.atTicks >= sinceTicks) return undefined;
  const name = machineName(leader.id);
  const firstVersion = state.log.find(({ atTicks }) => atTicks >= sinceTicks)?.version ?? 0;
  const isStorageBehind = state.storage.every(({ applied }) => applied < firstVersion);
  // A caption stays for its reading time, so a throughput that is about to reach zero counts too.
  const isStalled = nowTicks >= chartedTicks + 0.8 * WINDOW_TICKS;
  if (previous.leader !== leader.id && (isStorageBehind || isStalled))
    return `${name} is the new leader, but clients cannot read current balances until the storage servers stop waiting for ${machineName(previous.leader)} and follow ${name}.`;
  const title = previous.leader === leader.id ? 'the reelected leader' : 'the new leader';
  return `Transfers commit again under ${title}, ${name}, and the total is still $${moneyIn(state)}: no transfer was lost or applied twice.`;
};

const copying: Rule = ({ ranges, storage, leader, isCut }) => {
  const isSilent = (node: NodeView): boolean => isDown(node) || isCut(node.id, leader?.id ?? 0);
  for (const range of ranges) {
    const copy = range.copies.find(({ serves }) => !serves);
    if (copy === undefined) continue;
    const old = storage.find(({ id }) => id === copy.replaces);
    return old !== undefined && isSilent(old)
      ? `${machineName(old.id)} has been silent for too long, so the leader has other servers copy its ranges from the remaining replicas.`
      : move(range, copy.node);
  }
  return undefined;
};

function move({ name }: AccountRange, to: number): string {
  return `To take over ${name}, ${machineName(to)} first copies the range from another replica. The old replica is dropped only after the copy is complete.`;
}

const changed: Rule = ({ last, nowTicks, storage, ranges, canMove }) => {
  if (last === undefined || nowTicks >= last.atTicks + ACTION_TICKS) return undefined;
  const { action } = last;
  if (action.do === 'restart') {
    const name = machineName(action.node);
    if (hasReplicas(action.node, ranges) || !storage.some(({ id }) => id === action.node))
      return `${name} restarts from its disk and catches up on the log entries that it missed.`;
    if (!canMove) return `${name} is running, but other servers have taken over its ranges.`;
    return `${name} is running, but has no replicas. Drag a pair of accounts onto it, or select the pair and then an empty slot.`;
  }
  if (action.do !== 'command' || !('admin' in action.command)) return undefined;
  const { command } = action;
  if (command.admin === 'split')
    return 'A split is one log entry and copies no data. Afterward, each half can move separately.';
  if (command.admin !== 'move') return undefined;
  const range = ranges.findLast(({ start }) => start <= command.key);
  if (range === undefined) return undefined;
  return hasReplicas(command.to, [range])
    ? `${machineName(command.to)} now serves ${range.name}. Clients learn the new location when the old server turns them away.`
    : move(range, command.to);
};

function hasReplicas(id: number, ranges: readonly AccountRange[]): boolean {
  return ranges.some(({ copies }) => copies.some(({ node }) => node === id));
}

/** Describes a fault that the cluster tolerates, preferring the one that the reader just caused. */
const degraded: Rule = (situation) => {
  const { state, coordinators, storage, last, leader, isCut } = situation;
  if (leader === undefined) return undefined;
  const clients = state.cluster.clients.filter((id) => isCut(id, leader.id));
  const followers = coordinators.filter((node) => node !== leader);
  const faults = [
    ...clients.map((id) => ({ id, text: clientFault(clients) })),
    ...followers.map((node) => ({ id: node.id, text: followerFault(node, leader, situation) })),
    ...storage.map((node) => ({ id: node.id, text: storageFault(node, leader, situation) })),
  ].filter(({ text }) => text !== undefined);
  const latest = faults.find(({ id }) => last !== undefined && affects(last, id));
  if (latest === undefined && hasSlowDisk(leader))
    return `Every commit waits for the slow disk of the leader, ${machineName(leader.id)}, so latency rises and throughput falls. Its heartbeats still arrive, so no election replaces it.`;
  return (latest ?? faults[0])?.text;
};

function affects({ action }: TimedAction, id: number): boolean {
  return action.do === 'link'
    ? action.between.includes(id)
    : 'node' in action && action.node === id;
}

function clientFault(ids: readonly number[]): string {
  return `${names(ids)} cannot reach the leader, so ${ids.length > 1 ? 'their' : 'its'} transfers wait and eventually time out. A client that reaches the leader can still commit.`;
}

function followerFault(node: NodeView, leader: NodeView, situation: Situation): string | undefined {
  const { coordinators, isCut } = situation;
  const name = machineName(node.id);
  if (isDown(node))
    return `${name} is off, but the other coordinators are still a majority, so transfers can commit. Losing one more would stop the bank.`;
  if (isCut(node.id, leader.id))
    return `${name} cannot reach the leader and falls behind. The other coordinators are still a majority, so transfers can commit.`;
  const followers = coordinators.filter(
    (n) => n !== leader && !isDown(n) && !isCut(n.id, leader.id),
  );
  if (hasSlowDisk(node))
    return hasSlowDisk(leader) || followers.every(hasSlowDisk)
      ? 'Every majority now includes a slow disk, so every commit waits for one and latency rises.'
      : `${name} has a slow disk, but the leader and the faster follower are a majority, so commits do not wait for it.`;
  const other = followers.find(({ id }) => id > node.id && isCut(id, node.id));
  return (
    other &&
    `${name} and ${machineName(other.id)} cannot reach each other, but followers talk only to the leader. They need this cable only for an election.`
  );
}

function storageFault(node: NodeView, leader: NodeView, situation: Situation): string | undefined {
  const name = machineName(node.id);
  if (isDown(node) || situation.isCut(node.id, leader.id)) {
    const fault = `${name} ${isDown(node) ? 'is off' : 'cannot reach the leader'}`;
    return hasReplicas(node.id, situation.ranges)
      ? `${fault}, so its balances go stale and clients read the other replicas. If it stays silent, the leader replaces its replicas.`
      : `${fault}, but it has no replicas now: other servers store every range.`;
  }
  if (!hasSlowDisk(node)) return undefined;
  return `${name} has a slow disk, but commits do not wait for it: a transfer is already durable in the coordinators’ log.`;
}
