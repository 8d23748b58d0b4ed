// Types for exercise checks and their verdicts.
//
// A check receives the submission itself (a figure's run, the results of code, or a choice) and
// evaluates it with the engine. It never compares text, so any valid solution passes.

import type { Caption } from '../text/caption.ts';

/** `open` means undecided, and does not count as an attempt. */
export type VerdictKind = 'right' | 'wrong' | 'open';

export interface Verdict {
  readonly verdict: VerdictKind;
  /** A one-sentence explanation, using the figures from this attempt. */
  readonly message: Caption | string;
}

export type Check<Made> = (made: Made) => Verdict;
