<script lang="ts">
// The recovery steps figure: a store that also has a table and a manifest.
import Figure from '../../../kit/ui/Figure.svelte';
import RecoveryStage from './RecoveryStage.svelte';
import { recoverySteps } from './scenario.ts';
</script>

<Figure
  scenario={recoverySteps}
  question="Where does recovery find the writes?"
  stopsAtEvents
  stageHeight="21rem"
>
  {#snippet stage(player)}
    <div class="stage"><RecoveryStage {player} /></div>
  {/snippet}
</Figure>

<style>
.stage {
  --indent: 3rem;
  --record-width: 3.5rem;
  --card-height: 2.25rem;
}
</style>
