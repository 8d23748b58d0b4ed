// Failure messages for a call that returned the wrong result.

import { shown } from '../../tools/runner/shown.ts';
import { type Call, callText } from './lives.ts';
import type { Entry, Returned } from './reader-store.ts';
import type { Decision, Expected } from './sessions.ts';

/** Returns a failure message, or undefined if the result is as expected. */
export function wrongReturn(
  call: Call,
  returned: Returned,
  expected: Expected,
): string | undefined {
  if (call.do === 'commit') return wrongCommit(callText(call), returned, expected as Decision);
  if (call.do === 'scan') {
    const difference = wrongEntries(returned as Entry[], expected as Entry[], call);
    return difference && `${callText(call)} ${difference}.`;
  }
  if (returned === expected) return undefined;
  return `${callText(call)} returns ${shown(returned)}, but should return ${shown(expected)}.`;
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

/** Describes the first difference between the returned and the expected entries. */
function wrongEntries(
  returned: readonly Entry[],
  expected: readonly Entry[],
  { from = '', to }: Extract<Call, { do: 'scan' }>,
): string | undefined {
  const isSame = ([key, value]: Entry, at: number) =>
    returned[at]?.[0] === key && returned[at][1] === value;
  if (returned.length === expected.length && expected.every(isSame)) return undefined;
  const values = new Map(expected);
  let previous: string | undefined;
  for (const [key, value] of returned) {
    const name = `the key ${shown(key)}`;
    if (key < from || (to !== undefined && key >= to))
      return `returns ${name}, which is outside the range${key === to ? ', because the upper bound is exclusive' : ''}`;
    if (!values.has(key))
      return `returns ${name} with the value ${shown(value)}, but that key should not exist`;
    if (key === previous) return `returns ${name} twice`;
    if (previous !== undefined && key < previous)
      return `returns the key ${shown(previous)} before ${shown(key)}, but ${shown(key)} sorts first`;
    if (value !== values.get(key))
      return `returns ${shown(value)} for ${name}, but should return ${shown(values.get(key))}`;
    previous = key;
  }
  const [key, value] = expected.find((entry, at) => !isSame(entry, at)) as Entry;
  return `omits the key ${shown(key)}, whose value is ${shown(value)}`;
}
