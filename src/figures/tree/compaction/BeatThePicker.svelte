<script lang="ts">
// Exercise: choose compactions by hand and rewrite fewer bytes than the engine's picker.
import type { Snippet } from 'svelte';
import HistoryExercise from '../../../exercise/HistoryExercise.svelte';
import PickerFigure from './PickerFigure.svelte';
import { beatsThePicker, SOLUTION } from './picker-check.ts';
import { beatThePicker } from './picker-scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<HistoryExercise
  id="compaction/beat-the-picker"
  {label}
  title="Beat the picker"
  scenario={beatThePicker}
  check={beatsThePicker}
  hints={[
    'The picker takes level 0 whole, so it takes new keys along that nothing overlaps. You don’t have to.',
    'A table that overlaps nothing in level 1, and no other table of level 0, moves there by an edit alone: not a byte is rewritten.',
    'Tables of the same hot keys are worth merging together, once there are several: most of what they hold is hidden by the newest.',
  ]}
  solution={{
    actions: SOLUTION,
    say: 'New keys go to level 1 as soon as they come, for nothing. Four tables of hot keys are merged once. The keys of write 1 are merged with themselves alone.',
  }}
  {children}
>
  {#snippet arena(player)}
    <PickerFigure {player} />
  {/snippet}
</HistoryExercise>
