<script lang="ts">
// Prediction: what does a delete do to the table that holds the value? The answer comes from
// comparing the table's bytes before and after.
import Prediction from '../../../exercise/Prediction.svelte';
import { DELETED_KEY, FLUSHED, isTableChanged, LOOKUP_CURSOR } from './facts.ts';
import { memtable } from './scenario.ts';

const answer = () => (isTableChanged() ? 'removed' : 'nothing');
</script>

<Prediction
  id="memtable/delete"
  question="The value of {DELETED_KEY} is in table {FLUSHED.table}. You delete {DELETED_KEY}, and the memtable is flushed. What happens in table {FLUSHED.table}?"
  choices={[
    {
      id: 'removed',
      text: 'The entry is taken out of it.',
      why: 'A table is never changed once it is written. To take something out of a sorted file, you would have to write the whole file again.',
    },
    {
      id: 'marked',
      text: 'The entry is marked as deleted.',
      why: 'Even one bit would be a write into a file that has been synced, and a power cut in the middle of it could damage what was safe. A table is never changed.',
    },
    {
      id: 'nothing',
      text: 'Nothing.',
      why: 'The delete is an entry of its own, in a newer place. A lookup finds it first, and stops.',
    },
  ]}
  {answer}
  see={{ figure: memtable.id, cursor: LOOKUP_CURSOR }}
/>
