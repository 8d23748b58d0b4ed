<script lang="ts" module>
// The block cache figure, which shows that hot blocks survive a full scan.
import { prepare } from '../../../player/history.ts';
import { blockCache } from './scenario.ts';

await prepare(blockCache);
</script>

<script lang="ts">
import Figure from '../../../player/Figure.svelte';
import CacheStage from './CacheStage.svelte';
</script>

<Figure
  scenario={blockCache}
  question="What is left in the cache after a full scan?"
  stageLabel="Queues"
  stageHeight="22rem"
>
  {#snippet stage(player)}
    <CacheStage {player} />
  {/snippet}
</Figure>
