<script lang="ts">
// One aspect of the latest statement, with a heading and a total.
import type { Snippet } from 'svelte';

interface Props {
  title: string;
  note?: string;
  /** The height to reserve, which fits the guides' statements. */
  height: string;
  children: Snippet;
}
let { title, note = '', height, children }: Props = $props();
</script>

<div class="ui-break" data-panel={title} style:min-height={height}>
  <p class="ui-spread"><b>{title}</b><b>{note}</b></p>
  {@render children()}
</div>

<style>
div {
  font-size: var(--text-label);
  line-height: 1.35;
}

p {
  margin-block-end: var(--space-1);
  border-block-end: 1px solid var(--line);
  font-size: var(--text-ui);
}
</style>
