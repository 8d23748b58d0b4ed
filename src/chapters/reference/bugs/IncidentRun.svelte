<script lang="ts">
// One run of an incident: three servers with their disks, and the client's requests below them.
import { letterOf } from '../../../kit/draw/nodes.ts';
import type { Frame } from './incident.ts';

interface Props {
  title: string;
  frame: Frame;
  /** The number of requests at the end of the run, whose height is reserved. */
  rows: number;
}
let { title, frame, rows }: Props = $props();

const SIGNS = { correct: '✓', unavailable: '–', wrong: '✕' };
const kib = (bytes: number) => Math.round(bytes / 1024);
</script>

{#snippet bar(fraction: number)}
  <span class="bar"><span style:translate="{100 * Math.min(1, fraction) - 100}%"></span></span>
{/snippet}

<div class="run" role="group" aria-label={title}>
  <b>{title}</b>
  <div class="servers">
    {#each frame.servers as { status, label }, index (index)}
      <div class="server" data-status={status}>
        <span class="name">
          <span class="node" data-node={index + 1}>{letterOf(index + 1)}</span>
          {#if status === 'leader'}
            <span class="concept" data-concept="leader">leader</span>
          {:else}
            {status}
          {/if}
        </span>
        <span class="disk">{label}</span>
      </div>
    {/each}
  </div>
  {#if frame.tail}
    {@const { bytes, bytesMax } = frame.tail}
    <div class="row tail" data-verdict={bytes >= bytesMax ? 'wrong' : undefined}>
      <span>Tail</span>
      {@render bar(bytes / bytesMax)}
      <span class="result">{kib(bytes)} KiB{bytes >= bytesMax ? ', full' : ''}</span>
    </div>
  {/if}
  <div class="requests" style:--rows={rows}>
    {#each frame.requests as { request, result, verdict, bar: fraction }, index (index)}
      <div class="row" data-verdict={verdict}>
        <span class="request">{request}</span>
        {#if fraction !== undefined}{@render bar(fraction)}{/if}
        <span class="result">
          {result} <span role="img" aria-label={verdict}>{SIGNS[verdict]}</span>
        </span>
      </div>
    {/each}
  </div>
</div>

<style>
.run {
  --row: 1.9rem;
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-2);
  font-size: var(--text-ui);
  line-height: var(--leading-tight);
}

.servers {
  display: grid;
  grid-template-columns: repeat(3, minmax(0, 1fr));
  gap: var(--space-2);
}

.server {
  display: grid;
  gap: var(--space-2);
  padding: var(--space-2);
  border: var(--stroke) solid var(--ink);
  border-radius: var(--radius);
}

.server:is([data-status='down'], [data-status='evicted']) {
  border-color: var(--line);
  background: var(--c-lost-wash);
  color: var(--ink-soft);
}

.server:is([data-status='evicted'], [data-status='rejected'], [data-status='waiting']) {
  border-style: dotted;
  font-weight: 600;
}

.name {
  display: flex;
  gap: var(--space-1);
  align-items: center;
  height: 1.4rem;
  white-space: nowrap;
}

.node {
  flex: none;
}

/* A cylinder: the pseudo-element is its lid. */
.disk {
  position: relative;
  padding-block: 1.25rem 0.7rem;
  border: var(--stroke) solid var(--c-durable);
  border-radius: 50% / 0.4rem;
  background: var(--c-durable-wash);
  color: var(--ink);
  font-family: var(--font-mono);
  font-size: var(--text-label);
  text-align: center;
  white-space: nowrap;
}

.disk::before {
  content: '';
  position: absolute;
  inset: -1px -1px auto;
  height: 0.8rem;
  border: inherit;
  border-radius: 50%;
}

:is([data-status='down'], [data-status='evicted']) .disk {
  border-color: var(--c-lost);
  background: none;
  color: inherit;
}

.requests {
  height: calc(var(--rows) * var(--row));
}

.row {
  --verdict: var(--ink-soft);
  display: flex;
  gap: var(--space-3);
  align-items: center;
  justify-content: space-between;
  height: var(--row);
  white-space: nowrap;
}

.requests .row {
  border-block-end: 1px solid var(--line);
}

.row[data-verdict='correct'] {
  --verdict: var(--right);
}

.row[data-verdict='wrong'] {
  --verdict: var(--wrong);
}

/* The minimum width aligns the bars of all rows. */
.request {
  min-width: 16ch;
  font-family: var(--font-mono);
  font-size: var(--text-label);
}

.result {
  min-width: 5.5rem;
  color: var(--verdict);
  font-weight: 600;
  text-align: end;
}

.bar {
  flex: 1;
  height: 0.75rem;
  overflow: hidden;
}

.tail .bar {
  border: 1px solid var(--line-strong);
}

.bar span {
  display: block;
  height: 100%;
  background: var(--verdict);
}

@container figure (width < 40rem) {
  .run {
    --row: 1.4rem;
    gap: var(--space-1);
    font-size: var(--text-label);
  }

  .server {
    gap: var(--space-1);
    padding: var(--space-1);
  }

  .disk {
    padding-block: 0.9rem 0.3rem;
    font-size: var(--text-min);
  }
}
</style>
