<script lang="ts">
// Prediction: how many files contain the put after one second? The answer comes from searching all
// disks.
import { madeBy } from '../../../exercise/history.ts';
import Prediction from '../../../exercise/Prediction.svelte';
import { EVENTS_MAX } from '../../../player/history.ts';
import { onePut } from './scenario.ts';

function answer(): string {
  const { entries } = madeBy(onePut, onePut.script);
  const counted = entries.findLast(({ event }) => event.type === 'put.count')?.event;
  return counted?.type === 'put.count' ? String(counted.files) : '';
}
</script>

<Prediction
  id="one-put/copies"
  question="You put one key, once. A second later, how many files on the six disks hold it?"
  choices={[
    { id: '1', text: 'One.', why: 'Then one broken disk could take it away.' },
    {
      id: '3',
      text: 'Three: it has three replicas.',
      why: 'Each range has three copies, and each is in a table of a storage server. But the coordinators’ logs have it, too.',
    },
    {
      id: '6',
      text: 'Six: in three logs and three tables.',
      why: 'The logs of the three coordinators, and one table on each of the three storage servers. On the way there, it was written twice as often.',
    },
    {
      id: '12',
      text: 'Twelve: each server has it in a log and in a table.',
      why: 'It was written twelve times. But the storage servers deleted their logs and their first tables, once the put was in a newer file.',
    },
  ]}
  {answer}
  see={{ figure: onePut.id, cursor: EVENTS_MAX }}
/>
