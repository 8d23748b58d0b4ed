<script lang="ts" module>
// The figure that compares an LSM tree and a B-tree under the same workload.
import { prepare } from '../../../kit/play/history.ts';
import { both } from './scenario.ts';

await prepare(both);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import WrittenStage from './WrittenStage.svelte';
</script>

<Figure
  scenario={both}
  question="Which tree writes more for the same keys?"
  stageLabel="Written"
  stageHeight="20rem"
  actions="none"
  tabs={[{ id: 'details', label: 'Details', body: details }]}
>
  {#snippet stage(player)}
    <WrittenStage {player} />
  {/snippet}
</Figure>

{#snippet details(player: PlayerOf<typeof both>)}
  <Lazy load={() => import('./BothStage.svelte')} props={{ player }} />
{/snippet}
