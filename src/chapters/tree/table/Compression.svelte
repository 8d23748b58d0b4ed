<script lang="ts">
// The compression figure, which compares an uncompressed and a compressed table.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { rerunWith } from '../../../kit/play/settings.ts';
import { grouped } from '../../../kit/text/format.ts';
import Figure, { type FigureOverrides } from '../../../kit/ui/Figure.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import CompressionStage from './CompressionStage.svelte';
import { compression } from './compression-scenario.ts';
import { BLOCK_BYTES } from './compression-world.ts';

let {
  question = 'How much does compression save?',
  ...overrides
}: FigureOverrides<PlayerOf<typeof compression>> = $props();
</script>

<Figure scenario={compression} {question} storyPresses={2} {...overrides} stageHeight="21rem">
  {#snippet stage(player)}<CompressionStage now={player.state} />{/snippet}
  {#snippet controls(player)}
    {const write = $derived(player.run.history.actions.find((action) => action.do === 'write'))}
    <RadioRow
      label="Block size"
      options={BLOCK_BYTES.map((bytes) => [bytes, grouped(bytes)] as const)}
      value={write?.blockBytes}
      onchoose={(blockBytes) => rerunWith(player, 'write', { blockBytes })}
    />
  {/snippet}
</Figure>
