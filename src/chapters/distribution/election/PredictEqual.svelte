<script lang="ts">
// Prediction: which of five servers with equal timeouts wins? A run supplies the answer.
import Prediction from '../../../kit/exercise/Prediction.svelte';
import { scriptOf } from '../../../kit/play/history.ts';
import { showRun } from '../../../kit/play/show-run.ts';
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
  question="Five servers have the same election timeout, and only the network latency varies. What happens in the first 700 milliseconds?"
  choices={[
    {
      id: 'first',
      text: 'The server whose vote requests arrive first wins the first term.',
      why: 'By the time even the fastest request arrives, the other servers have already voted for themselves.',
    },
    {
      id: 'later',
      text: 'The first election is a split vote, and the second has a winner.',
      why: 'The next timeout starts a new election, but it again expires on all five servers at once.',
    },
    {
      id: 'nobody',
      text: 'Every vote is split, and no leader is elected.',
      why: 'All five servers become candidates at almost the same time, so each gets only its own vote. Their next timeouts are also equal, so the split vote repeats.',
    },
  ]}
  {answer}
  onsee={see}
/>
