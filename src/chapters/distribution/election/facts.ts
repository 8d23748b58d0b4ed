// The actions of the page's cues, and the numbers that it quotes, computed by running its figures.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import type { ClusterState } from '../../../kit/worlds/projections/cluster.ts';
import { isSplit } from '../../../kit/worlds/projections/cluster-terms.ts';
import type { ClusterAction } from '../../../kit/worlds/raft/actions.ts';
import { ms } from '../../../kit/worlds/time.ts';
import { ABSENCE, election, equalTimeouts, FIRST_LEADER, preVote } from './scenario.ts';

export const [ELECT, CRASH] = election.script;
/** Ends after the majority has elected a leader, and before the old leader steps down. */
export const PARTITION: ClusterAction = { do: 'isolate', node: FIRST_LEADER, forTicks: ms(200) };
export const SPLIT: ClusterAction = { do: 'tell', state: 'split vote' };
export const HEAL: ClusterAction = { do: 'heal', forTicks: ms(100) };
export const WAIT: ClusterAction = { do: 'run', ticks: ms(300) };
export const PAUSE: ClusterAction = { do: 'pause', node: 2, forTicks: ms(400) };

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

export const FACTS = {
  ...splitsOf(),
  without: outcomeOf(sides[0]),
  withIt: outcomeOf(sides[1]),
  rejoinTerm: outcomeOf(resultOfRun(preVote, ABSENCE.slice(0, 2)).state.sides[0]).term,
};
