<script lang="ts">
// The table lookup figure, which shows the parts of a table file that are read to find one key.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import BlocksStage from './BlocksStage.svelte';
import { tableLookup } from './scenario.ts';
</script>

<Figure
  scenario={tableLookup}
  question="How much does a lookup read?"
  stageLabel="Blocks"
  stageHeight="26rem"
  tabs={[{ id: 'bytes', label: 'Bytes', body: bytes }]}
  actions="none"
>
  {#snippet stage(player)}
    <BlocksStage {player} />
  {/snippet}
</Figure>

{#snippet bytes(player: PlayerOf<typeof tableLookup>)}
  <Lazy load={() => import('./TableStage.svelte')} props={{ player }} />
{/snippet}
