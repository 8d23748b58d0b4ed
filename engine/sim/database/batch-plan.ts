// Swarm plans for commit proxies and log servers. `onLogServers` moves any plan to that path, and
// `drawBatches` adds what only that path has:
//
// 1. Bursts of transactions, because a batch holds several commits only if they arrive together.
// 2. Changes of the path while commits are in flight.
// 3. Power failures of all storage servers at once, which only synced batches survive.
// 4. Storage servers that cannot reach each other, or one coordinator.
// 5. Messages that arrive after the tail has been trimmed.

import { Random } from '../../base/random.ts';
import type { AdminCall } from '../../distributed/client/admin.ts';
import { COMMIT_PATHS } from '../../distributed/records.ts';
import { type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import type { WorldAction } from '../actions.ts';
import { MILLION, type NetworkOptions } from '../link.ts';
import type { TimedAction } from '../nemesis.ts';
import { type DatabasePlan, drawCall, drawDatabase } from './database-plan.ts';
import { databaseNodes } from './database-world.ts';

/** The cluster bootstraps and its clients find their proxies before the faults start. */
const CALM_TICKS = 800 * TICKS_PER_MS;
const BURST_TICKS = 10 * TICKS_PER_MS;
const FAULT_TICKS_MAX = 600 * TICKS_PER_MS;
const STRAGGLERS: NetworkOptions = {
  latency: [
    [30, 400, 1_200],
    [1, FAULT_TICKS_MAX / 2, FAULT_TICKS_MAX],
  ],
  reorderPpm: MILLION,
};

export function onLogServers(plan: DatabasePlan): DatabasePlan {
  const { setup } = plan;
  const coordinator = { ...setup.coordinator, commitPath: 'log-servers' } as const;
  return { ...plan, setup: { ...setup, coordinator } };
}

export function drawBatches(seed: number): DatabasePlan {
  const base = onLogServers(drawDatabase(seed));
  const random = new Random(seed).fork('batches');
  const { coordinators, storage, clients } = databaseNodes(base.setup);
  const healTicks = base.healTicks + CALM_TICKS;
  const actions: TimedAction[] = base.actions.map(({ atTicks, action }) => ({
    atTicks: atTicks + (atTicks === 0 && action.do === 'command' ? 0 : CALM_TICKS),
    action,
  }));
  const add = (atTicks: number, action: WorldAction): void =>
    void actions.push({ atTicks: Math.min(atTicks, healTicks - 1), action });

  function addFault(atTicks: number): void {
    const endTicks = atTicks + random.below(FAULT_TICKS_MAX);
    const node = random.pick(storage);
    const kind = random.pick(['path', 'power', 'stuck', 'sever', 'pause', 'delay']);
    if (kind === 'path') {
      const change = (command: AdminCall): WorldAction => ({
        do: 'command',
        node: clients[0] as NodeId,
        command,
      });
      add(atTicks, change({ admin: 'path', path: random.pick(COMMIT_PATHS) }));
      add(endTicks, change({ admin: 'path', path: 'log-servers' }));
    } else if (kind === 'sever') {
      const to = random.pick([...coordinators, ...storage]);
      add(atTicks, { do: 'sever', from: node, to });
      add(endTicks, { do: 'mend', from: node, to });
    } else if (kind === 'pause') {
      add(atTicks, { do: 'pause', node });
      add(endTicks, { do: 'resume', node });
    } else if (kind === 'delay') add(atTicks, { do: 'network', options: STRAGGLERS });
    else
      for (const node of storage) {
        const crashTicks = kind === 'stuck' ? endTicks : atTicks;
        if (kind === 'stuck') add(atTicks - 3 * BURST_TICKS, { do: 'disk', node, fault: 'stuck' });
        add(crashTicks, { do: 'crash', node, survive: 'nothing' });
        add(crashTicks, { do: 'restart', node });
        if (kind === 'stuck') add(crashTicks, { do: 'disk', node, fault: 'well' });
      }
  }

  for (
    let atTicks = CALM_TICKS / 2;
    atTicks < healTicks;
    atTicks += random.between(5, 40) * BURST_TICKS
  ) {
    const node = random.pick(clients);
    for (let count = random.between(3, 12); count > 0; count--)
      add(atTicks + random.below(BURST_TICKS), { do: 'command', node, command: drawCall(random) });
    if (atTicks > CALM_TICKS && random.chance(1, 4))
      addFault(atTicks + random.below(3 * BURST_TICKS));
  }
  actions.sort((a, b) => a.atTicks - b.atTicks);
  return { ...base, actions, healTicks, endTicks: base.endTicks + CALM_TICKS };
}
