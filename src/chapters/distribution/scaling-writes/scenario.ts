// Scenarios: load tests of clusters of several sizes. Each test starts a new cluster, and its result
// is one event.

import { DATABASE_BEHAVIOR_VERSION, FIRST_STORAGE, type ServerLoad } from '../../../kit/engine.ts';
import { integer, oneOf, optional } from '../../../kit/play/action-schema.ts';
import { type Context, defineScenario, type Scenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { grouped } from '../../../kit/text/format.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import { resultOf } from './results.ts';
import { PATHS, type Series, SIZES } from './series.ts';
import type { Measurement } from './trial.ts';

/** `line` is the index of a path. Without `servers`, an action measures every size. */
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
  /** The first load test, for comparison, and then the latest ones of distinct clusters. */
  readonly tests: readonly Cluster[];
}

type ScalingScenario = Scenario<Context<Cluster>, ScalingAction, ScalingState, Cluster>;

export const COORDINATORS = 3;
const OPENING = 'Choose a commit path and a number of servers, and run the load test.';
const TESTS_MAX = 5;
const MOTION_MS = 1_600;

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
  const mean = result.servers.reduce((sum, server) => sum + server.busy, 0) / result.servers.length;
  const subject =
    role === 'leader' ? 'Every commit needs the leader' : `The busiest is ${letterOf(node)}`;
  return `${subject}, which is at ${percentOf(busy)}% CPU. The average is ${percentOf(mean)}%.`;
}

const clusterText = ({ servers, result }: Cluster): string =>
  result
    ? `${servers} servers commit ${grouped(result.perSecond)} transactions per second`
    : `A cluster of ${servers} servers is ready for a load test`;

const pathOf = (line: number) => PATHS[line] as Series;
const isSame = (one: Cluster, other: Cluster) =>
  one.line === other.line && one.servers === other.servers;

function narrate(passage: Passage<ScalingAction, ScalingState, Cluster>): StepDrafts {
  const { action, before, after, entries } = passage;
  const { result, line, servers } = after.cluster;
  const size = clusterText(after.cluster);
  if (!result) return [{ caption: OPENING, code: 'setting' }];
  const summary = { name: 'Result', focus: `node-${busiestOf(result).node}`, code: 'summary' };
  const latency = `A commit takes ${result.idleMs.toFixed(1)} ms when the cluster is idle, and ${Math.round(result.medianMs)} ms under load.`;
  if (action.servers && line === before.cluster.line)
    return [{ ...summary, caption: `${size}. ${latency}` }];
  const steps = entries
    .filter((entry) => !isSame(entry.event, passage.stateBefore(entry).cluster))
    .map((entry, nth) => ({
      ...changeText(passage.stateBefore(entry).cluster, entry.event),
      focus: `test-${entry.event.line}-${entry.event.servers}`,
      from: entry,
      at: entry,
      isContinuous: true,
      motionMs: MOTION_MS,
      code: nth === 0 ? pathOf(line).name : 'growth',
    }));
  const factor = result.perSecond / (entries[0]?.event.result ?? result).perSecond;
  const gain = `${servers} servers commit ${factor.toFixed(1)} times as much as ${COORDINATORS}`;
  const caption = `${action.servers ? size : gain}. ${busiestText(result)}`;
  return [...steps, { ...summary, caption }];
}

function changeText(from: Cluster, to: Cluster) {
  const { phrase, change } = pathOf(to.line);
  if (from.line !== to.line) return { name: 'Path', phrase, caption: change };
  const name = `${to.servers} servers`;
  const isFull = to.result?.servers.some(({ role, busy }) => role === 'leader' && busy > 0.9);
  const limit = isFull ? ', but the leader is saturated' : '';
  return {
    name,
    phrase: name + (limit || ' share the work'),
    caption: `${clusterText(to)}${limit}.`,
  };
}

function scenarioOf(id: string): ScalingScenario {
  const type = 'scaling.cluster';
  const isLine = integer(0, PATHS.length - 1);
  const label = ({ line, servers }: ScalingAction) =>
    servers ? `${pathOf(line).name}, ${servers} servers` : 'Add servers';
  return defineScenario({
    id,
    version: DATABASE_BEHAVIOR_VERSION,
    script: [{ do: 'set', line: 0, servers: COORDINATORS }],
    create: (context) => context,
    actions: {
      set: { label, fields: { line: isLine, servers: oneOf(SIZES) } },
      measure: { label, fields: { line: isLine, servers: optional(oneOf(SIZES)) } },
    },
    apply({ trace }, { do: verb, line, servers: size }) {
      for (const servers of size ? [size] : SIZES) {
        const result = verb === 'measure' && resultOf({ ...pathOf(line).trial, servers });
        trace({ type, line, servers, ...(result && { result }) });
      }
    },
    initial: { cluster: { type, line: 0, servers: COORDINATORS }, tests: [] },
    project({ tests }, { event: cluster }) {
      if (!cluster.result) return { cluster, tests };
      const others = tests.filter((one) => !isSame(one, cluster));
      return { cluster, tests: [...others.toSpliced(1, others.length + 1 - TESTS_MAX), cluster] };
    },
    opening: OPENING,
    narrate,
    events: { [type]: (event) => `${clusterText(event)}.` },
  });
}

export const scaling: ScalingScenario = {
  ...scenarioOf('scaling-writes'),
  script: [{ do: 'measure', line: 0, servers: COORDINATORS }],
  prompt: ({ cluster }) =>
    `${clusterText(cluster)}, and the leader’s CPU is saturated. Add servers.`,
  buttons({ cluster: { line, servers } }) {
    if (servers === COORDINATORS) return [{ action: { do: 'measure', line } }];
    const next = (line + 1) % PATHS.length;
    return [{ action: { do: 'measure', line: next, servers }, label: pathOf(next).button }];
  },
};

export const sizing: ScalingScenario = {
  ...scenarioOf('size-cluster'),
  buttons: ({ cluster: { line, servers } }) => [
    { action: { do: 'measure', line, servers }, label: 'Run the load test' },
  ],
};
