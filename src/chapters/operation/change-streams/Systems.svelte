<script lang="ts">
// Draws the database and its change log on the left, and the cache and the consumer on the right.
import Cells from '../../../kit/draw/Cells.svelte';
import Log from '../../../kit/draw/Log.svelte';
import Server from '../../../kit/draw/Server.svelte';
import Table from '../../../kit/draw/Table.svelte';
import { FIRST_CLIENT } from '../../../kit/engine.ts';
import { type Price, priceText, type SyncView, staleIn } from './world.ts';

/** With `hasInbox`, the drawing has Ann's inbox in place of the application. */
let { view, hasInbox = false }: { view: SyncView; hasInbox?: boolean } = $props();

const stale = $derived(staleIn(view));
const commits = $derived(
  view.log.map((prices, index) => ({
    key: `commit-${index + 1}`,
    label: index + 1,
    detail: prices.map(priceText).join(', '),
    concept: 'durable' as const,
  })),
);
const emails = $derived(
  view.inbox.map(([label, dollars], index) => ({ key: `${index}`, label, detail: `$${dollars}` })),
);
</script>

{#snippet arrow(area: string, label: string, isShown = true)}
  <p class="arrow {area} ui-note" class:hidden={!isShown} style:grid-area={area}>
    <svg viewBox="0 0 12 24" aria-hidden="true"><path d="M6 0v23M1 17l5 6 5-6" /></svg>{label}
  </p>
{/snippet}

{#snippet process(part: string, name: string, note: string, isShown = true)}
  {@const isDown = view.down === part}
  <div class:hidden={!isShown} style:grid-area={part}>
    <Server node={FIRST_CLIENT} {name} {part} {isDown} isKilled={isDown}>
      <p class="note">{note}</p>
    </Server>
  </div>
{/snippet}

{#snippet prices(part: string, name: string, rows: readonly Price[])}
  <div style:grid-area={part}>
    <Table {name} {part}>
      {#each rows as row (row[0])}
        {@const isStale = stale.includes(row)}
        <p class="price ui-spread" class:ui-bad={isStale} data-part="{part}-{row[0]}">
          <span>{row[0]}</span>
          {#if isStale}<small>stale</small>{/if}
          <b>${row[1]}</b>
        </p>
      {/each}
    </Table>
  </div>
{/snippet}

<div class="systems ui-narrow">
  {#if !hasInbox}
    {@const job = view.isStreaming ? 'writes to the database' : 'writes to both systems'}
    {@render process('application', 'Application', job)}
    {@render arrow('commit', view.isStreaming ? 'commit' : '1. commit')}
    {@render arrow('write', view.down ? 'never sent' : '2. write', !view.isStreaming)}
  {/if}
  {@render prices('database', 'Database', view.database)}
  {@render prices('cache', 'Cache', view.cache)}
  {@render arrow('logs', 'every commit')}
  {@render arrow('apply', 'apply', view.isStreaming)}
  <div class="commits"><Log name="Change log" records={commits} /></div>
  {@render arrow('read', '', view.isStreaming)}
  {@render process('consumer', 'Consumer', `saved position: ${view.saved}`, view.isStreaming)}
  {#if hasInbox}
    {@render arrow('email', 'email')}
    <div class="inbox ui-panel" data-part="inbox">
      <b class="ui-note">Ann’s inbox</b>
      <Cells label="Emails" cells={emails} />
    </div>
  {/if}
</div>

<style>
.systems {
  --log-height: 6.25rem;
  display: grid;
  grid-template:
    'application application application'
    'commit . write'
    'database . cache'
    'logs . apply'
    'log read consumer'
    '. . email'
    'inbox inbox inbox' / minmax(0, 3fr) 2rem minmax(0, 2fr);
  max-width: 36rem;
  padding-block-start: var(--space-4);
}

.hidden {
  visibility: hidden;
}

.note,
.price {
  padding: 2px var(--space-1);
}

.price {
  flex-wrap: nowrap;
  gap: 0;
}

small {
  font-size: var(--text-min);
  line-height: 1;
}

.price b {
  font-family: var(--font-mono);
}

.arrow {
  display: flex;
  gap: var(--space-1);
  align-items: center;
  justify-content: center;
  padding-block: var(--space-1);
}

svg {
  width: 12px;
  height: 24px;
  fill: none;
  stroke: var(--ink);
  stroke-width: 1.5;
}

.apply svg {
  rotate: 180deg;
}

.read svg {
  rotate: -90deg;
}

.commits {
  grid-area: log;
}

/* The name goes above the records, which need the whole width on a phone. */
.commits :global(.log) {
  grid-template-columns: minmax(0, 1fr);
  gap: 2px;
  align-content: start;
}

.commits :global(ol) {
  padding-inline-start: var(--space-1);
}

.systems :global(.ui-cell) {
  font-family: inherit;
}

.inbox {
  grid-area: inbox;
  min-height: 4.75rem;
}
</style>
