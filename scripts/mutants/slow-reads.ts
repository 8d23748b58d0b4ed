// Mutants that the scenarios of engine/sim/database/read-scenarios.ts must catch.

import type { Mutant } from './mutants.ts';

export const READ_MUTANTS: readonly Mutant[] = [];
