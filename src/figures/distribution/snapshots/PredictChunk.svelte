<script lang="ts">
// Prediction: which offset does the leader send after a chunk is lost? A run supplies the answer.
import { madeBy } from '../../../exercise/history.ts';
import Prediction from '../../../exercise/Prediction.svelte';
import { scriptOf } from '../../../player/history.ts';
import { showRun } from '../../../sweep/show-run.ts';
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
      text: 'The first chunk again: a file with a hole is useless.',
      why: 'C has the first chunk, and has told the leader so. It would be a waste to send a large snapshot again because of one message.',
    },
    {
      id: 'next',
      text: 'The third chunk, and the second one when C asks for it.',
      why: 'C only accepts a chunk that continues what it has, and the leader sends one at a time.',
    },
    {
      id: 'same',
      text: 'The second chunk, after a while.',
      why: 'Each answer of C names the byte that it wants next. As long as there is no answer, the leader doesn’t go on, and after a heartbeat it sends the same chunk again.',
    },
  ]}
  {answer}
  onsee={see}
/>
