<script lang="ts" module>
// Figure: splitting and moving ranges to spread the load of one busy server.
import { prepare } from '../../../kit/play/history.ts';
import { moving } from './scenario.ts';

await prepare(moving);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { PRODUCT_KEYS } from './load.ts';
import ServersStage from './ServersStage.svelte';
</script>

<Figure
  scenario={moving}
  question="One server does all the work. How can the others share it?"
  stageLabel="Cluster"
  stageHeight="25rem"
  actions="none"
  tabs={[{ id: 'heat', label: 'Heat map', body: heatMap }]}
>
  {#snippet stage(player)}
    <ServersStage {player} />
  {/snippet}
</Figure>

{#snippet heatMap(player: PlayerOf<typeof moving>)}
  <Lazy load={() => import('./MovingStage.svelte')} props={{ player, keys: PRODUCT_KEYS }} />
{/snippet}
