// The nemesis, which draws a run's fault schedule before the run starts.
//
//     0 s            1 s            2 s            3 s
//     |----- crash 2 ====== restart 2 --------------|      episodes: a fault starts, and
//     |-- partition {1,2} {3} ========= heal -------|      is repaired some time later
//     |--------------- clock 3 fast ================|
//
// Enabling every fault in every run finds few bugs. For example, a network that loses half of its
// messages never lets a log grow long enough to conflict. Each run therefore draws its own subset
// of fault kinds, frequencies and durations (swarm testing: Groce et al., ISSTA 2012).
//
// 1. Each kind of fault has its own random stream, so adding a kind does not change the others.
// 2. The last good copy of the data is never destroyed. Any number of disks may be slow, stuck,
//    full or failing, or lose unsynced data. Disks never lie about syncs or lose synced writes,
//    because Raft does not tolerate that. Durable data is corrupted only on a minority of
//    expendable servers, each of which must either detect the damage and stop, or behave correctly.
//    Raft logs are exempt, because some damage at the end of a log is undetectable
//    (raft-storage.ts); a separate test corrupts each of their bytes.
// 3. Faults that would mask others are bounded: every episode ends, and the servers are not all
//    down all the time.

import type { Random } from '../base/random.ts';
import { type NodeId, TICKS_PER_MS } from '../env/program.ts';
import type { Survival, WorldAction } from './actions.ts';
import type { LatencyTable } from './latency.ts';

/** An action and its time, in world ticks. */
export interface TimedAction {
  readonly atTicks: number;
  readonly action: WorldAction;
}

/** The nodes that the nemesis may target. */
export interface Targets {
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
  /** Servers that may be lost permanently, because a majority remains without them. */
  readonly expendable: readonly NodeId[];
}

export type FaultKind =
  | 'crash'
  | 'crash in a call'
  | 'crash all'
  | 'pause'
  | 'slow'
  | 'clock'
  | 'partition'
  | 'flapping partition'
  | 'one-way cut'
  | 'bad network'
  | 'slow disk'
  | 'failing disk'
  | 'rot';

/** The actions that start a fault, and those that later repair it. */
export interface Episode {
  readonly begin: readonly WorldAction[];
  readonly end: readonly WorldAction[];
}

type Draw = (random: Random, targets: Targets) => Episode;

const SURVIVALS: readonly Survival[] = ['chance', 'chance', 'nothing', 'everything', 'torn'];

const FAULTS: { readonly [K in FaultKind]: Draw } = {
  crash(random, { servers }) {
    const node = random.pick(servers);
    const survive = random.pick(SURVIVALS);
    return { begin: [{ do: 'crash', node, survive }], end: [{ do: 'restart', node }] };
  },
  'crash in a call'(random, { servers }) {
    const node = random.pick(servers);
    const atCall = random.between(1, 12);
    return { begin: [{ do: 'crash', node, atCall }], end: reboot(node) };
  },
  'crash all'(random, { servers }) {
    const survive = random.pick(SURVIVALS);
    return {
      begin: servers.map((node) => ({ do: 'crash', node, survive })),
      end: servers.map((node) => ({ do: 'restart', node })),
    };
  },
  pause(random, { servers }) {
    const node = random.pick(servers);
    return { begin: [{ do: 'pause', node }], end: [{ do: 'resume', node }] };
  },
  slow(random, { servers }) {
    const node = random.pick(servers);
    const stepTicks = random.pick([100, 500, 2_000, 10_000]);
    return {
      begin: [{ do: 'slow', node, stepTicks }],
      end: [{ do: 'slow', node, stepTicks: 0 }],
    };
  },
  clock(random, { servers }) {
    const node = random.pick(servers);
    const ratePpm = random.pick([-500_000, -100_000, -1_000, 1_000, 100_000, 500_000]);
    const jumpTicks = random.chance(1, 2) ? random.between(-1_000_000, 1_000_000) : 0;
    return {
      begin: [{ do: 'clock', node, ratePpm, jumpTicks }],
      end: [{ do: 'clock', node, ratePpm: 0 }],
    };
  },
  partition(random, targets) {
    return { begin: [{ do: 'partition', groups: split(random, targets) }], end: [{ do: 'heal' }] };
  },
  'flapping partition'(random, targets) {
    const flapTicks = random.between(20, 400) * TICKS_PER_MS;
    return {
      begin: [{ do: 'partition', groups: split(random, targets), flapTicks }],
      end: [{ do: 'heal' }],
    };
  },
  'one-way cut'(random, { servers }) {
    const from = random.pick(servers);
    const to = random.pick(servers.filter((node) => node !== from));
    const others = random.chance(1, 2) ? servers.filter((node) => node !== from) : [to];
    return {
      begin: others.map((other) => ({ do: 'sever', from, to: other })),
      end: others.map((other) => ({ do: 'mend', from, to: other })),
    };
  },
  'bad network'(random) {
    const options = {
      lossPpm: random.pick([0, 10_000, 100_000, 300_000]),
      duplicatePpm: random.pick([0, 10_000, 200_000]),
      corruptPpm: random.pick([0, 0, 20_000]),
      reorderPpm: random.pick([0, 100_000, 1_000_000]),
      latency: random.pick(LATENCIES),
    };
    return { begin: [{ do: 'network', options }], end: [{ do: 'heal' }] };
  },
  'slow disk'(random, { servers }) {
    const node = random.pick(servers);
    const syncTicks = random.pick([5, 20, 100, 400]) * TICKS_PER_MS;
    const begin: WorldAction = random.chance(1, 4)
      ? { do: 'disk', node, fault: 'stuck' }
      : { do: 'disk', node, fault: 'slow', syncTicks };
    return { begin: [begin], end: [{ do: 'disk', node, fault: 'well' }] };
  },
  'failing disk'(random, { servers }) {
    const node = random.pick(servers);
    const fault = random.pick(['full', 'fail'] as const);
    const well: WorldAction = { do: 'disk', node, fault: 'well' };
    // A server recovers from a full disk by itself, but a failed sync requires a restart.
    return {
      begin: [{ do: 'disk', node, fault }],
      end: fault === 'full' ? [well] : [well, ...reboot(node)],
    };
  },
  rot(random, { expendable }) {
    if (expendable.length === 0) return { begin: [], end: [] };
    const node = random.pick(expendable);
    const place = random.below(1 << 30);
    const begin: WorldAction[] = [{ do: 'disk', node, fault: 'decay', place, spares: SPARED }];
    // The damage is detected at startup, or whenever the data is read.
    if (random.chance(1, 2)) begin.push({ do: 'crash', node, survive: 'everything' });
    return { begin, end: [{ do: 'restart', node }] };
  },
};

