<script lang="ts">
// Prediction: is the entry committed in stage (c) of Figure 8, where three of five servers have it?
// The leader's commit index supplies the answer.

import { madeBy } from '../../../kit/exercise/history.ts';
import Prediction from '../../../kit/exercise/Prediction.svelte';
import { scriptOf } from '../../../kit/play/history.ts';
import { showRun } from '../../../kit/play/show-run.ts';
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
  question="A is the leader in term 3. The entry at index 2, from term 1, is now durable on three of the five servers: A, B and C. Is it committed?"
  choices={[
    {
      id: 'committed',
      text: 'Yes: it is on a majority.',
      why: 'E has an entry from term 2 at the same index. It can still be elected with votes from B, C and D, and then overwrite the entry.',
    },
    {
      id: 'waits',
      text: 'No: the leader waits until an entry from its own term is on a majority.',
      why: 'Once an entry from term 3 is on a majority, E can’t win an election, because its last entry is from term 2. Until then, E could overwrite the entry.',
    },
  ]}
  {answer}
  onsee={see}
/>
