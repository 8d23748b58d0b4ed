// Swarm scenarios for changes of membership.

import type { Scenarios } from './operations-plan.ts';

export const MEMBERSHIP_SCENARIOS: Scenarios = [];
