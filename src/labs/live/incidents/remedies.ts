// The remedies that several incidents offer. Each one changes the running cluster or application,
// and none of them knows whether it will help. Each incident adds its own explanation.

import { TRANSFER_LEADERSHIP } from '../../../kit/engine.ts';
import { ms } from '../../../kit/text/time.ts';
import type { Policy } from './application.ts';
import type { Remedy } from './cluster.ts';
import { namesOf } from './damage.ts';
import type { IncidentDriver, Report } from './incident-driver.ts';
import { leaderOf } from './monitor.ts';

const REBOOT_TICKS = ms(200);

export const TRANSFER: Remedy = {
  id: 'new leader',
  label: 'Transfer leadership to a follower',
  isRepeatable: true,
  apply({ world }) {
    const node = leaderOf(world);
    if (node !== undefined) world.act({ do: 'command', node, command: TRANSFER_LEADERSHIP });
  },
};

export const MORE_CONNECTIONS: Remedy = {
  id: 'bigger pool',
  label: 'Double the connection pool',
  apply: (driver) => setPolicy(driver, { connections: 2 * driver.application.policy.connections }),
  reading: ({ connectionsInUse, connections }) =>
    `${connectionsInUse} of ${connections} connections were in use.`,
};

/** Returns a reading of the busiest of these servers. */
export const cpuOf =
  (nodes: readonly number[]) =>
  ({ servers }: Report): string => {
    const among = servers.filter(({ node }) => nodes.includes(node));
    const [busiest] = among.sort((a, b) => b.cpu - a.cpu);
    return busiest
      ? `${namesOf([busiest.node])} was at ${Math.round(100 * busiest.cpu)}% CPU.`
      : '';
  };

export function setPolicy({ application }: IncidentDriver, change: Partial<Policy>): void {
  application.policy = { ...application.policy, ...change };
}

/** Halves the CPU time of each step on these servers. */
export function doubleCpu({ world }: IncidentDriver, nodes: readonly number[]): void {
  for (const node of nodes)
    world.act({
      do: 'slow',
      node,
      stepTicks: Math.round(world.simulator.node(node).stepTicks / 2),
    });
}

export function setSyncTime(
  { world }: IncidentDriver,
  nodes: readonly number[],
  syncTicks: number,
) {
  for (const node of nodes) world.act({ do: 'disk', node, fault: 'slow', syncTicks });
}

export function reboot(driver: IncidentDriver, nodes: readonly number[]): void {
  for (const node of nodes) {
    driver.world.act({ do: 'crash', node });
    driver.after(REBOOT_TICKS, () => driver.world.act({ do: 'restart', node }));
  }
}
