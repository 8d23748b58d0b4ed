<script lang="ts">
// An exercise in causing a stale read when servers do not check that they own the range.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../exercise/FigureExercise.svelte';
import { readsOldValue, SOLUTION } from './old-value.ts';
import RangesStage from './RangesStage.svelte';
import { unchecked } from './scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<FigureExercise
  id="ranges/old-value"
  {label}
  title="Read an old value"
  scenario={unchecked}
  check={readsOldValue}
  hints={[
    'Client k has read once, so it remembers which server has the range.',
    'What it remembers has to become wrong.',
    'Then the server that it will ask has to miss something.',
  ]}
  solution={{
    actions: SOLUTION,
    say: 'Move the range, so that k’s map is wrong. Write, which only the new server hears of. Then let k read.',
  }}
  question="What if servers didn’t check?"
  stageLabel="Ranges"
  stageHeight="19rem"
  {children}
>
  {#snippet stage(player)}
    <RangesStage state={player.state} />
  {/snippet}
</FigureExercise>
