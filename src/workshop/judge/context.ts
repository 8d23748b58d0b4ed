// What a reader needs to know beside what a call has returned or thrown: when that was, and why
// something else was expected.

import { FerrisError } from '../../../engine/index.ts';
import { thrownText } from '../../runner/harness.ts';
import type { Ending } from './lives.ts';

/** What went before the opening that is under way; nothing if it is the first. */
export function afterEnding(ended: Ending | undefined): string {
  if (!ended) return '';
  return ended.do === 'cut' ? 'After the power cut, ' : 'After the program was started again, ';
}

export function throwsText(call: string, thrown: unknown, ended: Ending | undefined): string {
  const text = thrownText(thrown);
  const isNameLost =
    ended?.do === 'cut' && thrown instanceof FerrisError && thrown.code === 'FERRIS_NOT_FOUND';
  const hint = isNameLost
    ? ' The name of a new file survives a power cut once syncDirectory was called.'
    : '';
  return `${call} throws: ${text}${/[.!?…]$/.test(text) ? '' : '.'}${hint}`;
}
