<script lang="ts">
// Prediction: is the history in the figure above linearizable? The checker supplies the answer.

import { madeBy } from '../../../exercise/history.ts';
import Prediction from '../../../exercise/Prediction.svelte';
import { bench } from './scenario.ts';

/** The history as selected, before any edits. */
const PICKED = bench.script.slice(0, 1);
const answer = () =>
  madeBy(bench, PICKED).state.verdict?.verdict === 'linearizable' ? 'yes' : 'no';
</script>

<Prediction
  id="linearizability/new-then-old"
  question="While a’s put of 2 is under way, b reads 2. After that, and before the put is answered, c reads 1. Is that correct?"
  choices={[
    {
      id: 'yes',
      text: 'Yes: the put isn’t done yet, so a read may see either value.',
      why: 'Either one is fine for a single read. But b’s answer says that the put has taken effect, and c asked after b was answered.',
    },
    {
      id: 'no',
      text: 'No: once a client has read 2, no client may read 1 any more.',
      why: 'Each read alone would be fine. But b’s answer says that the put has taken effect, and c asked after b was answered.',
    },
    {
      id: 'clients',
      text: 'It depends on whether b and c talk to each other.',
      why: 'The store can’t know whether they do. b might have called c on the phone.',
    },
  ]}
  {answer}
  see={{ figure: bench.id, cursor: 2 }}
/>
