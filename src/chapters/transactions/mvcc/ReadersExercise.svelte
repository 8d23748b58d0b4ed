<script lang="ts">
// An exercise in marking the versions that no reader can see. The engine's compaction checks the
// answer.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../kit/exercise/FigureExercise.svelte';
import ReadersStage from './ReadersStage.svelte';
import { readers } from './readers.ts';
import { knowsWhatMayGo, SOLUTION } from './readers-check.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<FigureExercise
  id="mvcc/what-may-go"
  {label}
  title="Drop the versions that no reader can see"
  scenario={readers}
  check={knowsWhatMayGo}
  hints={[
    'Follow each reader’s column down. Every bar that it crosses must be kept.',
    'Remember that a new reader can start at any time, and it sees the newest versions.',
    'A version can be dropped if no reader’s column crosses it. Two readers at the same version need exactly the same data.',
  ]}
  solution={{
    actions: SOLUTION,
    message:
      'Drop versions 1, 4 and 8 of crab, because each was overwritten before the next reader started. Closing one of the two readers at 3 frees nothing.',
  }}
  question="Which versions are invisible to every reader?"
  stageLabel="Versions"
  stageHeight="18rem"
  {children}
>
  {#snippet stage(player)}
    <ReadersStage {player} />
  {/snippet}
</FigureExercise>
