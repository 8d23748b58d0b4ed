<script lang="ts">
// A titled line chart whose legend shows the last value of each line. An ancestor sets the custom
// properties of ChartFrame.
import type { ComponentProps, Snippet } from 'svelte';
import ChartFrame from './ChartFrame.svelte';
import ChartKey from './ChartKey.svelte';

interface Props extends Pick<ComponentProps<typeof ChartFrame>, 'ticks' | 'marks'> {
  title: string;
  lines: readonly { readonly label: string; readonly last: string; readonly path: string }[];
  /** Further entries of the legend. */
  children?: Snippet;
}
let { title, lines, children, ...frame }: Props = $props();

const summary = $derived(lines.map(({ label, last }) => `${label} ${last || 'none'}`).join(', '));
</script>

<div class="ui-stack" role="img" aria-label="{title}, latest values: {summary}">
  <p><b>{title}</b></p>
  <div class="plot"><ChartFrame {...frame} lines={lines.map(({ path }) => path)} /></div>
  <p class="ui-row ui-note">
    {#each lines as { label, last }, line (label)}
      <ChartKey {line}>{label} <b class="ui-mono">{last}</b></ChartKey>
    {/each}
    {@render children?.()}
  </p>
</div>

<style>
p {
  --gap: 0 var(--space-4);
  margin-inline-start: var(--scale-width);
  font-size: var(--text-label);
}

b {
  color: var(--ink);
}

.plot {
  height: var(--chart-height);
  contain: layout size;
}
</style>
