<script lang="ts">
// A glow behind the entry that a search is checking. It fills its parent, and arrives from the
// place named `from`.
import { type Trip, travel } from './travel.svelte.ts';

let { from, progress }: { from: Trip['from']; progress: number | undefined } = $props();
</script>

<i {@attach travel(() => progress, { from, span: [0, 0.8] })}></i>

<style>
i {
  position: absolute;
  z-index: 0 !important; /* also while it travels, so that it hides no text */
  inset: -4px;
  background: color-mix(in oklab, var(--highlight) 70%, transparent);
  border-radius: 6px;
  pointer-events: none;
}
</style>
