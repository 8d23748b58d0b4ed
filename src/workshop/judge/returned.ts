// Failure messages for a call that returned the wrong result.

import { shown } from '../../runner/shown.ts';
import { type Call, callText } from './lives.ts';
import type { Entry, Returned } from './reader-store.ts';
import type { Decision, Expected } from './sessions.ts';

const ENTRIES_SHOWN_MAX = 4;

/** Returns a failure message, or undefined if the result is as expected. */
export function wrongReturn(
  call: Call,
  returned: Returned,
  expected: Expected,
): string | undefined {
  const text = callText(call);
  if (Array.isArray(expected)) return wrongEntries(text, returned as readonly Entry[], expected);
  if (call.do === 'commit') return wrongCommit(text, returned, expected as Decision);
  if (returned === expected) return undefined;
  return `${text} returns ${shown(returned)}, but should return ${shown(expected)}.`;
}

function wrongCommit(
  text: string,
  returned: Returned,
  { commits, because }: Decision,
): string | undefined {
  if (commits === undefined || returned === commits) return undefined;
  return commits
    ? `${text} returns false, although ${because}. It should return true.`
    : `${text} returns true, although ${because}. It should write nothing and return false.`;
}

function wrongEntries(
  text: string,
  returned: readonly Entry[],
  expected: readonly Entry[],
): string | undefined {
  const at = expected.findIndex(
    ([key, value], index) => returned[index]?.[0] !== key || returned[index]?.[1] !== value,
  );
  if (at < 0 && returned.length === expected.length) return undefined;
  const key = expected[at]?.[0];
  if (at >= ENTRIES_SHOWN_MAX && !returned.some(([one]) => one === key))
    return `${text} returns ${returned.length} entries, but omits ${shown(key)}.`;
  return `${text} returns ${listText(returned)}, but should return ${listText(expected)}.`;
}

/** `ada "5", bo "2", and 7 more`. */
function listText(entries: readonly Entry[]): string {
  if (entries.length === 0) return 'nothing';
  const first = entries.slice(0, ENTRIES_SHOWN_MAX).map(([key, value]) => `${key} ${shown(value)}`);
  const more = entries.length - first.length;
  return first.join(', ') + (more > 0 ? `, and ${more} more` : '');
}
