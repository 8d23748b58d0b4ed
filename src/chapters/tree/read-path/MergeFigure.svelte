<script lang="ts">
// The merge figure, which shows how a scan merges five sorted runs into one.
import Figure from '../../../kit/ui/Figure.svelte';
import MergeStage from './MergeStage.svelte';
import { mergeScan } from './merge-scenario.ts';
</script>

<Figure
  scenario={mergeScan}
  question="How does a scan merge five sorted runs?"
  stageLabel="Cursors"
  stageHeight="33rem"
  source={false}
>
  {#snippet stage(player)}
    <MergeStage {player} />
  {/snippet}
</Figure>
