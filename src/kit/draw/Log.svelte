<script lang="ts">
// A log: a tape of records that is closed on the left and grows to the right.
import type { Snippet } from 'svelte';
import Cells from './Cells.svelte';
import type { Cell } from './cell.ts';

interface Props {
  name?: string;
  /** The records, oldest first. For another layout, pass children instead. */
  records?: readonly Cell[];
  /** The name by which a step highlights the whole log. */
  part?: string;
  children?: Snippet;
}
let { name = 'Log', records, part = 'log', children }: Props = $props();
</script>

<div class="log log-tape" data-part={part}>
  <b>{name}</b>
  {#if records}<Cells cells={records} label={name} />{/if}
  {@render children?.()}
</div>

<style>
.log {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr);
  gap: var(--space-2);
  align-items: center;
  min-height: var(--log-height, 2.5rem);
  padding-block: 3px;
}

b {
  padding-inline-start: var(--space-2);
  font-size: var(--text-label);
}
</style>
