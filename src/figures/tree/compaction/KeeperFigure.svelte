<script lang="ts">
// The retention figure, which shows the entries that a compaction keeps and drops.
import Figure from '../../../player/Figure.svelte';
import KeeperStage from './KeeperStage.svelte';
import { keeper } from './keeper-scenario.ts';
</script>

<Figure
  scenario={keeper}
  question="Which of these entries can a compaction drop?"
  stageLabel="Entries"
  stageHeight="27rem"
  source={false}
>
  {#snippet stage(player)}
    <KeeperStage state={player.state} />
  {/snippet}
</Figure>
