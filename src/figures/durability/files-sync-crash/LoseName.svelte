<script lang="ts">
// Exercise: lose a synced file because its directory entry was never synced.
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../exercise/HistoryExercise.svelte';
import { losesSynced, SOLUTION } from '../../contribute/lose-synced/check.ts';
import Disk from '../../shared/disk/Disk.svelte';
import { disk } from '../../shared/disk/scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
const diskAtStart: typeof disk = { ...disk, script: [] };
</script>

<HistoryExercise
  id="files-sync-crash/lose-name"
  {label}
  title="Lose bytes that were synced"
  scenario={diskAtStart}
  check={losesSynced}
  hints={[
    'A file is two things on a disk: its bytes, and its name in a directory.',
    'Make the bytes durable, and never sync the directory.',
  ]}
  solution={{
    actions: SOLUTION,
    say: 'Append an order and sync the file, but never the directory. After the power cut its bytes are on the disk, and no name leads to them.',
  }}
  {children}
>
  {#snippet arena(player)}
    <Disk {player} id="lose-name" question="Appended, synced, and gone: how?" />
  {/snippet}
</HistoryExercise>
