<script lang="ts">
// Figure: an editable client history, checked for linearizability.
import Figure from '../../../player/Figure.svelte';
import BenchStage from './BenchStage.svelte';
import { bench } from './scenario.ts';
</script>

<Figure
  scenario={bench}
  question="Could a single copy have returned these results?"
  stageLabel="History"
  stageHeight="34rem"
  source={false}
>
  {#snippet stage(player)}
    <BenchStage {player} />
  {/snippet}
</Figure>
