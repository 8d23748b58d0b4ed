<script lang="ts">
// An exercise in marking the versions that no reader can see. The engine's compaction checks the
// answer.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../exercise/FigureExercise.svelte';
import ReadersStage from './ReadersStage.svelte';
import { readers } from './readers.ts';
import { knowsWhatMayGo, SOLUTION } from './readers-check.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<FigureExercise
  id="mvcc/what-may-go"
  {label}
  title="Drop what no reader can find"
  scenario={readers}
  check={knowsWhatMayGo}
  hints={[
    'Take one reader, and go down its column: the bars that it meets must stay. Then the next reader.',
    'There is one reader more than those three: the one who comes now and finds the newest versions.',
    'What is left lies between two readers and meets neither. And of two readers who hold the same version, each needs all of it.',
  ]}
  solution={{
    actions: SOLUTION,
    say: 'Versions 1, 4 and 8 of crab: each was replaced before the next reader came. Closing one of two readers of 3 frees nothing.',
  }}
  question="Which versions can no reader find?"
  stageLabel="Versions"
  stageHeight="18rem"
  {children}
>
  {#snippet stage(player)}
    <ReadersStage {player} />
  {/snippet}
</FigureExercise>
