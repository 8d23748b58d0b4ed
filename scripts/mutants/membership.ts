// Mutants that the scenarios of engine/sim/database/membership-scenarios.ts must catch.

import type { Mutant } from './mutants.ts';

export const MEMBERSHIP_MUTANTS: readonly Mutant[] = [];
