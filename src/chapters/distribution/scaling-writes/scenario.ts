// Scenarios: load tests of clusters of several sizes. Each test starts a new cluster, and its result
// is one event.

import { DATABASE_BEHAVIOR_VERSION, FIRST_STORAGE, type ServerLoad } from '../../../kit/engine.ts';
import { integer, oneOf, optional } from '../../../kit/play/action-schema.ts';
import { type Context, defineScenario, type Scenario } from '../../../kit/play/scenario.ts';
import { grouped } from '../../../kit/ui/format.ts';
import { letterOf } from '../../../kit/worlds/nodes.ts';
import { resultOf } from './results.ts';
import { KEYS, PATHS, type Series, SIZES } from './series.ts';
import type { Measurement } from './trial.ts';

/** `line` is the index of a series. Without `servers`, an action measures every size. */
export type ScalingAction =
  | { readonly do: 'set'; readonly line: number; readonly servers: number }
  | { readonly do: 'measure'; readonly line: number; readonly servers?: number };

interface Cluster {
  readonly type: 'scaling.cluster';
  readonly line: number;
  readonly servers: number;
  /** Absent until the cluster has been measured. */
  readonly result?: Measurement;
}

export interface ScalingState {
  readonly cluster: Cluster;
  /** Commits per second, by line and then by the number of servers. */
  readonly points: Readonly<Record<number, Readonly<Record<number, number>>>>;
}

type ScalingScenario = Scenario<Context<Cluster>, ScalingAction, ScalingState, Cluster>;

const COORDINATORS = 3;

/** A server is named after its coordinator, if it runs one, or else after its storage server. */
export const nodeOf = (index: number): number => index + (index < COORDINATORS ? 1 : FIRST_STORAGE);

/** Work is charged when it starts, so a short measurement can slightly exceed 100%. */
export const percentOf = (busy: number): number => Math.min(100, Math.round(100 * busy));

export function busiestOf({ servers }: Measurement): ServerLoad & { readonly node: number } {
  return servers
    .map((server, index) => ({ ...server, node: nodeOf(index) }))
    .reduce((busiest, server) => (server.busy > busiest.busy ? server : busiest));
}

function busiestText(result: Measurement): string {
  const { node, role, busy } = busiestOf(result);
  const name = { leader: 'the leader', follower: 'a follower', storage: 'a storage server' }[role];
  const mean = result.servers.reduce((sum, server) => sum + server.busy, 0) / result.servers.length;
  return `The busiest machine is ${letterOf(node)}, ${name}, at ${percentOf(busy)}% CPU. The average is ${percentOf(mean)}%.`;
}

const clusterText = ({ servers, result }: Cluster): string =>
  result
    ? `${servers} servers commit ${grouped(result.perSecond)} transactions per second`
    : `A cluster of ${servers} servers is ready for a load test`;

function scenarioOf(id: string, series: readonly Series[], opening: string): ScalingScenario {
  const type = 'scaling.cluster';
  const at = (line: number) => series[line] as Series;
  const isLine = integer(0, series.length - 1);
  const trialsOf = ({ do: verb, line, servers }: ScalingAction) =>
    verb === 'set'
      ? []
      : (servers ? [servers] : SIZES).map((size) => ({ ...at(line).trial, servers: size }));
  const label = ({ line, servers }: ScalingAction) =>
    servers ? `${at(line).name}, ${servers} servers` : at(line).button;
  return defineScenario({
    id,
    version: DATABASE_BEHAVIOR_VERSION,
    script: [{ do: 'set', line: 0, servers: COORDINATORS }],
    create: (context) => context,
    actions: {
      set: { label, fields: { line: isLine, servers: oneOf(SIZES) } },
      measure: { label, fields: { line: isLine, servers: optional(oneOf(SIZES)) } },
    },
    apply({ trace }, action) {
      const { line } = action;
      if (action.do === 'set') trace({ type, line, servers: action.servers });
      for (const trial of trialsOf(action))
        trace({ type, line, servers: trial.servers, result: resultOf(trial) });
    },
    initial: { cluster: { type, line: 0, servers: COORDINATORS }, points: {} },
    project({ points }, { event: cluster }) {
      const { line, servers, result } = cluster;
      if (!result) return { cluster, points };
      return {
        cluster,
        points: { ...points, [line]: { ...points[line], [servers]: result.perSecond } },
      };
    },
    opening,
    narrate({ action, entries: [first], after: { cluster } }) {
      const { result } = cluster;
      if (!result || !first?.event.result) return [{ caption: opening, code: 'setting' }];
      const focus = `node-${busiestOf(result).node}`;
      if (action.servers) {
        const latency = `A commit takes ${result.idleMs.toFixed(1)} ms when the cluster is idle, and ${Math.round(result.medianMs)} ms under load.`;
        return [{ caption: `${clusterText(cluster)}. ${latency}`, focus, code: 'summary' }];
      }
      const { name, change, limit } = at(action.line);
      const factor = (result.perSecond / first.event.result.perSecond).toFixed(1);
      return [
        { caption: change, at: first, focus: 'servers', code: series === PATHS ? name : 'setting' },
        {
          caption: `The cluster grows from ${first.event.servers} to ${cluster.servers} servers.`,
          until: first.index + SIZES.length,
          motionMs: 1_800,
          focus: 'chart',
          code: 'growth',
        },
        {
          caption: `Throughput is ${factor} times that of ${first.event.servers} servers. ${busiestText(result)}`,
          focus,
          code: 'summary',
        },
        limit !== undefined && { ...limit, code: 'summary' },
      ];
    },
    events: { [type]: (event) => `${clusterText(event)}.` },
    buttons: ({ points }) =>
      series.map((_, line) => ({ action: { do: 'measure', line }, isSuggested: !points[line] })),
  });
}

export const scaling: ScalingScenario = {
  ...scenarioOf(
    'scaling-writes',
    PATHS,
    'Three servers are ready for a load test. Add servers, and watch the commits per second and each server’s CPU.',
  ),
  script: [{ do: 'measure', line: 0, servers: COORDINATORS }],
  prompt: ({ cluster }) =>
    `${clusterText(cluster)}, and the leader’s CPU is saturated. Add servers.`,
  buttons({ cluster: { line, servers } }) {
    const next = servers === SIZES.at(-1) ? line + 1 : line;
    if (next < PATHS.length) return [{ action: { do: 'measure', line: next } }];
    return [{ action: { do: 'measure', line: 0 }, label: 'Give the jobs back to the leader' }];
  },
};

export const keyPatterns = scenarioOf(
  'scaling-keys',
  KEYS,
  'This cluster has commit proxies and log servers. Choose the keys that its clients write.',
);

export const sizing: ScalingScenario = {
  ...scenarioOf(
    'size-cluster',
    PATHS,
    'Choose a commit path and a number of servers, and run the load test.',
  ),
  buttons: ({ cluster: { line, servers } }) => [
    { action: { do: 'measure', line, servers }, label: 'Run the load test' },
  ],
};
