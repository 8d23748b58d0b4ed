<script lang="ts">
// Prediction: which appends survive the first power cut? The answer comes from running the
// scenario.

import Prediction from '../../../kit/exercise/Prediction.svelte';
import { scriptOf } from '../../../kit/play/history.ts';
import { disk } from '../../../kit/worlds/disk/scenario.ts';
import { openingPlayer as player } from './opening-player.svelte.ts';
import { CUT, survivors } from './prediction.ts';

function see(): void {
  document.querySelector(`[data-figure="${disk.id}"]`)?.scrollIntoView();
  player.replace({ ...scriptOf(disk), actions: CUT }, 'the prediction');
  player.seek(player.entries.findIndex(({ event }) => event.type === 'power.cut'));
  player.play();
}
</script>

<Prediction
  id="files-sync-crash/after-the-cut"
  question="A and B are synced, but C and D are only appended. If the power fails now, what does the file contain after the restart?"
  choices={[
    {
      id: 'all',
      text: 'A, B, C and D, because every append succeeded.',
      why: 'Each append returned as soon as its data was in memory. C and D were never synced.',
    },
    {
      id: 'synced',
      text: 'Exactly A and B.',
      why: 'A and B are safe, but the operating system can write unsynced data at any time, and it had written some here.',
    },
    {
      id: 'some',
      text: 'A and B, plus all, none or parts of C and D.',
      why: 'The synced data survived. Some unsynced data also reached the disk, so the file ends in the middle of an order.',
    },
  ]}
  answer={survivors}
  onsee={see}
/>
