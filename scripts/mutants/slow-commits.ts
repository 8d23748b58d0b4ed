// Mutants that the scenarios of engine/sim/database/commit-scenarios.ts must catch.

import type { Mutant } from './mutants.ts';

export const COMMIT_MUTANTS: readonly Mutant[] = [];
