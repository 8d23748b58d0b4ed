<script lang="ts">
// Figure: a gallery of anomalies, and the isolation levels that prevent them.
import Figure from '../../../kit/ui/Figure.svelte';
import Stage from './Stage.svelte';
import { anomalies } from './scenario.ts';
</script>

<Figure
  scenario={anomalies}
  question="Which level prevents which anomaly?"
  stageLabel="Steps"
  stageHeight="32rem"
  actions="none"
>
  {#snippet stage(player)}
    <Stage {player} isGallery />
  {/snippet}
</Figure>
