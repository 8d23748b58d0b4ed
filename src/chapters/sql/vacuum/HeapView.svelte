<script lang="ts">
// One page of a table in detail, above the whole file.
import type { Snippet } from 'svelte';
import FileMap from './FileMap.svelte';
import type { Heap } from './heap.ts';
import PageView from './PageView.svelte';

interface Props {
  heap: Heap;
  offsets?: readonly number[][];
  /** The page that a statement has reached, while the counts of the file are unknown. */
  swept?: number | undefined;
  room?: number;
  written?: readonly number[] | undefined;
  /** Replaces the number of the page with a control. */
  children?: Snippet;
}
let { heap, offsets, swept, room = 0, written = [], children }: Props = $props();
</script>

<div class="ui-stack">
  <p class="ui-spread">
    {#if children}{@render children()}{:else}<b>Page {heap.page.number}</b>{/if}
    <span class={['old ui-note', { open: heap.oldXid > 0 }]} data-part="old">
      {heap.oldXid > 0 ? `Transaction ${heap.oldXid} is open` : 'No old transaction'}
    </span>
  </p>
  <PageView page={heap.page} {written} {offsets} />
  <FileMap {heap} {room} marked={swept ?? heap.page.number} hasCounts={swept === undefined} />
</div>

<style>
.ui-stack {
  --gap: var(--space-1);
  --pages-per-row: 42;
  --page-height: 11px;
}

.old {
  padding-inline: var(--space-2);
  border: var(--stroke) solid transparent;
}

.open {
  background: var(--f-value);
  border-color: var(--x-intent);
  color: var(--f-value-ink);
  font-weight: 600;
}
</style>
