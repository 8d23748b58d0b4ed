// Numbers quoted on the page, computed by running its figures.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import type { ClusterState } from '../../../kit/worlds/projections/cluster.ts';
import { isSplit } from '../../../kit/worlds/projections/cluster-terms.ts';
import { equalTimeouts, preVote } from './scenario.ts';

/** Counts the split votes and leaders in the script with equal timeouts. */
function splitsOf(): { splits: number; leaders: number } {
  const { terms } = resultOfRun(equalTimeouts, equalTimeouts.script).state;
  return {
    splits: terms.filter((term, index) => isSplit(term, index === terms.length - 1)).length,
    leaders: terms.filter(({ leader }) => leader > 0).length,
  };
}

/** The final term and the number of elected leaders, without and with pre-vote. */
function outcomeOf({ nodes, terms }: ClusterState) {
  return {
    term: Math.max(...nodes.map(({ term }) => term)),
    leaders: terms.filter(({ leader }) => leader > 0).length,
  };
}

const { sides } = resultOfRun(preVote, preVote.script).state;

export const FACTS = { ...splitsOf(), without: outcomeOf(sides[0]), withIt: outcomeOf(sides[1]) };
