<script lang="ts">
// The compression figure, which compares lookups in an uncompressed and a compressed table.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure, { type FigureOverrides } from '../../../kit/ui/Figure.svelte';
import CompressionStage from './CompressionStage.svelte';
import { blocks } from './tables.ts';

let {
  question = 'How much does compression save?',
  ...brought
}: FigureOverrides<PlayerOf<typeof blocks>> = $props();
</script>

<Figure
  scenario={blocks}
  {question}
  {...brought}
  stageLabel="Blocks"
  stageHeight="22rem"
  actions="none"
>
  {#snippet stage(player)}
    <CompressionStage {player} />
  {/snippet}
</Figure>
