<script lang="ts">
// The recovery steps figure, which follows one recovery event by event.
import Figure from '../../../kit/ui/Figure.svelte';
import StepsStage from './StepsStage.svelte';
import { recoverySteps } from './scenario.ts';
</script>

<Figure
  scenario={recoverySteps}
  question="What does a store do before it serves requests?"
  stageLabel="Steps"
  stageHeight="25rem"
>
  {#snippet stage(player)}
    <StepsStage {player} />
  {/snippet}
</Figure>
