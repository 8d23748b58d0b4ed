<script lang="ts">
// The key ranges of one level's tables, on the axis that all levels share. A table's details give
// its overlaps in words.
import { cssPercent } from '../../../../kit/text/format.ts';
import { partOf } from '../../lsm/state.ts';
import type { RangeBar } from './layout.ts';

let { bars, level }: { bars: readonly RangeBar[]; level: number } = $props();
</script>

<div aria-hidden="true">
  {#each bars.filter(({ table }) => table.level === level) as { table, start, end } (table.number)}
    <span
      data-part="range {partOf(table)}"
      data-concept="durable"
      style:grid-row={level > 0 ? 1 : undefined}
      style:margin-left={cssPercent(start)}
      style:width={cssPercent(end - start)}
    >
      <b>{table.number}</b>
    </span>
  {/each}
</div>

<style>
div {
  display: grid;
  flex: 0 0 var(--ranges-width);
  grid-auto-rows: minmax(0, 0.9rem);
  gap: 2px;
  align-content: center;
  margin-inline-start: auto;
  background: var(--band);
}

span {
  container-type: inline-size;
  display: grid;
  place-content: center;
  grid-column: 1;
  min-width: 3px;
  background: var(--tone);
  border-inline-end: 1px solid var(--band);
  font-size: var(--text-min);
  line-height: 0;
  color: var(--on-solid);
}

@container (width < 1rem) {
  b {
    display: none;
  }
}
</style>
