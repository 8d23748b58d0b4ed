<script lang="ts">
// Prediction: what does recovery find if the power fails before a manifest edit is synced? The
// answer comes from restarting both with and without the unsynced edit.
import Prediction from '../../../exercise/Prediction.svelte';
import { showRun } from '../../../sweep/show-run.ts';
import { afterCut, historyOfCut } from './facts.ts';
import { manifest } from './scenario.ts';

function answer(): string {
  const lost = afterCut('nothing');
  const kept = afterCut('everything');
  if (lost.wrong + kept.wrong > 0) return 'neither';
  return String(lost.tables) === String(kept.tables) ? 'inputs' : 'either';
}

const see = () => showRun(manifest.id, historyOfCut('nothing'));
</script>

<Prediction
  id="manifest/edit-not-synced"
  question="A compaction has written its table. The edit that replaces the three inputs by it is written but not yet synced, and the power goes. What does the next opening find?"
  choices={[
    {
      id: 'inputs',
      text: 'The three inputs, always: an edit that was not synced is gone.',
      why: 'What isn’t synced may still be there. The disk may have written it a moment before.',
    },
    {
      id: 'either',
      text: 'The inputs or the output, as it happens, and the same keys either way.',
      why: 'If the bytes of the edit reached the disk, its checksum is right and it counts. If not, the previous version does. The inputs are still there and the output has been durable since before the edit was appended, so either version can be read.',
    },
    {
      id: 'neither',
      text: 'A mixture: some inputs, and the output, so that keys are there twice or not at all.',
      why: 'An edit is one record with one checksum: there completely, or not at all.',
    },
  ]}
  {answer}
  onsee={see}
/>
