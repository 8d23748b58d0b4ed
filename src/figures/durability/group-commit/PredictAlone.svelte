<script lang="ts">
// Prediction: how long does the last client wait without group commit? The answer comes from
// running the scenario.

import Prediction from '../../../exercise/Prediction.svelte';
import { run, scriptOf } from '../../../player/history.ts';
import { showRun } from '../../../sweep/show-run.ts';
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
  question="The same 24 clients, but every write is synced alone. How long does the last of them wait?"
  choices={[
    {
      id: 'two',
      text: 'One sync or two, like the others: its own, and the rest of the one it meets.',
      why: 'It would, if the disk were free. But clients come faster than it can sync, so the queue grows with each of them.',
    },
    {
      id: 'five',
      text: 'About five syncs: there is a queue, but it keeps its length.',
      why: 'A queue keeps its length only if as much is done as comes. Here three clients come in the time of one sync.',
    },
    {
      id: 'more',
      text: 'Far more than five, and the next one would wait longer still.',
      why: 'Three clients come in the time of one sync, so with each sync two more stand in line. The disk never rests, and the line never gets shorter.',
    },
  ]}
  {answer}
  onsee={see}
/>
