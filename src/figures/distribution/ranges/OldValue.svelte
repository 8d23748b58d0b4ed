<script lang="ts">
// Servers that don't check: which moves make a client read an old value?
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../exercise/HistoryExercise.svelte';
import Figure from '../../../player/Figure.svelte';
import { readsOldValue, SOLUTION } from './old-value.ts';
import RangesStage from './RangesStage.svelte';
import { unchecked } from './scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<HistoryExercise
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
  {children}
>
  {#snippet arena(player)}
    <Figure
      scenario={player.scenario}
      {player}
      id={unchecked.id}
      question="What if servers didn’t check?"
      stageLabel="Ranges"
      stageHeight="19rem"
      source={false}
    >
      {#snippet stage(player)}
        <RangesStage state={player.state} />
      {/snippet}
    </Figure>
  {/snippet}
</HistoryExercise>
