<script lang="ts">
// Prediction: what does splitting a range cost? An engine run supplies the answer.

import { madeBy } from '../../../kit/exercise/history.ts';
import Prediction from '../../../kit/exercise/Prediction.svelte';
import { showRun } from '../../../kit/play/show-run.ts';
import { SPLIT_AND_MOVE } from './facts.ts';
import { moving } from './scenario.ts';

const splitting = SPLIT_AND_MOVE.slice(0, -1);
const made = madeBy(moving, splitting);

function answer(): string {
  const bytes = made.entries.reduce(
    (sum, { event }) => (event.type === 'range.split' ? sum + event.bytes : sum),
    0,
  );
  return bytes === 0 ? 'none' : 'half';
}
</script>

<Prediction
  id="moving/split"
  question="The range is split in the middle. How much data moves between servers?"
  choices={[
    {
      id: 'half',
      text: 'Half of it.',
      why: 'Both halves are on the same server as before. A split only makes it possible to move one of them.',
    },
    {
      id: 'all',
      text: 'All of it, because both new ranges have to be written.',
      why: 'A range isn’t a file. It is an entry in the range map, and its keys stay where they are in the server’s store.',
    },
    {
      id: 'none',
      text: 'None.',
      why: 'A split is one entry in the coordinators’ log. It changes only the range map.',
    },
  ]}
  {answer}
  onsee={() => showRun(moving.id, made.history)}
/>
