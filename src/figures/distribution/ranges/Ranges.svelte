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
  question="How does a client find out that a range has moved?"
  stageLabel="Ranges"
  stageHeight="19rem"
>
  {#snippet stage(player)}
    <RangesStage state={player.state} />
  {/snippet}
</Figure>
