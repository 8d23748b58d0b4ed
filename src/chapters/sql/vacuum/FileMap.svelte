<script lang="ts">
// A table's file as one box for each page, filled by its live and dead versions.
import { grouped } from '../../../kit/text/format.ts';
import { fileSize } from './format.ts';
import type { Heap } from './heap.ts';

interface Props {
  heap: Heap;
  /** The number of pages for which room is reserved, so that the height stays the same. */
  room: number;
  /** The page that is drawn in detail. */
  marked?: number;
  hasCounts?: boolean;
}
let { heap, room, marked, hasCounts = true }: Props = $props();

const { live, dead, held, pending } = $derived(heap.counts);
const drawn = $derived(heap.liveEighths.length);
</script>

<div class="file" data-part="file" data-bare>
  <p class="ui-spread">
    <b>File: {fileSize(heap.pages)}</b>
    <span class={['ui-note', { absent: !hasCounts }]}>
      <i class="key" style:--live="8"></i>
      {grouped(live)} live
      <i class={['key', { held: held > 0 }]} style:--dead="8"></i>
      {grouped(dead + held)} dead{#if pending}, {grouped(pending)} pending{/if}
      {#if drawn < heap.pages}in the first {drawn} pages{/if}
    </span>
  </p>
  <div class="pages" aria-hidden="true">
    {#each { length: Math.max(room, drawn) } as _, page (page)}
      <i
        class={{ absent: page >= drawn, marked: page === marked, held: held > 0 }}
        style="--live: {heap.liveEighths[page] ?? 0}; --dead: {heap.deadEighths[page] ?? 0}"
      ></i>
    {/each}
  </div>
</div>

<style>
.pages {
  display: grid;
  grid-template-columns: repeat(var(--pages-per-row, 32), minmax(0, 1fr));
  gap: 2px;
  margin-block-start: 2px;
}

/* From the bottom: live versions are solid, dead ones are hatched, and free space is blank. */
i {
  --live: 0;
  --dead: 0;
  --hatch: var(--x-aborted);
  height: var(--page-height, 22px);
  background:
    linear-gradient(var(--x-committed) 0 0) bottom / 100%
      max(var(--live) * 12.5%, min(var(--live), 1) * 3px) no-repeat,
    repeating-linear-gradient(-45deg, var(--hatch) 0 1px, transparent 1px 4px) bottom / 100%
      calc((var(--live) + var(--dead)) * 12.5%) no-repeat;
  border: 1px solid var(--line-strong);
}

.held {
  --hatch: var(--x-intent);
}

.absent {
  visibility: hidden;
}

.marked {
  border-color: var(--ink);
  outline: 1px solid var(--ink);
}

.key {
  display: inline-block;
  width: 10px;
  height: 10px;
  margin-inline-start: var(--space-1);
}
</style>
