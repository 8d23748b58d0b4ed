<script lang="ts">
// Figure: a WHERE clause selects ranges of an index, or reads the whole table.
import Figure from '../../../kit/ui/Figure.svelte';
import IndexesStage from './IndexesStage.svelte';
import { indexes } from './scenario.ts';
</script>

<Figure
  scenario={indexes}
  question="Which keys does the query read?"
  stageLabel="Keys"
  stageHeight="22rem"
  actions="none"
  source={false}
>
  {#snippet stage(player)}
    <IndexesStage {player} />
  {/snippet}
</Figure>
