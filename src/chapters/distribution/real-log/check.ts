// The check for the exercise that elects two leaders in one term with a disk that ignores syncs. It
// uses the engine's invariant.

import { withLetters } from '../../../kit/events/violation-text.ts';
import type { Verdict } from '../../../kit/exercise/check.ts';
import { correct, undecided } from '../../../kit/exercise/verdicts.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import type { RaftAction } from '../../../systems/raft/actions.ts';
import type { RaftResult } from '../../../systems/raft/scenario.ts';
import { A, B, C, twoLeaders } from './scenario.ts';

export function twoInOneTerm({ entries, state }: RaftResult): Verdict {
  const { violation, terms } = state;
  const liars = new Set(
    entries.filter(({ event }) => event.type === 'node.disk' && event.lies).map(({ node }) => node),
  );
  if (violation?.invariant === 'election safety' && liars.size > 1)
    return undecided(`You used ${liars.size} lying disks, but one is enough.`);
  if (violation?.invariant === 'election safety') {
    const first = entries[violation.entries[0] ?? -1];
    const last = entries[violation.entries.at(-1) ?? -1];
    const term = last?.event.type === 'raft.role' ? last.event.term : 0;
    return correct(
      `${letterOf(first?.node ?? 0)} and ${letterOf(last?.node ?? 0)} were both elected in term ${term}, because B was part of both majorities.`,
    );
  }
  if (violation)
    return undecided(
      `That violates a different invariant, ${violation.invariant}: ${withLetters(violation.message)}. You need two leaders in one term.`,
    );
  const leaders = terms
    .filter(({ leader }) => leader > 0)
    .map(({ term, leader }) => `${letterOf(leader)} in term ${term}`);
  return undecided(
    leaders.length === 0
      ? 'No leader has been elected yet.'
      : `Leaders so far: ${leaders.join(', ')}.`,
  );
}

export const SOLUTION: readonly RaftAction[] = [
  ...twoLeaders.script,
  { do: 'isolate', node: C, forTicks: 600_000 },
  { do: 'crash', node: B, survive: 'nothing', forTicks: 60_000 },
  { do: 'isolate', node: A, forTicks: 10_000 },
  { do: 'restart', node: B, forTicks: 800_000 },
];
