<script lang="ts">
// Exercise: lose synced bytes. The reader discovers that a file's name must be synced too.
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../kit/exercise/HistoryExercise.svelte';
import { losesSynced, SOLUTION } from '../../../systems/disk/check.ts';
import Disk from '../../../systems/disk/draw/Disk.svelte';
import { disk } from '../../../systems/disk/scenario.ts';

let { children }: { children?: Snippet | undefined } = $props();
</script>

<HistoryExercise
  id="exercises/lose-synced"
  label="Exercise"
  title="Lose bytes that were synced"
  scenario={disk}
  check={losesSynced}
  hints={[
    'The script syncs the directory first. Rewind to before that sync.',
    'A file’s contents and its directory entry are synced separately. Make only one of them durable.',
  ]}
  solution={{
    actions: SOLUTION,
    message:
      'Append an order and sync the file, but not the directory. After a power cut, the bytes are on disk, but no directory entry refers to them.',
  }}
  {children}
>
  {#snippet arena(player)}
    <Disk {player} id="lose-synced" question="Can synced bytes be lost?" />
  {/snippet}
</HistoryExercise>
