// The check for the "break a lease" exercise, which uses the linearizability checker.

import type { Verdict } from '../../../kit/exercise/check.ts';
import { correct, incorrect, undecided } from '../../../kit/exercise/verdicts.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import type { RaftAction } from '../../../systems/raft/actions.ts';
import type { RaftState } from '../../../systems/raft/projection/state.ts';
import type { RaftResult } from '../../../systems/raft/scenario.ts';
import { breakLease, SLOW_PPM } from './lease-scenario.ts';
import { inMs, judge } from './verdict.ts';

export function breaksLease({ entries, state }: RaftResult): Verdict {
  const { verdict, operations } = judge(entries);
  if (verdict.verdict === 'not linearizable')
    return correct(`Not linearizable: ${inMs(verdict.contradiction.reason)}`);
  if (verdict.verdict === 'unknown')
    return undecided('There are too many operations to check. Start over with fewer.');
  return incorrect(`All ${operations.length} operations fit into one order. ${why(state)}`);
}

/** Explains what is still missing for a stale read. */
function why({ nodes, operations, terms }: RaftState): string {
  const leaders = nodes.filter(({ role }) => role === 'leader');
  const done = operations.filter(({ outcome }) => outcome === 'ok');
  const writes = done.filter(({ call }) => call === 'put');
  if (writes.length < 2) return 'No new value has been written, so no read can be stale.';
  const [first, second] = leaders;
  if (first && second)
    return `${letterOf(first.id)} and ${letterOf(second.id)} both consider themselves leader. Now a client must read from the deposed one.`;
  const writtenTicks = writes.at(-1)?.returnedAtTicks ?? 0;
  const read = done.findLast((one) => one.call === 'get' && one.invokedAtTicks >= writtenTicks);
  if (!read) return 'No read has returned since the last write.';
  const asked = read.attempts[0]?.to ?? 0;
  if (asked === terms.findLast(({ leader }) => leader > 0)?.leader)
    return `${letterOf(asked)} is still the leader, so it had the latest value.`;
  return 'The server that received the read knew that it was no longer leader, or that its lease had expired.';
}

/** The leader in the exercise's cluster. */
export const EXERCISE_LEADER = 2;

/** Slows the leader's clock first, while the cluster is still healthy. */
export const SOLUTION: readonly RaftAction[] = [
  ...breakLease.script,
  { do: 'clock', node: EXERCISE_LEADER, ratePpm: SLOW_PPM },
  { do: 'isolate', node: EXERCISE_LEADER, forTicks: 450_000 },
  { do: 'put', client: 100, key: 'x', value: '3', forTicks: 450_000 },
  { do: 'get', client: 101, key: 'x', forTicks: 350_000 },
];
