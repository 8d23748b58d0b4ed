import { SOLUTION, twoLeaders } from '../../../../src/chapters/distribution/membership/check.ts';
import { byHand } from '../../../../src/chapters/distribution/membership/scenario.ts';
import type { RaftAction } from '../../../../src/systems/raft/actions.ts';
import { answers, byRun } from './table.ts';

/** `A loses patience`, `A to B arrives`, as the buttons say. */
const moves = (...names: string[]) =>
  names.map((name): RaftAction => {
    const move =
      name.length === 1 ? `${name} loses patience` : `${name.replace('>', ' to ')} arrives`;
    return { do: 'stage', stage: move };
  });
const judging = byRun(byHand, twoLeaders);

export const leadsInOneTerm = answers<readonly RaftAction[]>({
  id: 'membership/two-leaders',
  judge: (actions) => judging([...byHand.script, ...actions]),
  right: {
    'the solution': SOLUTION.slice(byHand.script.length),
    'C and E, the later one first': moves('E', 'C', 'E>D', 'D>E', 'E>A', 'A>E', 'C>B', 'B>C'),
    'B with C, D with A and E': moves('B', 'D', 'B>C', 'C>B', 'D>A', 'A>D', 'D>E', 'E>D'),
  },
  wrong: {
    'nobody asks': [[], 'No server has requested votes yet.'],
    'nothing arrives': [moves('A', 'D'), 'Deliver its messages.'],
    'one leader': [
      moves('A', 'A>B', 'B>A'),
      'A is the leader in term 1. Which other server can still get votes',
    ],
    'the second asks in a later term': [
      moves('A', 'A>B', 'A>C', 'B>A', 'D', 'D>C', 'D>E', 'C>D', 'E>D'),
      'is the leader in term',
    ],
  },
});
