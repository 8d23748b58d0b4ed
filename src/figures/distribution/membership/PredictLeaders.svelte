<script lang="ts">
// Prediction: how many leaders can one term have? The answer covers every way to cast five votes.
import Prediction from '../../../exercise/Prediction.svelte';
import { scriptOf } from '../../../player/history.ts';
import { showRun } from '../../../sweep/show-run.ts';
import { SOLUTION } from './check.ts';
import { foundersOf, STEPS } from './founders.ts';
import { leadersMax } from './quorum-pairs.ts';
import { naive } from './scenario.ts';

const answer = () => String(leadersMax([1, 2, 3, 4, 5], foundersOf(STEPS['at once'])));

const see = () => showRun(naive.id, { ...scriptOf(naive), actions: SOLUTION });
</script>

<Prediction
  id="membership/how-many-leaders"
  question="A, B and C still believe that the cluster has three servers, while D and E believe that it has five. Each server has one vote in a term. How many leaders can one term have?"
  choices={[
    {
      id: '1',
      text: 'One, because each server has only one vote.',
      why: 'One vote for each server is half of the argument. The other half is that any two majorities have a server in common, and these two may not.',
    },
    {
      id: '2',
      text: 'Two.',
      why: 'A and B are a majority of three. C, D and E are a majority of five. No server is in both, so none has to vote twice.',
    },
    {
      id: '3',
      text: 'Three.',
      why: 'Two votes and three votes are all there are. None is left for a third leader.',
    },
  ]}
  {answer}
  onsee={see}
/>
