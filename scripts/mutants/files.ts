// Mutants that the scenarios of engine/sim/database/file-scenarios.ts must catch.

import type { Mutant } from './mutants.ts';

export const FILE_MUTANTS: readonly Mutant[] = [];
