// Collects the status of a cluster: the leader's view of ranges, members and health, and the metrics
// of every node that responds.

import type { NodeId } from '../../env/program.ts';
import type { DatabaseView } from '../coordinator/view.ts';
import { type DatabaseMetrics, metricsByPart, type NodeMetrics } from '../metrics.ts';
import type { Done } from './context.ts';
import type { DatabaseClient } from './database-client.ts';
import { type Steps, waitFor } from './steps.ts';

export interface DatabaseStatus extends DatabaseView {
  readonly metrics: DatabaseMetrics;
}

/** The metrics are undefined if the node did not respond. */
type Measurement = readonly [NodeId, NodeMetrics | undefined];

/** A probe is repeated for this many timeouts, 1 s by default, which allows for a new connection. */
const PROBE_TIMEOUTS = 4;

/** Returns undefined if no leader responds. @param self the node ID of the client */
export function* statusOf(client: DatabaseClient, self: NodeId): Steps<DatabaseStatus | undefined> {
  const text = yield* waitFor<string | undefined>((resume) => client.inspect(resume));
  if (text === undefined) return undefined;
  const view = JSON.parse(text) as DatabaseView;
  const storage = view.servers.map(({ node }) => node);
  const nodes = [...new Set([...client.coordinators, ...storage])];
  const measured = yield* waitFor<Measurement[]>((resume) => measureAll(client, nodes, resume));
  const metrics = metricsByPart([...measured, [self, { client: client.metrics }]]);
  return { ...view, metrics };
}

/** Reports whether `node` responds as a coordinator. It needs no leader. */
export function probe(client: DatabaseClient, node: NodeId, done: Done<boolean>): void {
  const { calls, nowTicks, timeoutTicks } = client;
  const request = calls.start(nowTicks, PROBE_TIMEOUTS * timeoutTicks, {
    isUrgent: true,
    message: (request) => ({ type: 'measure', request }),
    to: () => node,
    responded(response) {
      done(response.type === 'view' && 'coordinator' in JSON.parse(response.text));
      return true;
    },
    unreachable() {
      calls.cancel(request);
      done(false);
    },
    giveUp: () => done(false),
  });
}

function measureAll(
  client: DatabaseClient,
  nodes: readonly NodeId[],
  done: (measured: Measurement[]) => void,
): void {
  const measured: Measurement[] = [];
  for (const node of nodes)
    client.measure(node, (text) => {
      measured.push([node, text === undefined ? undefined : (JSON.parse(text) as NodeMetrics)]);
      if (measured.length === nodes.length) done(measured);
    });
}
