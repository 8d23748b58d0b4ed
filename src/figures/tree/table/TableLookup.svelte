<script lang="ts">
// The table lookup figure, which shows the parts of a table file that are read to find one key.
import Figure from '../../../player/Figure.svelte';
import Lazy from '../../../player/Lazy.svelte';
import type { PlayerOf } from '../../../player/player.svelte.ts';
import BlocksStage from './BlocksStage.svelte';
import { tableLookup } from './scenario.ts';
</script>

<Figure
  scenario={tableLookup}
  question="How much does a lookup read?"
  stageLabel="Blocks"
  stageHeight="26rem"
  lenses={[{ id: 'bytes', label: 'Bytes', body: bytes }]}
  actions="none"
>
  {#snippet stage(player)}
    <BlocksStage {player} />
  {/snippet}
</Figure>

{#snippet bytes(player: PlayerOf<typeof tableLookup>)}
  <Lazy load={() => import('./TableStage.svelte')} props={{ player }} />
{/snippet}
