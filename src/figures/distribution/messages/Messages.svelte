<script lang="ts">
// Figure: three servers use heartbeats and a timeout to detect failures.
import Figure, { type FigureOverrides } from '../../../player/Figure.svelte';
import type { PlayerOf } from '../../../player/player.svelte.ts';
import Stage from './Stage.svelte';
import { type MessagesScenario, messages } from './scenario.ts';

interface Props extends FigureOverrides<PlayerOf<MessagesScenario>> {
  fixedTimeout?: boolean;
}
let {
  fixedTimeout = false,
  question = 'C is silent. Has it crashed?',
  ...brought
}: Props = $props();
</script>

<Figure
  scenario={messages}
  {question}
  {...brought}
  stageLabel="Space-time"
  stageHeight="32rem"
  source={false}
>
  {#snippet stage(player)}
    <Stage {player} {fixedTimeout} />
  {/snippet}
</Figure>
