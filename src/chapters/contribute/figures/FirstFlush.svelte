<script lang="ts">
// Figure: the keys in memory and on disk, before and after a flush.
import Cells from '../../../kit/draw/Cells.svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import type { Concept } from '../../../kit/play/caption.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import { firstFlush } from './scenario.ts';

const cellsOf = (keys: readonly string[], concept: Concept) =>
  keys.toSorted().map((key) => ({ key, label: key, concept }));
</script>

<Figure scenario={firstFlush} question="Where does a flush put the keys?" stageHeight="10rem">
  {#snippet stage({ state })}
    <div class="ui-stack">
      <Medium kind="memory">
        <Cells label="Memtable" cells={cellsOf(state.memory, 'volatile')} />
      </Medium>
      <Medium kind="disk">
        <Cells label="Keys in tables" cells={cellsOf(state.disk, 'durable')} />
      </Medium>
    </div>
  {/snippet}
</Figure>
