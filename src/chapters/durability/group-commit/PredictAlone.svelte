<script lang="ts">
// Prediction: how long does the last client wait without group commit? The answer comes from
// running the scenario.

import Prediction from '../../../kit/exercise/Prediction.svelte';
import { run, scriptOf } from '../../../kit/play/history.ts';
import { showRun } from '../../../kit/play/show-run.ts';
import { NOT_YET } from './projection.ts';
import { groupCommit, loadUnder, RULES } from './scenario.ts';

const actions = loadUnder({ groupMax: 1 }, {});
const history = { ...scriptOf(groupCommit), actions };

/** Returns the last client's latency as a multiple of the sync time. */
function lastWait(): number {
  const { entries } = run(groupCommit, history);
  const last = entries.findLast(({ event }) => event.type === 'client.answer')?.event;
  return last?.type === 'client.answer' ? last.waitedTicks / RULES.syncTicks : NOT_YET;
}

function answer(): string {
  const syncs = lastWait();
  if (syncs <= 2) return 'two';
  return syncs <= 5 ? 'five' : 'more';
}

const see = () => showRun(groupCommit.id, history);
</script>

<Prediction
  id="group-commit/alone"
  question="The same 24 clients arrive, but each write gets its own sync. How long does the last client wait?"
  choices={[
    {
      id: 'two',
      text: 'One or two syncs: the one in flight, and then its own.',
      why: 'That would require an empty queue. Clients arrive faster than the disk can sync, so the queue keeps growing.',
    },
    {
      id: 'five',
      text: 'About five syncs, because a queue forms but stays the same length.',
      why: 'A queue is stable only if requests complete as fast as they arrive. Here, three clients arrive during each sync.',
    },
    {
      id: 'more',
      text: 'Far more than five syncs, and a later client would wait even longer.',
      why: 'Three clients arrive during each sync and only one is served, so every sync adds two clients to the queue.',
    },
  ]}
  {answer}
  onsee={see}
/>
