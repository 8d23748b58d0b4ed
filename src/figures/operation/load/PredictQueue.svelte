<script lang="ts">
// A prediction about how a queue limit affects throughput, checked by running the scenario.
import { madeBy } from '../../../exercise/history.ts';
import Prediction from '../../../exercise/Prediction.svelte';
import { scriptOf } from '../../../player/history.ts';
import { showRun } from '../../../sweep/show-run.ts';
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
  question="500 requests come in a second, and any number may wait. After two seconds, {answered} are answered. Now only {QUEUE_LIMIT} may wait, and all others are refused. How many are answered in two seconds?"
  choices={[
    {
      id: 'fewer',
      text: 'Fewer, because many are refused.',
      why: 'Those that are refused wouldn’t have had an answer in these two seconds anyway. They would still be waiting.',
    },
    {
      id: 'same',
      text: 'As many as before.',
      why: 'The servers are busy all the time in both cases. The queue only decides how long a request waits before it is their turn.',
    },
    {
      id: 'more',
      text: 'More, because the servers have less to do.',
      why: 'The requests that wait cost the servers nothing: they are still on the other side of the connections.',
    },
  ]}
  {answer}
  onsee={() => showRun(load.id, { ...scriptOf(load), actions })}
/>
