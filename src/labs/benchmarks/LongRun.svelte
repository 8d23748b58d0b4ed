<script lang="ts">
// The long run over time: four panels above one another, on one axis. The numbers are in the
// table that follows it on the page.
import type { LongResult } from '../../../bench/long.ts';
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
    <div class="panel" role="img" aria-label="{name}: {lines.map(({ label, last }) => `${label} ${last} at the end`).join(', ')}">
      <p class="name">{name}</p>
      <div class="plot">
        {#each ticks as { percent, text } (text)}
          <span class="rule" style:top="{percent}%"></span>
          <span class="tick" style:top="{percent}%">{text}</span>
        {/each}
        <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
          {#each lines as { label, path }, index (label)}
            <path d={path} data-line={index} vector-effect="non-scaling-stroke" />
          {/each}
        </svg>
      </div>
      <p class="labels">
        {#each lines as { label, last }, index (label)}
          <span data-line={index}>{label} <b>{last}</b></span>
        {/each}
      </p>
    </div>
  {/each}
  <div class="axis" aria-hidden="true">
    {#each across as { percent, text } (text)}<span style:left="{percent}%">{text}</span>{/each}
  </div>
  <figcaption>Overwrites so far, from left to right. At the end of each line is where it ends.</figcaption>
</figure>

<style>
  .long {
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
    display: grid;
    grid-template-columns: 3rem minmax(0, 1fr);
    margin-top: var(--space-4);
  }

  .name,
  .labels {
    grid-column: 2;
    color: var(--ink-soft);
  }

  .name {
    margin-bottom: var(--space-2);
    font-weight: 600;
    color: var(--ink);
  }

  .plot {
    position: relative;
    grid-column: 2;
    height: 6rem;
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
    stroke: var(--ink);
    stroke-width: 2;
    stroke-linejoin: round;
  }

  path[data-line='1'] {
    stroke: var(--ink-soft);
    stroke-dasharray: 6 4;
  }

  path[data-line='2'] {
    stroke: var(--ink-soft);
    stroke-dasharray: 1.5 3;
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
    translate: 0 -50%;
  }

  .labels {
    display: flex;
    flex-wrap: wrap;
    justify-content: end;
    gap: 0 var(--space-4);
    padding-top: var(--space-1);
  }

  .labels span::before {
    display: inline-block;
    width: 1.5em;
    margin-inline-end: var(--space-1);
    border-top: 2px solid var(--ink);
    content: '';
    vertical-align: middle;
  }

  .labels [data-line='1']::before {
    border-top: 2px dashed var(--ink-soft);
  }

  .labels [data-line='2']::before {
    border-top: 2px dotted var(--ink-soft);
  }

  .axis {
    position: relative;
    height: 1.5em;
    margin: var(--space-2) 0 0 3rem;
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
