<script lang="ts">
// The Bloom filter figure, which shows the bits that each key sets and each lookup tests.
import Figure, { type FigureOverrides } from '../../../player/Figure.svelte';
import type { PlayerOf } from '../../../player/player.svelte.ts';
import BloomStage from './BloomStage.svelte';
import { bloom } from './scenario.ts';

interface Props extends FigureOverrides<PlayerOf<typeof bloom>> {
  fixedKeys?: boolean;
}
let { fixedKeys = false, question = 'Is this key in the table?', ...brought }: Props = $props();
</script>

<Figure
  scenario={bloom}
  {question}
  {...brought}
  stageLabel="Bits"
  stageHeight="28rem"
  source={false}
>
  {#snippet stage(player)}
    <BloomStage {player} {fixedKeys} />
  {/snippet}
</Figure>
