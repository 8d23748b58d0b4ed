<script lang="ts" module>
// The figure that compares an LSM tree and a B-tree under the same workload.
import { prepare } from '../../../player/history.ts';
import { both } from './scenario.ts';

await prepare(both);
</script>

<script lang="ts">
import Figure from '../../../player/Figure.svelte';
import Lazy from '../../../player/Lazy.svelte';
import type { PlayerOf } from '../../../player/player.svelte.ts';
import WrittenStage from './WrittenStage.svelte';
</script>

<Figure
  scenario={both}
  question="Which tree writes more for the same keys?"
  stageLabel="Written"
  stageHeight="20rem"
  actions="none"
  lenses={[{ id: 'details', label: 'Details', body: details }]}
>
  {#snippet stage(player)}
    <WrittenStage {player} />
  {/snippet}
</Figure>

{#snippet details(player: PlayerOf<typeof both>)}
  <Lazy load={() => import('./BothStage.svelte')} props={{ player }} />
{/snippet}
