<script lang="ts">
// Prediction: what does a client with a stale range map get? An engine run supplies the answer.
import { madeBy } from '../../../exercise/history.ts';
import Prediction from '../../../exercise/Prediction.svelte';
import { showRun } from '../../../sweep/show-run.ts';
import { ranges } from './scenario.ts';
import type { RangesAction } from './world.ts';

const actions: readonly RangesAction[] = [...ranges.script, { do: 'read' }];
const made = madeBy(ranges, actions);

function answer(): string {
  const { read, asked } = made.state;
  if (read === undefined) return 'error';
  if (read.isOld) return 'old';
  return asked.some((one) => one.answer === 'moved') ? 'corrected' : 'told';
}
</script>

<Prediction
  id="ranges/old-map"
  question="The range has moved from S1 to S2. Client k still remembers S1, and reads. What happens?"
  choices={[
    {
      id: 'old',
      text: 'It reads from S1, which still has the data.',
      why: 'S1 still has the bytes for a while. But it knows that the range has left it, and says so.',
    },
    {
      id: 'corrected',
      text: 'S1 refuses, and the client finds the right server.',
      why: 'S1 answers “moved”. The client then asks the coordinator, and remembers what it learns.',
    },
    {
      id: 'told',
      text: 'Nothing special: all clients were told when the range moved.',
      why: 'No client was told. There may be thousands of them, and some are away at that moment.',
    },
    {
      id: 'error',
      text: 'The program gets an error.',
      why: 'The client library deals with it. The program only waits a little longer.',
    },
  ]}
  {answer}
  onsee={() => showRun(ranges.id, made.history)}
/>
