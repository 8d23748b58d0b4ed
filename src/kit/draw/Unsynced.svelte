<script lang="ts">
// The bytes that files have received but no sync has stored. Draw this strip at the edge of a Disk,
// and never inside it.
import type { Snippet } from 'svelte';

let { children }: { children?: Snippet } = $props();
</script>

<div class="unsynced shape" data-concept="volatile" data-part="unsynced">
  <b>Not synced</b>
  <div>{@render children?.()}</div>
</div>

<style>
.unsynced {
  display: grid;
  grid-template-columns: min-content minmax(0, 1fr);
  gap: var(--space-2);
  align-items: center;
  padding: 2px var(--space-2);
  border-radius: 6px;
}

b {
  font-size: var(--text-label);
  line-height: 1;
  white-space: var(--unsynced-wrap, nowrap);
}
</style>
