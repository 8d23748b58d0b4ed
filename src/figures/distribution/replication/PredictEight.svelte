<script lang="ts">
// Prediction: is the entry committed in stage (c) of Figure 8, where three of five servers have it?
// The leader's commit index supplies the answer.

import { madeBy } from '../../../exercise/history.ts';
import Prediction from '../../../exercise/Prediction.svelte';
import { scriptOf } from '../../../player/history.ts';
import { showRun } from '../../../sweep/show-run.ts';
import { figureEight } from './scenario.ts';

const STAGE_C = 3;

function answer(): string {
  const { nodes } = madeBy(figureEight, figureEight.script.slice(0, STAGE_C)).state;
  return (nodes[0]?.log.commitIndex ?? 0) >= 2 ? 'committed' : 'waits';
}

const see = () =>
  showRun(figureEight.id, {
    ...scriptOf(figureEight),
    actions: figureEight.script.slice(0, STAGE_C),
  });
</script>

<Prediction
  id="replication/on-a-majority"
  question="A leads term 3. The entry at index 2, of term 1, is now durable on A, B and C: three of five. Is it committed?"
  choices={[
    {
      id: 'committed',
      text: 'Yes: it is on a majority.',
      why: 'E has an entry of term 2 at the same index. With votes of B, C and D it can still lead, and overwrite it.',
    },
    {
      id: 'waits',
      text: 'No: the leader waits until an entry of its own term is on a majority.',
      why: 'When an entry of term 3 is on a majority, E can’t win any more, because its last entry is of term 2. Until then, a majority isn’t enough.',
    },
  ]}
  {answer}
  onsee={see}
/>
