<script lang="ts">
// The table lookup figure, which shows the parts of a table file that are read to find one key.
import Figure from '../../../player/Figure.svelte';
import { tableLookup } from './scenario.ts';
import TableStage from './TableStage.svelte';
</script>

<Figure
  scenario={tableLookup}
  question="How much of the file does a lookup read?"
  stageLabel="Bytes and tree"
  stageHeight="36rem"
>
  {#snippet stage(player)}
    <TableStage {player} />
  {/snippet}
</Figure>
