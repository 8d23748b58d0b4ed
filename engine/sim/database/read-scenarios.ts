// Swarm scenarios for reads over slow links.

import type { Scenarios } from './operations-plan.ts';

export const READ_SCENARIOS: Scenarios = [];
