<script lang="ts">
// A row of equally wide servers, with room above it for their crowns and tags.
import type { Snippet } from 'svelte';

let { label, children }: { label: string; children: Snippet } = $props();
</script>

<div class="servers ui-equal" role="group" aria-label={label}>{@render children()}</div>

<style>
.servers {
  gap: var(--server-gap, clamp(6px, 2cqw, 1.5rem));
  padding-block-start: 1rem;
  text-align: center;
}

.servers > :global(.machine > .contents) {
  padding: var(--space-1);
}
</style>
