// The faults that leave any cluster less able to survive a failure, whatever its incident was.

import { accountKey } from '../../../kit/engine.ts';
import { listText } from '../../../kit/text/format.ts';
import { machineName } from '../../../kit/text/names.ts';
import type { DatabaseWorld } from '../../../systems/database/world.ts';
import { ACCOUNTS } from './application.ts';
import type { Monitor } from './monitor.ts';

export const namesOf = (nodes: readonly number[]): string => listText(nodes.map(machineName));

export const slowDiskRisk = (node: number): string =>
  `${machineName(node)}’s disk is still slow, so commits will wait for it whenever ${machineName(node)} leads or another coordinator fails.`;

/** Returns a sentence for each fault, which says what it risks. */
export function damageOf(world: DatabaseWorld, monitor: Monitor): string[] {
  const { simulator, nodes } = world;
  const isDown = (node: number): boolean => simulator.node(node).state === 'down';
  const off = (down: readonly number[]): string =>
    `${namesOf(down)} ${down.length === 1 ? 'is' : 'are'} off until you start ${down.length === 1 ? 'it' : 'them'} on the map`;
  const keys = Array.from({ length: ACCOUNTS }, (_, account) => accountKey(account));
  const coordinators = nodes.coordinators.filter(isDown);
  const storage = nodes.storage.filter(
    (node) => isDown(node) && keys.some((key) => world.serversOf(key).includes(node)),
  );
  // The reader's cuts affect both directions. A link that fails in one direction is an incident.
  const cables = simulator.severed
    .filter(([a, b]) => a < b && simulator.severed.some(([from, to]) => from === b && to === a))
    .map((link) => link.map(machineName).join('–'));

  const damage = nodes.coordinators.filter((node) => monitor.hasSlowDisk(node)).map(slowDiskRisk);
  if (coordinators.length === 1)
    damage.push(`${off(coordinators)}, so one more coordinator failure would stop the bank.`);
  if (coordinators.length > 1)
    damage.push(`${off(coordinators)}, so there is no majority and nothing can commit.`);
  if (storage.length > 0) damage.push(`${off(storage)}, so some accounts have fewer replicas.`);
  if (cables.length > 0)
    damage.push(`The cluster tolerates fewer failures until you reconnect ${listText(cables)}.`);
  return damage;
}
