<script lang="ts">
// Prediction: which policy writes more for sequential keys? The answer is measured by running both.
import Prediction from '../../../exercise/Prediction.svelte';
import { run, scriptOf } from '../../../player/history.ts';
import { showRun } from '../../../sweep/show-run.ts';
import { BURST_BATCHES, compaction, treesAfter } from './scenario.ts';
import { measureTrees } from './sweeps.ts';

const history = {
  ...scriptOf(compaction),
  actions: treesAfter({ workload: 'sequential' }, 3 * BURST_BATCHES),
};

function answer(): string {
  const values = measureTrees(run(compaction, history).entries);
  const { 'leveled.write': leveled = 0, 'tiered.write': tiered = 0 } = values;
  if (leveled > tiered * 1.2) return 'leveled';
  return tiered > leveled * 1.2 ? 'tiered' : 'same';
}
</script>

<Prediction
  id="compaction/in-order"
  question="Now every key is new, and they come in order, like timestamps. Which store writes more bytes?"
  choices={[
    {
      id: 'leveled',
      text: 'Leveled: it always rewrites the most.',
      why: 'It rewrites what overlaps, and here nothing does. Tables move from level to level without being written again.',
    },
    {
      id: 'tiered',
      text: 'Tiered: it merges by size, whatever the keys.',
      why: 'It looks at the number and size of runs and not at their keys, so it merges what was in order already. Leveled moves the tables down and rewrites next to nothing.',
    },
    {
      id: 'same',
      text: 'About the same: there is nothing to drop.',
      why: 'There is nothing to drop, but tiered merges all the same, because it doesn’t look at keys. Leveled sees that nothing overlaps, and moves tables.',
    },
  ]}
  {answer}
  onsee={() => showRun(compaction.id, history)}
/>
