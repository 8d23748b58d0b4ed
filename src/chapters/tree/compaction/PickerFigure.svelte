<script lang="ts">
// The figure of the "Beat the picker" exercise.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import PickerStage from './PickerStage.svelte';
import { beatThePicker } from './picker-scenario.ts';

let { player }: { player: PlayerOf<typeof beatThePicker> } = $props();
</script>

<Figure
  scenario={player.scenario}
  {player}
  id={beatThePicker.id}
  question="Which tables do you merge, and into which level?"
  stageLabel="Tree"
  stageHeight="31rem"
  source={false}
>
  {#snippet stage(player)}
    <PickerStage {player} />
  {/snippet}
</Figure>
