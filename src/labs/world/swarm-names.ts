// The names of the swarm scenarios. They are separate from swarm.ts, which imports the whole store,
// so that a page can list them without loading it.

import { SWARM_SCENARIOS } from '../../kit/engine.ts';

const PREFIX = 'swarm-';

export const SWARM_NAMES: readonly string[] = [...SWARM_SCENARIOS.keys()];

/** Returns the figure ID of a swarm scenario. */
export function swarmId(name: string): string {
  return PREFIX + name;
}

export function isSwarm(id: string): boolean {
  return id.startsWith(PREFIX);
}

/** Returns the swarm scenario name in a figure ID, or undefined for other figures. */
export function swarmName(id: string): string | undefined {
  return isSwarm(id) ? id.slice(PREFIX.length) : undefined;
}
