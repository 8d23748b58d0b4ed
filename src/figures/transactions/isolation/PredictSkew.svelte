<script lang="ts">
// Prediction: what happens if both doctors check before either leaves? An engine run supplies the
// answer.

import { madeBy } from '../../../exercise/history.ts';
import Prediction from '../../../exercise/Prediction.svelte';
import { showRun } from '../../../sweep/show-run.ts';
import { BOTH_LEAVE, isolation } from './scenario.ts';

const made = madeBy(isolation, [BOTH_LEAVE]);

function answer(): string {
  if (made.state.finding?.holds === false) return 'broken';
  return Object.values(made.state.ends).includes('refused') ? 'refused' : 'waits';
}

const see = () => showRun(isolation.id, made.history);
</script>

<Prediction
  id="isolation/both-look-first"
  question="Both look before either has left. Under snapshot isolation, what happens?"
  choices={[
    {
      id: 'waits',
      text: 'Bob’s transaction waits until Ann’s has ended.',
      why: 'Nothing is locked here. Each transaction reads from its own snapshot, in which both are on call.',
    },
    {
      id: 'refused',
      text: 'The second commit is refused.',
      why: 'Snapshot isolation refuses a commit only if another transaction has written the same key. Ann writes ann, and Bob writes bob.',
    },
    {
      id: 'broken',
      text: 'Both commit, and nobody is on call.',
      why: 'Each saw two doctors on call, and they wrote different keys, so neither stood in the other’s way.',
    },
  ]}
  {answer}
  onsee={see}
/>
