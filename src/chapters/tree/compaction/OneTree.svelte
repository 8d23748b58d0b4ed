<script lang="ts" module>
// The first figure of the compaction page, which shows the levels of one store as it compacts.
import { prepare } from '../../../kit/play/history.ts';
import { oneTree } from './one-tree.ts';

await prepare(oneTree);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import MergeStage from './MergeStage.svelte';
</script>

<Figure
  scenario={oneTree}
  question="Every flush adds a table. How do reads stay fast?"
  stageLabel="Levels"
  stageHeight="15rem"
>
  {#snippet stage(player)}
    <MergeStage side={player.state.leveled} />
  {/snippet}
</Figure>
