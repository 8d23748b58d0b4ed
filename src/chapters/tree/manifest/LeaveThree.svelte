<script lang="ts">
// Exercise: find the crash points that leave behind each of three kinds of orphaned file.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../kit/exercise/FigureExercise.svelte';
import { leavesThree, SOLUTION } from './check.ts';
import ManifestStage from './ManifestStage.svelte';
import { betweenSteps } from './scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<FigureExercise
  id="manifest/leave-three"
  {label}
  title="Crash between two steps"
  scenario={betweenSteps}
  check={leavesThree}
  hints={[
    'The compaction makes the first edit since the store opened, so it starts a new manifest. Step through it and watch the files. When does each new file become durable, and when does another file first reference it?',
    'One cut can leave two of the files. Until a superblock references the new manifest, neither that manifest nor the new table is part of the database.',
    'The removed table requires a completed switch. Cut the power after the new superblock is durable but before the first deletion.',
  ]}
  solution={{
    actions: SOLUTION,
    message:
      'Cut the power when the new manifest is durable but no superblock references it, which leaves the manifest and the new table. Restart, compact again, and cut the power when the new superblock is durable, which leaves the inputs.',
  }}
  question="Which files does a power cut leave behind?"
  {children}
>
  {#snippet stage(player)}<ManifestStage {player} showsSuperblocks />{/snippet}
</FigureExercise>
