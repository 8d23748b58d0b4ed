<script lang="ts">
// The Bloom filter figure, which shows the bits that each key sets and each lookup tests.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import ProbeStage from './ProbeStage.svelte';
import { bloom } from './scenario.ts';
</script>

<Figure
  scenario={bloom}
  question="Is this key in the table?"
  stageLabel="Bits"
  stageHeight="24rem"
  tabs={[{ id: 'details', label: 'Details', body: details }]}
  actions="none"
  source={false}
>
  {#snippet stage(player)}
    <ProbeStage {player} />
  {/snippet}
</Figure>

{#snippet details(player: PlayerOf<typeof bloom>)}
  <Lazy load={() => import('./BloomStage.svelte')} props={{ player }} />
{/snippet}
