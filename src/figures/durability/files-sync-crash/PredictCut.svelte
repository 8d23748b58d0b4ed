<script lang="ts">
// Prediction: which appends survive the first power cut? The answer comes from running the
// scenario.

import Prediction from '../../../exercise/Prediction.svelte';
import { scriptOf } from '../../../player/history.ts';
import { disk } from '../../shared/disk/scenario.ts';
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
  question="The power goes now, with A and B synced, C and D only appended. What does the program find when the machine is on again?"
  choices={[
    {
      id: 'all',
      text: 'A, B, C and D: every append returned without an error.',
      why: 'Append returned when the bytes were in memory. C and D were never synced.',
    },
    {
      id: 'synced',
      text: 'A and B, and not a byte more.',
      why: 'A and B are safe. But the system may write the rest whenever it likes, and had written some of it.',
    },
    {
      id: 'some',
      text: 'A and B, and of C and D anything: all, nothing, or pieces.',
      why: 'What was synced is there. Of the rest, a piece had reached the disk, and it ends in the middle of an order.',
    },
  ]}
  answer={survivors}
  onsee={see}
/>
