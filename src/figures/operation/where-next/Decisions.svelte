<script lang="ts" module>
import { prepare } from '../../../player/history.ts';
import { decisions } from './scenario.ts';

await prepare(decisions);
</script>

<script lang="ts">
import Figure from '../../../player/Figure.svelte';
import DecisionStage from './DecisionStage.svelte';
</script>

<Figure
  scenario={decisions}
  question="Change one decision. Which database is it now?"
  stageLabel="Decisions"
  stageHeight="29rem"
  actions="none"
  source={false}
>
  {#snippet stage(player)}
    <DecisionStage {player} />
  {/snippet}
</Figure>
