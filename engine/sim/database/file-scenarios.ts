// Swarm scenarios for deleted and damaged files.

import type { Scenarios } from './operations-plan.ts';

export const FILE_SCENARIOS: Scenarios = [];
