<script lang="ts" module>
// Figure: the disk space that a forgotten reader costs.
import { prepare } from '../../../kit/play/history.ts';
import { bloat } from './bloat-scenario.ts';

await prepare(bloat);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import BloatStage from './BloatStage.svelte';
</script>

<Figure
  scenario={bloat}
  question="How much space does a forgotten reader cost?"
  stageHeight="20rem"
>
  {#snippet stage(player)}
    <BloatStage state={player.state} />
  {/snippet}
</Figure>
