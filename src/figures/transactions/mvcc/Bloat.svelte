<script lang="ts" module>
// Figure: the disk space that a forgotten reader costs.
import { prepare } from '../../../player/history.ts';
import { bloat } from './bloat.ts';

await prepare(bloat);
</script>

<script lang="ts">
import Figure from '../../../player/Figure.svelte';
import BloatStage from './BloatStage.svelte';
</script>

<Figure
  scenario={bloat}
  question="How much space does a forgotten reader cost?"
  stageLabel="Bytes"
  stageHeight="20rem"
  source={false}
>
  {#snippet stage(player)}
    <BloatStage state={player.state} />
  {/snippet}
</Figure>
