<script lang="ts">
// Prediction: what is on a server's disk when it sends its vote? A run supplies the answer.
import { madeBy } from '../../../exercise/history.ts';
import Prediction from '../../../exercise/Prediction.svelte';
import { scriptOf } from '../../../player/history.ts';
import { showRun } from '../../../sweep/show-run.ts';
import { voteOf } from './facts.ts';
import { B, realLog } from './scenario.ts';

function answer(): string {
  const { persisted } = voteOf(madeBy(realLog, realLog.script).entries);
  if (persisted === undefined) return 'nothing';
  return persisted.vote > 0 ? 'both' : 'term';
}

/** Opens the figure at the point where the vote is on disk. */
function see(): void {
  const { entries } = madeBy(realLog, realLog.script);
  const at = entries.findIndex(({ node, event }) => node === B && event.type === 'raft.persisted');
  showRun(realLog.id, scriptOf(realLog), at + 1);
}
</script>

<Prediction
  id="real-log/before-a-vote"
  question="What has to be on B’s disk before it sends its vote for A?"
  choices={[
    {
      id: 'nothing',
      text: 'Nothing. If B crashes, the term has one voter less.',
      why: 'B comes back and remembers nothing. If another candidate of the same term asks, B says yes again.',
    },
    {
      id: 'term',
      text: 'The term. A server that knows the term doesn’t vote in an older one.',
      why: 'In this very term, it could vote again for another candidate.',
    },
    {
      id: 'both',
      text: 'The term, and which server it voted for.',
      why: 'Both are in one record, so that neither is ever there without the other. Then the vote is sent.',
    },
    {
      id: 'log',
      text: 'The candidate’s log, so that B can follow it.',
      why: 'The log comes later, from the leader. B only has to remember its vote.',
    },
  ]}
  {answer}
  onsee={see}
/>
