<script lang="ts">
// Figure: validating a transaction's read set against concurrent commits.
import Figure from '../../../player/Figure.svelte';
import { validation } from './scenario.ts';
import ValidationStage from './ValidationStage.svelte';
</script>

<Figure
  scenario={validation}
  question="Has anything that the transaction read changed?"
  stageLabel="Keys"
  stageHeight="20rem"
  actions="none"
>
  {#snippet stage(player)}
    <ValidationStage {player} />
  {/snippet}
</Figure>
