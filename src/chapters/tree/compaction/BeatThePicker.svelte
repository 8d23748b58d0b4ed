<script lang="ts">
// Exercise: choose compactions by hand and rewrite fewer bytes than the engine's picker.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../kit/exercise/FigureExercise.svelte';
import PickerStage from './PickerStage.svelte';
import { beatsThePicker, SOLUTION } from './picker-check.ts';
import { beatThePicker } from './picker-scenario.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();
</script>

<FigureExercise
  id="compaction/beat-the-picker"
  {label}
  title="Beat the picker"
  scenario={beatThePicker}
  question="Which tables do you merge, and into which level?"
  stageHeight="28rem"
  check={beatsThePicker}
  hints={[
    'The engine’s picker compacts all of level 0, including tables of new keys that overlap nothing. You can leave those out.',
    'If a table overlaps no other table in level 0 or level 1, a manifest edit moves it to level 1 without rewriting any data.',
    'Wait for several tables of hot keys and merge them together, because the newest table makes most of the older entries obsolete.',
  ]}
  solution={{
    actions: SOLUTION,
    message:
      'Move each table of new keys to level 1 immediately, which is free. Merge four tables of hot keys in one compaction, and merge the overwrite of write 1 only with the original table.',
  }}
  {children}
>
  {#snippet stage(player)}
    <PickerStage {player} />
  {/snippet}
</FigureExercise>
