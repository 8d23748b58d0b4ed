<script lang="ts">
// Prediction: which of five servers with equal timeouts wins? A run supplies the answer.
import Prediction from '../../../exercise/Prediction.svelte';
import { scriptOf } from '../../../player/history.ts';
import { showRun } from '../../../sweep/show-run.ts';
import { FACTS } from './facts.ts';
import { equalTimeouts } from './scenario.ts';

function answer(): string {
  if (FACTS.leaders === 0) return 'nobody';
  return FACTS.splits > 0 ? 'later' : 'first';
}

const see = () => showRun(equalTimeouts.id, scriptOf(equalTimeouts));
</script>

<Prediction
  id="election/equal-timeouts"
  question="Five servers have the same election timeout, and only the time that a message takes varies. What happens in the first 700 milliseconds?"
  choices={[
    {
      id: 'first',
      text: 'The server whose request is the fastest wins the first term.',
      why: 'A fast request doesn’t help: when it arrives, the others have already voted for themselves.',
    },
    {
      id: 'later',
      text: 'The first vote is split, the second one has a winner.',
      why: 'A split vote ends with the next timeout, but that is the same for all of them again.',
    },
    {
      id: 'nobody',
      text: 'Every vote is split, and there is no leader.',
      why: 'All of them ask at nearly the same moment, when each has already voted for itself. So each has one vote. The next timeout is the same for all, too, so it happens again.',
    },
  ]}
  {answer}
  onsee={see}
/>
