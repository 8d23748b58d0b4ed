<script lang="ts">
// Prediction: what is lost when two clients update a counter from the same snapshot? An engine run
// supplies the answer.
import Prediction from '../../../exercise/Prediction.svelte';
import { BEFORE, withoutTransactions } from './lost-update.ts';

const both = BEFORE + 2;
const one = BEFORE + 1;

function answer(): string {
  return withoutTransactions() === both ? 'both' : 'one';
}
</script>

<Prediction
  id="mvcc/lost-update"
  question="A counter is {BEFORE}. Two clients read it, each from a snapshot, and each writes what it has read plus one. What is the counter then?"
  choices={[
    {
      id: 'both',
      text: `${both}: there are versions, so the second write is a new one.`,
      why: `There are two new versions, and both of them say ${one}. The second client wrote what it had worked out from an old value.`,
    },
    {
      id: 'one',
      text: `${one}: one of the two is lost.`,
      why: `Both found ${BEFORE} and both wrote ${one}. Neither had to wait, and no error told them.`,
    },
    {
      id: 'refused',
      text: `${one}, and the second client gets an error.`,
      why: `The counter is ${one}, but there is no error: a plain write doesn’t say what it was worked out from. A transaction does.`,
    },
  ]}
  {answer}
  see={{ figure: 'as-of', cursor: 4 }}
/>
