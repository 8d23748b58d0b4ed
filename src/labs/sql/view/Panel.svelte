<script lang="ts">
// One aspect of the latest statement, with a heading and a total.
import type { Snippet } from 'svelte';

interface Props {
  title: string;
  note?: string;
  children: Snippet;
}
let { title, note = '', children }: Props = $props();
</script>

<div class="panel" data-panel={title}>
  <div class="head"><span>{title}</span><span class="note">{note}</span></div>
  {@render children()}
</div>

<style>
.panel {
  font-size: var(--text-label);
  line-height: 1.35;
}

.head {
  display: flex;
  justify-content: space-between;
  margin-block-end: var(--space-2);
  border-block-end: 1px solid var(--line);
  font-size: var(--text-ui);
  font-weight: 700;
}

.note {
  font-variant-numeric: tabular-nums;
}
</style>
