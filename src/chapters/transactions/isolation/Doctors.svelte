<script lang="ts">
// Figure: write skew between two doctors on call.
import Figure from '../../../kit/ui/Figure.svelte';
import Stage from './Stage.svelte';
import { isolation } from './scenario.ts';
</script>

<Figure
  scenario={isolation}
  question="Can both doctors go home?"
  stageLabel="Steps"
  stageHeight="24rem"
  actions="none"
>
  {#snippet stage(player)}
    <Stage {player} />
  {/snippet}
</Figure>
