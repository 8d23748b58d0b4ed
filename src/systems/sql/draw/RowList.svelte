<script lang="ts">
// A table or an index, with named columns and one line for each key. `--list-height` is the height
// of its lines together.
import './key-states.css';
import type { Snippet } from 'svelte';
import Table from '../../../kit/draw/Table.svelte';
import { cssPercent, grouped } from '../../../kit/text/format.ts';
import { fractionOf, type RowListData } from './row-list.ts';

interface Props {
  list: RowListData;
  /** Drawn over the lines. */
  children?: Snippet | undefined;
}
let { list, children }: Props = $props();

const { name, note, part, columns, rows, slots, frames = [] } = $derived(list);
const isDense = $derived(rows.length > slots);
/** A column is about as wide as its name. */
const widths = $derived(columns.map((column) => column.length + 2));
const percent = (position: number) => cssPercent(fractionOf(list, position));
</script>

<div
  class="list"
  style:flex-grow={widths.reduce((sum, width) => sum + width, 2)}
  style:--columns={widths.map((width) => `minmax(0, ${width}fr)`).join(' ')}
>
  <Table {name} {note} {part}>
    <div role="table" aria-label={name}>
      <div class="names ui-soft" role="row">
        {#each columns as column (column)}<span role="columnheader">{column}</span>{/each}
      </div>
      <div class={['lines', { dense: isDense }]} role="rowgroup">
        {#each isDense ? [] : rows as row, position (row.key)}
          <div
            class={['line', { shape: row.concept }]}
            role="row"
            data-concept={row.concept}
            data-key-state={row.state}
            data-part={row.part}
            data-action={JSON.stringify(row.action)}
            data-moves
            style:height={percent(1)}
            style:transform="translateY({100 * position}%)"
          >
            {#each row.cells as cell, column (column)}<span role="cell">{cell}</span>{/each}
          </div>
        {/each}
        <div aria-hidden="true">
          {#each frames as { first, end } (first)}
            <i style:top={percent(first)} style:height={percent(end - first)}></i>
          {/each}
          {@render children?.()}
        </div>
        {#if isDense}
          <div class="size" role="row"><b role="cell">{grouped(rows.length)} keys</b></div>
        {/if}
      </div>
    </div>
  </Table>
</div>

<style>
.list {
  flex-basis: 0;
  background: var(--surface);
  font-size: var(--text-label);
  white-space: nowrap;
}

/* A title of two lines would misalign the arrows between lists. */
.list :global(p) {
  white-space: nowrap;
}

.names,
.line {
  display: grid;
  grid-template-columns: var(--columns);
  place-items: center;
}

.lines {
  position: relative;
  display: grid;
  height: var(--list-height);
}

.line {
  position: absolute;
  inset: 0 0 auto;
  font-family: var(--font-mono);
  line-height: 1;
}

.line:not(.shape) {
  background: var(--fill, var(--band));
  border-block-start: 1px solid var(--surface);
}

.line:global([data-focus]) {
  z-index: 1;
}

i {
  position: absolute;
  inset-inline: 0;
  min-height: 2px;
  outline: 2px solid var(--c-current);
  outline-offset: -1px;
}

.dense {
  background: repeating-linear-gradient(var(--line) 0 1px, var(--band) 1px 3px);
}

.dense i {
  background: var(--c-current);
  outline: 0;
}

.size {
  position: absolute;
  place-self: center;
  padding: var(--space-1) var(--space-2);
  background: var(--surface);
}

@container figure (width < 40rem) {
  .list {
    font-size: var(--text-min);
  }
}
</style>
