// The incidents of the live cluster, in the order in which they are offered.

import type { LiveSetup } from '../run/setup.ts';
import { setupOf } from './cluster.ts';
import { HOT_RANGE } from './hot-range.ts';
import type { IncidentDefinition } from './incident.ts';
import { ONE_WAY } from './one-way.ts';
import { RETRY_STORM } from './retry-storm.ts';
import { SLOW_DISK } from './slow-disk.ts';
import { WRITE_LIMIT } from './write-limit.ts';

export interface Incident extends IncidentDefinition {
  /** The ID of the setup. */
  readonly id: string;
  readonly setup: LiveSetup;
}

const DEFINITIONS = [HOT_RANGE, SLOW_DISK, ONE_WAY, RETRY_STORM, WRITE_LIMIT];

export const INCIDENTS: readonly Incident[] = DEFINITIONS.map((definition) => {
  const id = `live-${definition.name}`;
  return { ...definition, id, setup: setupOf(id, definition) };
});
