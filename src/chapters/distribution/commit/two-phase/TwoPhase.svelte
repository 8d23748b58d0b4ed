<script lang="ts">
// Figure: two-phase commit with a coordinator that can crash.

import type { PlayerOf } from '../../../../kit/play/player.svelte.ts';
import Figure, { type FigureOverrides } from '../../../../kit/ui/Figure.svelte';
import Stage from './Stage.svelte';
import { type TwoPhaseScenario, twoPhase } from './scenario.ts';

let {
  question = 'What can the participants do if the coordinator crashes?',
  ...brought
}: FigureOverrides<PlayerOf<TwoPhaseScenario>> = $props();
</script>

<Figure
  scenario={twoPhase}
  {question}
  {...brought}
  stageLabel="Space-time"
  stageHeight="30rem"
  actions="none"
  source={false}
>
  {#snippet stage(player)}
    <Stage {player} />
  {/snippet}
</Figure>
