// A workshop test case, with the range of steps that it applies to.

import type { Case } from '../../tools/runner/harness.ts';

export interface Check extends Case {
  /** The first step that requires it. */
  readonly since: number;
  /** The last step that requires it, if a later step changes the requirement. */
  readonly until?: number;
  /** A faster variant for later steps. */
  readonly runBriefly?: Case['run'];
}
