<script lang="ts" module>
// The figure that compares an LSM tree and a B-tree under the same workload.
import { prepare } from '../../../player/history.ts';
import { both } from './scenario.ts';

await prepare(both);
</script>

<script lang="ts">
import Figure from '../../../player/Figure.svelte';
import BothStage from './BothStage.svelte';
</script>

<Figure
  scenario={both}
  question="Which tree writes more for the same keys?"
  stageLabel="Both"
  stageHeight="29.5rem"
>
  {#snippet stage(player)}
    <BothStage {player} />
  {/snippet}
</Figure>
