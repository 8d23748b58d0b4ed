<script lang="ts">
// Exercise: lose a synced file because its directory entry was never synced.
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../kit/exercise/HistoryExercise.svelte';
import { cutAndRestart } from '../../../kit/play/crash.ts';
import { losesSynced, SOLUTION } from '../../../systems/disk/check.ts';
import Disk from '../../../systems/disk/draw/Disk.svelte';
import { emptyDisk } from '../../../systems/disk/scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<HistoryExercise
  id="files-sync-crash/lose-name"
  {label}
  title="Lose data that was synced"
  scenario={emptyDisk}
  check={losesSynced}
  hints={[
    'A file is stored in two places: its contents, and its name in a directory.',
    'Sync the file’s contents, but don’t sync the directory.',
  ]}
  solution={{
    actions: SOLUTION,
    message:
      'Append an order and sync the file, but not the directory. After a power cut, the data is on disk but no directory entry refers to it.',
  }}
  {children}
>
  {#snippet arena(player)}
    {const crash = $derived({
      action: () => cutAndRestart(player, { do: 'restart', luck: 'worst' }),
      label: 'Cut the power',
      kind: 'fault',
    } as const)}
    <Disk
      {player}
      id="lose-name"
      question="How can synced data disappear?"
      buttons={[...player.buttons.slice(0, 3), crash]}
    />
  {/snippet}
</HistoryExercise>
