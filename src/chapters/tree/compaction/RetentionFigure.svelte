<script lang="ts">
// The retention figure, which shows the entries that a compaction keeps and drops.
import Figure from '../../../kit/ui/Figure.svelte';
import RetentionStage from './RetentionStage.svelte';
import { retention } from './retention-scenario.ts';
</script>

<Figure
  scenario={retention}
  question="Which of these entries can a compaction drop?"
  stageHeight="27rem"
>
  {#snippet stage(player)}
    <RetentionStage state={player.state} />
  {/snippet}
</Figure>
