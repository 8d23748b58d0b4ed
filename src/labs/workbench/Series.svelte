<script lang="ts">
// The last two minutes: four panels on one axis, drawn when a reading comes.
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
        {#each ticks as { percent, text }, index (index)}
          <span class="rule" style:top="{percent}%"></span>
          <span class="tick" style:top="{percent}%">{text}</span>
        {/each}
        <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
          {#each stalls as { percent, kind }, index (index)}
            <path class="stall" data-stall={kind} d="M{percent} 0V100" vector-effect="non-scaling-stroke" />
          {/each}
          {#each lines as { label, path }, index (label)}
            <path d={path} data-line={index} vector-effect="non-scaling-stroke" />
          {/each}
        </svg>
      </div>
      <p class="labels">
        {#each lines as { label, last }, index (label)}
          <span data-line={index}>{label} <b>{last}</b></span>
        {/each}
        {#if stalls.length > 0}<span class="stalled">writers held back</span>{/if}
      </p>
    </div>
  {/each}
</div>
<p class="axis">From left to right, the last two minutes. What wasn’t measured is a gap.</p>

<style>
  .series {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(20rem, 100%), 1fr));
    gap: var(--space-4) var(--space-6);
  }

  .panel {
    display: grid;
    grid-template-columns: 4rem minmax(0, 1fr);
    font-size: var(--text-label);
  }

  p {
    margin: 0;
  }

  .name {
    grid-column: 2;
    margin-bottom: var(--space-2);
    font-weight: 600;
  }

  .plot {
    position: relative;
    grid-column: 2;
    height: 6.5rem;
    contain: strict;
    overflow: visible;
    contain: layout size;
  }

  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    overflow: visible;
  }

  path {
    fill: none;
    stroke: var(--c-durable);
    stroke-width: 2;
    stroke-linejoin: round;
  }

  path[data-line='1'] {
    stroke: var(--accent);
    stroke-dasharray: 6 3;
  }

  path[data-line='2'] {
    stroke: var(--ink-soft);
    stroke-dasharray: 1.5 3;
  }

  .stall {
    stroke: var(--accent-wash);
    stroke-width: 3;
  }

  .stall[data-stall='stop'] {
    stroke: var(--wrong);
    stroke-width: 1.5;
  }

  .rule {
    position: absolute;
    inset-inline: 0;
    border-top: 1px solid var(--line);
  }

  .tick {
    position: absolute;
    right: calc(100% + var(--space-2));
    font-family: var(--font-mono);
    font-size: var(--text-min);
    color: var(--ink-soft);
    white-space: nowrap;
    translate: 0 -50%;
  }

  .labels {
    display: flex;
    grid-column: 2;
    flex-wrap: wrap;
    gap: 0 var(--space-4);
    padding-top: var(--space-1);
    color: var(--ink-soft);
  }

  .labels b {
    font-family: var(--font-mono);
    color: var(--ink);
  }

  .labels span::before {
    display: inline-block;
    width: 1.5em;
    margin-inline-end: var(--space-1);
    border-top: 2px solid var(--c-durable);
    content: '';
    vertical-align: middle;
  }

  .labels [data-line='1']::before {
    border-top: 2px dashed var(--accent);
  }

  .labels [data-line='2']::before {
    border-top: 2px dotted var(--ink-soft);
  }

  .labels .stalled::before {
    width: 4px;
    height: 1em;
    background: var(--accent-wash);
    border: 0;
    border-inline-end: 1.5px solid var(--wrong);
  }

  .axis {
    margin-top: var(--space-2);
    font-size: var(--text-label);
    color: var(--ink-soft);
  }
</style>
