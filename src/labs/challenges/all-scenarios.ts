// The scenarios of all challenges, for the instrumented engine (scripts/build-code.mjs).

import { CHALLENGES } from './challenges.ts';
import { challengeScenario } from './scenario.ts';

export const scenarios = CHALLENGES.map(challengeScenario);
