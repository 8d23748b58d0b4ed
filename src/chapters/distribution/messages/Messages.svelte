<script lang="ts">
// The exercises' figure: the detailed view of three servers, with a fixed timeout.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure, { type FigureOverrides } from '../../../kit/ui/Figure.svelte';
import Stage from './Stage.svelte';
import { type MessagesScenario, messages } from './scenario.ts';

let overrides: Required<FigureOverrides<PlayerOf<MessagesScenario>>> = $props();
</script>

<Figure
  scenario={messages}
  {...overrides}
  stageLabel="Space-time"
  stageHeight="32rem"
  source={false}
>
  {#snippet stage(player)}
    <Stage {player} fixedTimeout />
  {/snippet}
</Figure>
