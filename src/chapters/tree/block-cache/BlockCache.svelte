<script lang="ts" module>
// The block cache figure, which shows that hot blocks survive a full scan.
import { prepare } from '../../../kit/play/history.ts';
import { blockCache } from './scenario.ts';

await prepare(blockCache);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import TwoCaches from './TwoCaches.svelte';
</script>

<Figure
  scenario={blockCache}
  question="Do hot blocks survive a scan?"
  storyPresses={2}
  stageHeight="22rem"
>
  {#snippet stage(player)}
    <TwoCaches {player} />
  {/snippet}
</Figure>
