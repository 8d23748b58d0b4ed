<script lang="ts" module>
// The read path figure, which shows the memtables, filters and blocks that a get checks.
import { prepare } from '../../../kit/play/history.ts';
import { readPath } from './scenario.ts';

await prepare(readPath);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import Levels from './Levels.svelte';
</script>

<Figure
  scenario={readPath}
  question="How many blocks are read?"
  storyPresses={3}
  stageHeight="24rem"
>
  {#snippet stage(player)}
    <Levels now={player.state} />
  {/snippet}
</Figure>
