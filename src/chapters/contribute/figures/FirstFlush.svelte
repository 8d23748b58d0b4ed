<script lang="ts">
// Figure: the keys in memory and on disk, before and after a flush.
import Cells from '../../../kit/draw/Cells.svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import { travel } from '../../../kit/draw/travel.svelte.ts';
import type { Concept } from '../../../kit/text/caption.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import { firstFlush } from './scenario.ts';

const cellsOf = (keys: readonly string[], concept: Concept) =>
  keys.toSorted().map((key) => ({ key: `${concept}-${key}`, label: key, concept }));
const tripOf = (key: string) => ({ part: `durable-${key}`, from: `volatile-${key}` });
</script>

<Figure scenario={firstFlush} question="Where does a flush put the keys?" stageHeight="10rem">
  {#snippet stage(player)}
    {const { memory } = $derived(player.between?.before ?? player.state)}
    {const { disk } = $derived(player.between?.after ?? player.state)}
    <div class="ui-stack" {@attach travel(() => player.between?.progress, memory.map(tripOf))}>
      <Medium kind="memory">
        <Cells label="Memtable" cells={cellsOf(memory, 'volatile')} />
      </Medium>
      <Medium kind="disk">
        <Cells label="Keys in tables" cells={cellsOf(disk, 'durable')} />
      </Medium>
    </div>
  {/snippet}
</Figure>

<style>
div :global(ol) {
  min-height: 1.75rem;
}
</style>
