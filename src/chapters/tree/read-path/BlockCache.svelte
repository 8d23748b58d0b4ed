<script lang="ts" module>
// The block cache figure, which shows that hot blocks survive a full scan.
import { prepare } from '../../../kit/play/history.ts';
import { blockCache } from './scenario.ts';

await prepare(blockCache);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import TwoCaches from './TwoCaches.svelte';
</script>

<Figure
  scenario={blockCache}
  question="Do hot blocks survive a scan?"
  stageLabel="Caches"
  stageHeight="22rem"
  tabs={[{ id: 'queues', label: 'Queues', body: queues }]}
>
  {#snippet stage(player)}
    <TwoCaches {player} />
  {/snippet}
</Figure>

{#snippet queues(player: PlayerOf<typeof blockCache>)}
  <Lazy load={() => import('./CacheStage.svelte')} props={{ now: player.state }} />
{/snippet}
