<script lang="ts">
// Four charts of the workbench's last two minutes, redrawn after each reading.
import ChartFrame from '../../kit/draw/ChartFrame.svelte';
import ChartKey from '../../kit/draw/ChartKey.svelte';
import type { Panel } from './series.ts';

const { panels }: { panels: readonly Panel[] } = $props();

const summary = ({ title, lines }: Panel) =>
  `${title}, the last two minutes: ${lines.map(({ label, last }) => `${label} ${last || 'none'} now`).join(', ')}`;
</script>

<div class="series">
  {#each panels as panel (panel.title)}
    {@const { title, lines, ticks, stalls } = panel}
    <div class="panel" role="img" aria-label={summary(panel)}>
      <p class="name">{title}</p>
      <div class="plot">
        <ChartFrame {ticks} lines={lines.map(({ path }) => path)}>
          {#snippet marks()}
            {#each stalls as { percent, kind }, index (index)}
              <path class="stall" data-stall={kind} d="M{percent} 0V100" />
            {/each}
          {/snippet}
        </ChartFrame>
      </div>
      <p class="labels">
        {#each lines as { label, last }, line (label)}
          <ChartKey {line}>{label} <b>{last}</b></ChartKey>
        {/each}
        {#if stalls.length > 0}<span class="stalled">write stall</span>{/if}
      </p>
    </div>
  {/each}
</div>
<p class="axis">The charts show the last two minutes, with gaps where nothing was measured.</p>

<style>
.series {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(min(20rem, 100%), 1fr));
  gap: var(--space-4) var(--space-6);
}

.panel {
  --chart-height: 6.5rem;
  --scale-width: 4rem;

  font-size: var(--text-label);
}

p {
  margin: 0;
}

.name {
  margin-inline-start: var(--scale-width);
  margin-bottom: var(--space-2);
  font-weight: 600;
}

.plot {
  height: var(--chart-height);
  contain: layout size;
}

.stall {
  stroke: var(--accent-wash);
  stroke-width: 3;
}

.stall[data-stall='stop'] {
  stroke: var(--wrong);
  stroke-width: 1.5;
}

.labels {
  display: flex;
  margin-inline-start: var(--scale-width);
  flex-wrap: wrap;
  gap: 0 var(--space-4);
  padding-top: var(--space-1);
  color: var(--ink-soft);
}

.labels b {
  font-family: var(--font-mono);
  color: var(--ink);
}

.stalled::before {
  display: inline-block;
  width: 4px;
  height: 1em;
  margin-inline-end: var(--space-1);
  vertical-align: middle;
  content: '';
  background: var(--accent-wash);
  border-inline-end: 1.5px solid var(--wrong);
}

.axis {
  margin-top: var(--space-2);
  font-size: var(--text-label);
  color: var(--ink-soft);
}
</style>
