// The prediction of the group commit chapter. Its answer comes from running the engine.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { linkToRun } from '../../../kit/play/show-run.ts';
import { SYNC_TICKS } from '../../../systems/store/timed-store.ts';
import { longestWait } from './projection.ts';
import { groupCommit, LOADS, loadUnder } from './scenario.ts';
import { GROUPED } from './world.ts';

const { history, state } = resultOfRun(groupCommit, loadUnder({}, LOADS[2]));
/** The longest latency, as a multiple of the sync time. */
const syncs = longestWait(state.lanes[GROUPED]) / SYNC_TICKS;

export const moreClients: PredictionDeclaration = {
  id: 'group-commit/alone',
  question: `Now ${state.lanes[GROUPED].clients.length} clients arrive, six times as often, on the same disk. What happens to the longest wait with group commit?`,
  choices: [
    {
      id: 'doubles',
      text: 'It roughly doubles.',
      why: 'A sync takes the same time however many writes it serves, so a longer queue adds no waiting.',
    },
    {
      id: 'multiplies',
      text: 'It becomes five or six times as long.',
      why: 'The groups grow instead, because each sync serves all the writes that are waiting.',
    },
    {
      id: 'unchanged',
      text: 'It does not grow.',
      why: 'Each sync serves more writes, but a write still waits only for the sync in flight and then for its own.',
    },
  ],
  answer: syncs <= 2 ? 'unchanged' : syncs <= 5 ? 'doubles' : 'multiplies',
  see: linkToRun(groupCommit.id, history),
};
