<script lang="ts">
// The Bytes tab of the table lookup figure: the small table's file, in which the bytes that a lookup
// examines are marked.
import HexGrid from '../../../kit/draw/HexGrid.svelte';
import type { TableState } from './projection.ts';
import { STOCK_SHAPE as shape } from './world.ts';

let { now }: { now: TableState } = $props();

/** The list scrolls to the selected field, and so shows the fields in this many bytes. */
const LEADING_BYTES = 16;

let widthPx = $state(0);
const isWide = $derived(widthPx >= 560);
/** A lookup in a large table does not touch this file. */
const current = $derived(now.large ? undefined : now.examined);
</script>

<div class={{ wide: isWide }} bind:clientWidth={widthPx}>
  <HexGrid
    bytes={shape.bytes}
    label="the table of {shape.blocks.length} blocks"
    spans={shape.spans}
    {current}
    selected={current ? current.offset + Math.min(current.size, LEADING_BYTES) - 1 : 0}
    rowsMax={isWide ? 11 : 6}
  />
</div>

<style>
/* Rows of eight bytes leave room for the fields beside them. */
.wide {
  max-width: 39rem;
}

.wide :global(.hex .body[data-fields]) {
  grid-template-columns: 41ch minmax(0, 1fr);
}

.wide :global(ul) {
  max-height: var(--grid);
}
</style>
