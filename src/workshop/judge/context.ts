// Context for failure messages: when the failing call happened, and why a different result was
// expected.

import { FerrisError } from '../../kit/engine.ts';
import { thrownText } from '../../tools/runner/harness.ts';
import type { Call, Ending } from './lives.ts';

/** Describes the exit or power cut before the current open. Returns '' for the first open. */
export function afterEnding(ended: Ending | undefined): string {
  if (!ended) return '';
  return ended.do === 'cut' ? 'After the power cut, ' : 'After a restart, ';
}

/** States the rule for a scan with reversed bounds. Returns '' for any other call. */
export function reversedRangeHint(call: Call | undefined): string {
  if (call?.do !== 'scan' || call.to === undefined || (call.from ?? '') <= call.to) return '';
  return ' When from is greater than to, the range is empty. Check for this first and return [], because otherwise the scan’s end position can come before its start.';
}

export function throwsText(call: string, thrown: unknown, ended: Ending | undefined): string {
  const text = thrownText(thrown);
  const isNameLost =
    ended?.do === 'cut' && thrown instanceof FerrisError && thrown.code === 'FERRIS_NOT_FOUND';
  const hint = isNameLost
    ? ' The name of a new file is not durable until you call syncDirectory.'
    : '';
  return `${call} throws: ${text}${/[.!?…]$/.test(text) ? '' : '.'}${hint}`;
}
