<script lang="ts">
// Prediction: which policy writes more for sequential keys? The answer is measured by running both.
import Prediction from '../../../kit/exercise/Prediction.svelte';
import { run, scriptOf } from '../../../kit/play/history.ts';
import { showRun } from '../../../kit/play/show-run.ts';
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
  question="Now every key is new, and the keys arrive in order, like timestamps. Which store writes more bytes?"
  choices={[
    {
      id: 'leveled',
      text: 'Leveled: it always rewrites more.',
      why: 'Leveled compaction rewrites only overlapping tables, and these tables don’t overlap. They move from level to level without being rewritten.',
    },
    {
      id: 'tiered',
      text: 'Tiered: it merges by size, regardless of the keys.',
      why: 'Tiered compaction considers only the number and size of the runs, so it rewrites data that is already in order. Leveled compaction moves the tables down and rewrites almost nothing.',
    },
    {
      id: 'same',
      text: 'About the same: there is nothing to drop.',
      why: 'There is nothing to drop, but tiered compaction merges anyway, because it ignores key ranges. Leveled compaction detects that the tables don’t overlap, and moves them.',
    },
  ]}
  {answer}
  onsee={() => showRun(compaction.id, history)}
/>
