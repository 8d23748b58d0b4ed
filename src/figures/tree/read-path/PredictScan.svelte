<script lang="ts">
// Prediction: how many hot blocks remain cached after a full scan? The answer comes from running
// the engine.
import Prediction from '../../../exercise/Prediction.svelte';
import { keptByScan } from './facts.ts';
import { blockCache } from './scenario.ts';

const { hot, room, scanned, kept, cursor } = keptByScan();

function answer(): string {
  if (kept === hot) return 'all';
  return kept === 0 ? 'none' : 'some';
}
</script>

<Prediction
  id="read-path/scan"
  question="The cache has room for {room} blocks. {hot} of them are used again and again. Then a report scans everything, {scanned} blocks. How many of the {hot} are still there?"
  choices={[
    {
      id: 'none',
      text: 'None: more blocks came by than there is room for.',
      why: 'This is what happens in a cache that evicts the least recently used block, because every block of the scan was used later. This cache makes new blocks wait in a small queue.',
    },
    {
      id: 'some',
      text: 'About half.',
      why: 'Chance plays no part. Blocks that were used again are in the main queue, and a scan uses each block once.',
    },
    {
      id: 'all',
      text: 'All of them.',
      why: 'The blocks of the scan are new. They push each other out of the small queue and never reach the main queue.',
    },
  ]}
  {answer}
  see={{ figure: blockCache.id, cursor }}
/>
