// Swarm scenarios for commits over slow links.

import type { Scenarios } from './operations-plan.ts';

export const COMMIT_SCENARIOS: Scenarios = [];
