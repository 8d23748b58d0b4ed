<script lang="ts">
// Figure: the versions that a read sees at each sequence number.
import Figure from '../../../kit/ui/Figure.svelte';
import AsOfStage from './AsOfStage.svelte';
import { asOf } from './as-of-scenario.ts';
</script>

<Figure
  scenario={asOf}
  question="What does a reader see if it started before the latest writes?"
  stageHeight="22rem"
>
  {#snippet stage(player)}
    <AsOfStage state={player.state} />
  {/snippet}
</Figure>
