<script lang="ts">
// Exercise: lose synced bytes. The reader discovers that a file's name must be synced too.
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../exercise/HistoryExercise.svelte';
import Disk from '../../shared/disk/Disk.svelte';
import { disk } from '../../shared/disk/scenario.ts';
import { losesSynced, SOLUTION } from './check.ts';

let { children }: { children?: Snippet | undefined } = $props();
</script>

<HistoryExercise
  id="exercises/lose-synced"
  label="Exercise"
  title="Lose bytes that were synced"
  scenario={disk}
  check={losesSynced}
  hints={[
    'In the script, the directory is synced first. Go back to before that.',
    'A file is two things on a disk: its bytes, and its name in a directory. Make one of them durable and not the other.',
  ]}
  solution={{
    actions: SOLUTION,
    say: 'Append an order and sync the file, but never the directory. After a power cut the bytes are on the disk, and no name leads to them.',
  }}
  {children}
>
  {#snippet arena(player)}
    <Disk {player} id="lose-synced" question="Can synced bytes be lost?" />
  {/snippet}
</HistoryExercise>
