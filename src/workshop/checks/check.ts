// A case of the workshop, and for which steps it holds.

import type { Case } from '../../runner/harness.ts';

export interface Check extends Case {
  /** The step that asks for it. */
  readonly since: number;
  /** The last step that does, where a later one asks for something else. */
  readonly until?: number;
  /** How later steps run it, if that takes less time. */
  readonly runBriefly?: Case['run'];
}
