<script lang="ts" module>
// Figure: splitting and moving ranges to spread the load of one busy server.
import { prepare } from '../../../player/history.ts';
import { moving } from './scenario.ts';

await prepare(moving);
</script>

<script lang="ts">
import Figure from '../../../player/Figure.svelte';
import { PRODUCT_KEYS } from './load.ts';
import MovingStage from './MovingStage.svelte';
</script>

<Figure
  scenario={moving}
  question="One server does all the work. How can the others share it?"
  stageLabel="Heat map"
  stageHeight="25rem"
  actions="none"
>
  {#snippet stage(player)}
    <MovingStage {player} keys={PRODUCT_KEYS} />
  {/snippet}
</Figure>
