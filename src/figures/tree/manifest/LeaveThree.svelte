<script lang="ts">
// Exercise: find the crash points that leave behind each of three kinds of orphaned file.
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../exercise/HistoryExercise.svelte';
import { leavesThree, SOLUTION } from './check.ts';
import ManifestFigure from './ManifestFigure.svelte';
import { betweenSteps } from './scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<HistoryExercise
  id="manifest/leave-three"
  {label}
  title="Crash between two steps"
  scenario={betweenSteps}
  check={leavesThree}
  hints={[
    'The compaction is the first edit of its session, so it begins a new manifest. Step through it and watch the list of files: when does each new one get a durable name, and when does something begin to refer to it?',
    'One cut can leave two kinds: before the superblock names the new manifest, neither that manifest nor the new table counts.',
    'For the dropped table the switch must be done: cut after the new superblock is durable, before the first deletion.',
  ]}
  solution={{
    actions: SOLUTION,
    say: 'Cut when the new manifest is durable and no superblock names it: manifest and new table are left. Restart and compact again. Cut when the new superblock is durable: the inputs are left.',
  }}
  {children}
>
  {#snippet arena(player)}
    <ManifestFigure {player} id="between-two-steps" question="What is left after a cut here?" />
  {/snippet}
</HistoryExercise>
