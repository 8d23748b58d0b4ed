<script lang="ts" module>
// The memtable figure, which follows puts and deletes from the memtable through a flush to level 0.
import { prepare } from '../../../kit/play/history.ts';
import { memtable } from './scenario.ts';

await prepare(memtable);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import FlushStage from './FlushStage.svelte';
</script>

<Figure
  scenario={memtable}
  question="Where do writes and deletes go?"
  stageLabel="Flush"
  stageHeight="24rem"
  tabs={[{ id: 'details', label: 'Details', body: details }]}
  actions="none"
>
  {#snippet stage(player)}
    <FlushStage {player} />
  {/snippet}
</Figure>

{#snippet details(player: PlayerOf<typeof memtable>)}
  <Lazy load={() => import('./MemtableStage.svelte')} props={{ player }} />
{/snippet}
