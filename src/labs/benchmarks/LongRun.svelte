<script lang="ts">
// Stacked charts of the long-running benchmark, with a shared x-axis. The page lists the
// numbers in a table below.

import ChartPanel from '../../kit/draw/ChartPanel.svelte';
import Panel from '../../kit/ui/Panel.svelte';
import { panels, xTicks } from './long-views.ts';
import { type LongResult } from './results.ts';

interface Props {
  title: string;
  result: LongResult;
}

const { title, result }: Props = $props();
</script>

<Panel question={title} data-long-run>
  <div class="charts ui-stack">
    {#each panels(result) as { title, lines, ticks } (title)}<ChartPanel
        {title}
        {lines}
        {ticks}
      />{/each}
    <div class="axis ui-mono" aria-hidden="true">
      {#each xTicks(result) as { percent, text } (text)}<span
          class="ui-label"
          style:left="{percent}%"
        >
          {text}
        </span>{/each}
    </div>
  </div>
  <p class="ui-note">
    The horizontal axis counts overwrites. Each line is labeled with its final value.
  </p>
</Panel>

<style>
.charts {
  --chart-height: 6rem;
  --scale-width: 3rem;
  --line-0: var(--ink);
  --line-1: var(--ink-soft);
}

.axis {
  position: relative;
  height: 1.5em;
  margin-inline-start: var(--scale-width);
  border-top: 1px solid var(--ink);
}

span {
  translate: -50%;
}

span:first-child {
  translate: 0;
}

span:last-child {
  translate: -100%;
}

@media (max-width: 45em) {
  span:nth-child(even) {
    display: none;
  }
}
</style>
