<script lang="ts" module>
// The memtable figure, which follows puts and deletes from the memtable through a flush to level 0.
import { prepare } from '../../../kit/play/history.ts';
import { memtable } from './scenario.ts';

await prepare(memtable);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import FlushStage from './FlushStage.svelte';
</script>

<Figure
  scenario={memtable}
  question="Where do writes and deletes go?"
  storyPresses={3}
  stageHeight="24rem"
>
  {#snippet stage(player)}<FlushStage now={player.state} />{/snippet}
</Figure>
