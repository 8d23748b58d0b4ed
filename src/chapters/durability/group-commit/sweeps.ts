// A parameter sweep for group commit: latency against the maximum group size.

import { Fold, type Recorded } from '../../../kit/engine.ts';
import type { Coordinates, Measure, Sweep, Values } from '../../../kit/sweep/sweep.ts';
import {
  type GroupState,
  latenciesOf,
  NO_GROUPS,
  percentile,
  projectGroups,
  syncsDone,
} from './projection.ts';
import { groupCommit, loadUnder, RULES } from './scenario.ts';
import { msText, TICKS_PER_MS } from './time.ts';
import type { GroupEvent } from './world.ts';

/** Enough clients for a 99th percentile, which excludes the slowest two. */
const CLIENTS = 200;

const P50: Measure = { id: 'p50', label: 'p50 latency', show: msText };
const P99: Measure = { id: 'p99', label: 'p99 latency', show: msText };
const RATE: Measure = { id: 'rate', label: 'writes per second', show: String };
const SYNCS: Measure = { id: 'syncs', label: 'syncs per 100 writes', show: String };

const perSecond = (ticks: number) =>
  `every ${msText(ticks)}, ${Math.round((TICKS_PER_MS * 1000) / ticks)} per second`;

/** Mean times between client arrivals, in ticks. */
const ARRIVALS = [2, 4, 6, 10, 20, 40];

/** Computes the latency percentiles, throughput and syncs per 100 writes of a completed run. */
export function measureLoad(entries: readonly Recorded<GroupEvent>[]): Values {
  const state: GroupState = new Fold(NO_GROUPS, projectGroups, entries).at(entries.length);
  const latencies = latenciesOf(state);
  const first = state.clients[0]?.arrivedTicks ?? 0;
  const tookTicks = Math.max(state.nowTicks - first, 1);
  return {
    p50: percentile(latencies, 50) ?? 0,
    p99: percentile(latencies, 99) ?? 0,
    rate: Math.round((latencies.length * TICKS_PER_MS * 1000) / tookTicks),
    syncs: Math.round((syncsDone(state) * 100) / latencies.length),
  };
}

function runAt(at: Coordinates) {
  const { groupMax = RULES.groupMax, waitTicks = RULES.waitTicks, everyTicks = 6 } = at;
  return loadUnder({ groupMax, waitTicks }, { clients: CLIENTS, everyTicks });
}

export const latencyAgainstGroup: Sweep = {
  id: 'latency-against-group',
  scenario: groupCommit,
  x: { id: 'groupMax', label: 'max group size', values: [1, 2, 3, 4, 6, 8, 16, 64] },
  settings: [
    { id: 'everyTicks', label: 'A client', values: ARRIVALS, initial: 6, show: perSecond },
  ],
  measures: [P50, P99],
  asides: [RATE, SYNCS],
  actions: runAt,
  measure: measureLoad,
};
