<script lang="ts">
// The application with its page, the database server, and the message that travels between them.
import Server from '../../../kit/draw/Server.svelte';
import { FIRST_CLIENT } from '../../../kit/engine.ts';
import { cssPercent, plural } from '../../../kit/text/format.ts';
import { msText } from '../../../kit/text/time.ts';
import Statement from '../../../systems/sql/draw/Statement.svelte';
import { ORDER_COUNT } from './methods.ts';
import type { PageState } from './projection.ts';
import { abbreviate } from './scenario.ts';
import { LATENCY_TICKS, SERVER } from './world.ts';

let { now, nowTicks }: { now: PageState; nowTicks: number } = $props();

const { page, flight } = $derived(now);
const served = $derived(Math.ceil(now.traffic[now.method].arrivalTicks.length / 2));
</script>

<div class="machines">
  <Server node={FIRST_CLIENT} name="Application" isCompact>
    <div class="page">
      <ol>
        {#each page.lines as { id, name }, place (id)}
          <li class="ui-spread" data-part={place === 0 ? 'first-line' : undefined}>
            <span>Order {id}</span>
            <b class={{ 'ui-soft': !name }}>{name || '?'}</b>
          </li>
        {:else}
          <li class="ui-soft">No orders yet</li>
        {/each}
      </ol>
      <p class="ui-soft">{page.nameCount} of {ORDER_COUNT} names</p>
      <p class="progress">
        <i class="ui-fill" style:scale="{page.nameCount / ORDER_COUNT} 1"></i>
      </p>
    </div>
  </Server>
  <div class="network">
    <div class="cable">
      {#if flight}
        {const crossed = $derived(Math.min((nowTicks - flight.sentTicks) / LATENCY_TICKS, 1))}
        {const position = $derived(
          cssPercent(flight.rowCount === undefined ? crossed : 1 - crossed),
        )}
        <b
          class="ui-label"
          data-part="message"
          style:left={position}
          style:translate="-{position} -50%"
        >
          {flight.rowCount === undefined ? 'query' : plural(flight.rowCount, 'row')}
        </b>
      {/if}
    </div>
    <p class="ui-small">{msText(LATENCY_TICKS)} each way</p>
  </div>
  <div class="server">
    <Server node={SERVER} name="Server" isCompact>
      <p class="served ui-center">{plural(served, 'query', 'queries')}</p>
    </Server>
  </div>
  <div class="query" data-part="query">
    <Statement text={abbreviate(now.query) || '-- no query yet'} />
  </div>
</div>

<style>
.machines {
  display: grid;
  grid-template:
    'app network server' 8.25rem
    'query query query' 4.25rem / 8.5rem minmax(0, 1fr) 5.75rem;
}

.page {
  display: grid;
  grid-template-rows: 1fr;
  height: 100%;
  padding: var(--space-1) var(--space-2) var(--space-2);
  font-size: var(--text-label);
}

li {
  flex-wrap: nowrap;
  line-height: 1.125rem;
  white-space: nowrap;
}

.progress {
  height: 0.375rem;
  margin-block-start: 2px;
  background: var(--line);
}

.progress i {
  background: var(--right);
}

.network {
  align-self: center;
  padding-block: var(--space-6) 0;
  text-align: center;
}

.cable {
  position: relative;
  margin-block-end: var(--space-4);
  border-block-start: 2px solid var(--line-strong);
}

.cable b {
  padding: 1px var(--space-2);
  background: var(--ink);
  border-radius: var(--radius);
  font-size: var(--text-label);
  color: var(--surface);
}

.server {
  align-self: center;
  height: 6rem;
}

.served {
  height: 100%;
  font-weight: 700;
}

.query {
  --text-ui: var(--text-min);
  display: grid;
  grid-area: query;
  margin-block-start: var(--space-2);
}

@container figure (width >= 40rem) {
  .machines {
    grid-template:
      'app network server' 4.25rem
      'app query query' 4rem / 9rem minmax(0, 1fr) 9rem;
  }

  .machines > :global(:first-child) {
    grid-area: app;
  }

  .server {
    height: 100%;
  }

  .query {
    margin-inline-start: var(--space-3);
  }
}
</style>
