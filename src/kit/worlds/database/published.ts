// The settings with which the site's database figures were published. A share link replays only on
// the servers that produced it, so these figures turn off what later became the engine's default.
//
// This is the only place that does so. Do not add a setting: a fix that changes these runs raises
// the behavior version instead (tests/compatibility/README.md), which rejects the old links.

import { type Deployment, databaseWorld, type World } from '../../engine.ts';

type Options = ConstructorParameters<typeof Deployment>[0];

const SERVER = { sortsReplicas: false, hasBasicMaintenance: true };
const UNGROUPED = { groupsAppends: false };
const COORDINATOR = { ...UNGROUPED, detectsLogLoss: false, fullPauseTicks: undefined };

/** Replaces `databaseWorld` in published figures, and for old console and swarm links. */
export function publishedWorld(options: Options): World {
  return databaseWorld(published(options, COORDINATOR));
}

/** Returns the options of a `Deployment` in the figures of past bugs. */
export function publishedIncident(options: Options): Options {
  return published(options, {});
}

/** Returns the options of the SQL lab's `Deployment`. */
export function publishedSqlLab(options: Options): Options {
  return published(options, UNGROUPED);
}

function published(options: Options, coordinator: Options['coordinator']): Options {
  return {
    resetsConnections: false,
    ...options,
    coordinator: { ...coordinator, ...options.coordinator },
    server: { ...SERVER, ...options.server },
  };
}
