<script lang="ts">
// A prediction about how a queue limit affects throughput, checked by running the scenario.
import { madeBy } from '../../../kit/exercise/history.ts';
import Prediction from '../../../kit/exercise/Prediction.svelte';
import { scriptOf } from '../../../kit/play/history.ts';
import { showRun } from '../../../kit/play/show-run.ts';
import { type LoadAction, load, QUEUE_LIMIT } from './scenario.ts';

let { answered }: { answered: number } = $props();

const actions: readonly LoadAction[] = [
  { do: 'run', perSecond: 500, connections: 8, queueMax: QUEUE_LIMIT },
];

/** Treats a difference of less than 5% as no change. */
function answer(): string {
  const { length } = madeBy(load, actions).state.answers;
  if (Math.abs(length - answered) < answered / 20) return 'same';
  return length < answered ? 'fewer' : 'more';
}
</script>

<Prediction
  id="load/short-queue"
  question="At 500 requests per second with an unbounded queue, {answered} requests complete in two seconds. How many complete if the queue holds at most {QUEUE_LIMIT} and the rest are rejected?"
  choices={[
    {
      id: 'fewer',
      text: 'Fewer, because many are rejected.',
      why: 'The rejected requests would not have completed within the two seconds anyway. They would still be in the queue.',
    },
    {
      id: 'same',
      text: 'As many as before.',
      why: 'The servers are fully busy in both cases, so throughput is the same. The queue length determines only how long a request waits.',
    },
    {
      id: 'more',
      text: 'More, because the servers have less to do.',
      why: 'Queued requests cost the servers nothing, because they wait in the client’s connection pool.',
    },
  ]}
  {answer}
  onsee={() => showRun(load.id, { ...scriptOf(load), actions })}
/>
