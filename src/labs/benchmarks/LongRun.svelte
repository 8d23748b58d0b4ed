<script lang="ts">
// Stacked charts of the long-running benchmark, with a shared x-axis. The page lists the
// numbers in a table below.
import type { LongResult } from '../../../bench/long.ts';
import ChartFrame from '../../kit/draw/ChartFrame.svelte';
import ChartKey from '../../kit/draw/ChartKey.svelte';
import { panels, xTicks } from './long-views.ts';

interface Props {
  title: string;
  result: LongResult;
}

const { title, result }: Props = $props();

const drawn = $derived(panels(result));
const across = $derived(xTicks(result));
</script>

<figure class="long not-content" data-long-run>
  <p class="title">{title}</p>
  {#each drawn as { title: name, lines, ticks } (name)}
    <div
      class="panel"
      role="img"
      aria-label="{name}: {lines
        .map(({ label, last }) => `${label} ${last} at the end`)
        .join(', ')}"
    >
      <p class="name">{name}</p>
      <ChartFrame {ticks} lines={lines.map(({ path }) => path)} />
      <p class="labels">
        {#each lines as { label, last }, line (label)}
          <ChartKey {line}>{label} <b>{last}</b></ChartKey>
        {/each}
      </p>
    </div>
  {/each}
  <div class="axis" aria-hidden="true">
    {#each across as { percent, text } (text)}<span style:left="{percent}%">{text}</span>{/each}
  </div>
  <figcaption>
    The horizontal axis counts overwrites. Each line is labeled with its final value.
  </figcaption>
</figure>

<style>
.long {
  --chart-height: 6rem;
  --scale-width: 3rem;
  --line-0: var(--ink);
  --line-1: var(--ink-soft);

  max-width: var(--figure-full);
  margin: var(--space-8) 0;
  padding: var(--space-4);
  background: var(--surface);
  border-block: 2px solid var(--ink);
  font-family: var(--font-ui);
  font-size: var(--text-label);
  line-height: 1.35;
}

p {
  margin: 0;
}

.title {
  font-family: var(--font-prose);
  font-size: var(--text-question);
  font-weight: 600;
}

.panel {
  margin-top: var(--space-4);
}

.name,
.labels {
  margin-inline-start: var(--scale-width);
  color: var(--ink-soft);
}

.name {
  margin-bottom: var(--space-2);
  font-weight: 600;
  color: var(--ink);
}

.labels {
  display: flex;
  flex-wrap: wrap;
  justify-content: end;
  gap: 0 var(--space-4);
  padding-top: var(--space-1);
}

.axis {
  position: relative;
  height: 1.5em;
  margin: var(--space-2) 0 0 var(--scale-width);
  border-top: 1px solid var(--ink);
}

.axis span {
  position: absolute;
  font-family: var(--font-mono);
  font-size: var(--text-min);
  translate: -50%;
  white-space: nowrap;
}

.axis span:first-child {
  translate: 0;
}

.axis span:last-child {
  translate: -100%;
}

@media (max-width: 45em) {
  .axis span:nth-child(even) {
    display: none;
  }
}

figcaption {
  margin-top: var(--space-3);
  color: var(--ink-soft);
}
</style>
