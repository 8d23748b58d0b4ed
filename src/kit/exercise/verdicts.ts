// Constructors for the verdicts that an exercise's check returns.

import type { Verdict } from './check.ts';

export function correct(message: Verdict['message']): Verdict {
  return { verdict: 'right', message };
}

export function incorrect(message: Verdict['message']): Verdict {
  return { verdict: 'wrong', message };
}

/** The submission is incomplete, and does not count as an attempt. */
export function undecided(message: Verdict['message']): Verdict {
  return { verdict: 'open', message };
}
