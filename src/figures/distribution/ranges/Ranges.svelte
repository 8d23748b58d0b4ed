<script lang="ts" module>
// Figure: a client with a stale range map reads a key whose range has moved.
import { prepare } from '../../../player/history.ts';
import { ranges } from './scenario.ts';

await prepare(ranges);
</script>

<script lang="ts">
import Figure from '../../../player/Figure.svelte';
import RangesStage from './RangesStage.svelte';
</script>

<Figure
  scenario={ranges}
  question="The range has moved, and the client doesn’t know. Who tells it?"
  stageLabel="Ranges"
  stageHeight="19rem"
>
  {#snippet stage(player)}
    <RangesStage state={player.state} />
  {/snippet}
</Figure>
