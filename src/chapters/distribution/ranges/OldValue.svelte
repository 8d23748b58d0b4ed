<script lang="ts">
// An exercise in causing a stale read when servers do not check that they own the range.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../kit/exercise/FigureExercise.svelte';
import { readsOldValue, SOLUTION } from './check.ts';
import MoveStage from './MoveStage.svelte';
import { unchecked } from './scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<FigureExercise
  id="ranges/old-value"
  {label}
  title="Cause a stale read"
  scenario={unchecked}
  check={readsOldValue}
  hints={[
    'Client k has already read the key, so it has cached the range’s location.',
    'First make that cached location stale.',
    'Then make the old server miss a write.',
  ]}
  solution={{
    actions: SOLUTION,
    message:
      'Move the range so that k’s map is stale. Write a new value, which only the new server receives. Then let k read.',
  }}
  question="What if servers didn’t check range ownership?"
  stageHeight="21rem"
  {children}
>
  {#snippet stage(player)}<MoveStage {player} />{/snippet}
</FigureExercise>
