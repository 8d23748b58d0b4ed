<script lang="ts">
// Prediction: how much of a table file does a lookup read? The answer comes from running the
// engine.

import Prediction from '../../../../exercise/Prediction.svelte';
import { readsOf } from '../facts.ts';
import { tableLookup } from '../scenario.ts';

const { blocks, cursor, key } = readsOf();

function answer(): string {
  if (blocks === 1) return 'one';
  return blocks === 0 ? 'entry' : 'up-to';
}
</script>

<Prediction
  id="table/reads-of-one-key"
  question="The table is open, and you look for {key}, in the middle of it. What is read from the file?"
  choices={[
    {
      id: 'entry',
      text: 'The bytes of that entry.',
      why: 'Nothing in memory says where an entry is. The index knows blocks, and a block is read and checked as a whole, because its checksum is.',
    },
    {
      id: 'one',
      text: 'One block.',
      why: 'The index is in memory and names the only block that can hold the key. That block is read, and the rest of the search happens in memory.',
    },
    {
      id: 'up-to',
      text: 'A block in the middle, then one in the middle of the rest, and so on.',
      why: 'That is a binary search on the disk: a read for each halving. It is done in the index instead, which is in memory.',
    },
  ]}
  {answer}
  see={{ figure: tableLookup.id, cursor }}
/>
