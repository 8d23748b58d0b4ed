<script lang="ts">
// One run of an incident: three servers with their disks, and the client's requests below them.

import Medium from '../../../kit/draw/Medium.svelte';
import Server from '../../../kit/draw/Server.svelte';
import ServerRow from '../../../systems/raft/draw/ServerRow.svelte';
import Card from '../../../systems/store/draw/map/Card.svelte';
import type { Frame } from './incident-scenario.ts';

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

<div class="run ui-stack" role="group" aria-label={title}>
  <b>{title}</b>
  <ServerRow label="Servers">
    {#each frame.servers as { status, label }, index (index)}
      <Server
        node={index + 1}
        label={status}
        isLeader={status === 'leader'}
        isDown={status === 'down' || status === 'evicted'}
        warning={status === 'rejected' ? status : undefined}
      >
        {const [key = '', value] = $derived(label.split(' = '))}
        <Medium kind="disk">
          {#if value}<Card entry={{ key, value }} isRow />{:else}<p>{label || '–'}</p>{/if}
        </Medium>
      </Server>
    {/each}
  </ServerRow>
  {#if frame.tail}
    {const { bytes, bytesMax } = $derived(frame.tail)}
    <div class="row tail" data-verdict={bytes >= bytesMax ? 'wrong' : undefined}>
      <span>Tail</span>
      {@render bar(bytes / bytesMax)}
      <span class="result">{kib(bytes)} KiB{bytes >= bytesMax ? ', full' : ''}</span>
    </div>
  {/if}
  <div class="requests" style:--rows={rows}>
    {#each frame.requests as { request, result, verdict, bar: fraction }, index (index)}
      <div
        class="row"
        data-verdict={verdict}
        data-part={index === frame.requests.length - 1 ? 'latest-request' : undefined}
      >
        <span class="request ui-mono">{request}</span>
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
  --gap: var(--space-1);
  --row: 1.5rem;
  --card-height: 1.1rem;
  --card-width: 100%;
  --server-gap: 6px;
  font-size: var(--text-label);
}

p {
  line-height: var(--card-height);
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
</style>
