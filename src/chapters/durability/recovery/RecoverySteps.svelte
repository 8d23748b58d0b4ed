<script lang="ts">
// The recovery steps figure, which follows one recovery through the files.
import Figure from '../../../kit/ui/Figure.svelte';
import StepsStage from './StepsStage.svelte';
import { recoverySteps } from './scenario.ts';
</script>

<Figure scenario={recoverySteps} question="What does a store do before it serves requests?">
  {#snippet stage(player)}
    <StepsStage {player} />
  {/snippet}
</Figure>
