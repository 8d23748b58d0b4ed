<script lang="ts">
// Prediction: which offset does the leader send after a chunk is lost? A run supplies the answer.
import { madeBy } from '../../../kit/exercise/history.ts';
import Prediction from '../../../kit/exercise/Prediction.svelte';
import { scriptOf } from '../../../kit/play/history.ts';
import { showRun } from '../../../kit/play/show-run.ts';
import { lostAndNext } from './facts.ts';
import { LOSE_A_CHUNK, snapshots } from './scenario.ts';

function answer(): string {
  const { lost, next } = lostAndNext(madeBy(snapshots, LOSE_A_CHUNK).entries);
  if (next === 0) return 'first';
  return next === lost ? 'same' : 'next';
}

const see = () => showRun(snapshots.id, { ...scriptOf(snapshots), actions: LOSE_A_CHUNK });
</script>

<Prediction
  id="snapshots/lost-chunk"
  question="A snapshot is sent in chunks, and the second chunk is lost. What does the leader send next?"
  choices={[
    {
      id: 'first',
      text: 'The first chunk, because the transfer must restart.',
      why: 'C has already acknowledged the first chunk. Restarting a large transfer because of one lost message would be wasteful.',
    },
    {
      id: 'next',
      text: 'The third chunk, and the second one when C asks for it.',
      why: 'C accepts chunks only in order, and the leader has only one chunk in flight at a time.',
    },
    {
      id: 'same',
      text: 'The second chunk, after a delay.',
      why: 'Each response from C gives the next offset that it expects. If no response arrives, the leader resends the same chunk after a heartbeat.',
    },
  ]}
  {answer}
  onsee={see}
/>