/** The extension of Raft log files (replication/file-names.ts). */
const SPARED = '.rft';

/** Reboots a node, which also cancels any fault that is still armed for a later disk call. */
function reboot(node: NodeId): WorldAction[] {
  return [
    { do: 'crash', node },
    { do: 'restart', node },
  ];
}

export const FAULT_KINDS = Object.keys(FAULTS) as readonly FaultKind[];

/** A local network, a link between two sites, and a path with a long tail. */
const LATENCIES: readonly LatencyTable[] = [
  [[1, 200, 600]],
  [[1, 5_000, 15_000]],
  [
    [80, 300, 2_000],
    [15, 2_000, 40_000],
    [5, 40_000, 300_000],
  ],
];

/** Splits the servers and clients randomly into up to three groups. */
function split(random: Random, { servers, clients }: Targets): NodeId[][] {
  const count = random.chance(1, 4) ? 3 : 2;
  const groups: NodeId[][] = Array.from({ length: count }, () => []);
  for (const node of [...servers, ...clients]) random.pick(groups).push(node);
  return groups.filter((group) => group.length > 0);
}

/** One kind of fault in a run, with its frequency and duration. */
export interface FaultPlan {
  readonly kind: FaultKind;
  /** The maximum pause between the end of one episode and the start of the next. */
  readonly pauseTicksMax: number;
  readonly lastsTicksMax: number;
}

/** Draws the subset of `kinds` that a run uses, which is occasionally empty. */
export function drawFaultPlans(random: Random, kinds: readonly FaultKind[]): FaultPlan[] {
  const plans: FaultPlan[] = [];
  const share = random.between(1, 3);
  for (const kind of kinds) {
    const own = random.fork(kind);
    if (!own.chance(share, 6)) continue;
    plans.push({
      kind,
      pauseTicksMax: own.pick([200, 500, 1_500]) * TICKS_PER_MS,
      lastsTicksMax: own.pick([50, 300, 1_000]) * TICKS_PER_MS,
    });
  }
  return plans;
}

/** Draws one fault and its repair. */
export function drawEpisode(random: Random, kind: FaultKind, targets: Targets): Episode {
  return FAULTS[kind](random, targets);
}

/** Draws the episodes of one fault plan. All of them end by `endTicks`. */
export function drawEpisodes(
  random: Random,
  plan: FaultPlan,
  targets: Targets,
  endTicks: number,
): TimedAction[] {
  const actions: TimedAction[] = [];
  for (let atTicks = 0; ;) {
    atTicks += random.between(1, plan.pauseTicksMax);
    if (atTicks >= endTicks) return actions;
    const { begin, end } = drawEpisode(random, plan.kind, targets);
    for (const action of begin) actions.push({ atTicks, action });
    atTicks = Math.min(endTicks, atTicks + random.between(1, plan.lastsTicksMax));
    for (const action of end) actions.push({ atTicks, action });
  }
}
