<script lang="ts">
// The application with its page, the database server, and the message that travels between them.
import Server from '../../../kit/draw/Server.svelte';
import { FIRST_CLIENT } from '../../../kit/engine.ts';
import { cssPercent, plural } from '../../../kit/ui/format.ts';
import { msText } from '../../../kit/worlds/time.ts';
import { ORDER_COUNT } from './methods.ts';
import type { PageState } from './projection.ts';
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
            <b class:ui-soft={!name}>{name || '?'}</b>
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
        {@const crossed = Math.min((nowTicks - flight.sentTicks) / LATENCY_TICKS, 1)}
        {@const position = cssPercent(flight.rowCount === undefined ? crossed : 1 - crossed)}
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
      <p class="served ui-center"><b>{served}</b> {served === 1 ? 'query' : 'queries'}</p>
    </Server>
  </div>
</div>

<style>
.machines {
  display: grid;
  grid-template: 8.75rem / clamp(8.5rem, 28%, 13rem) minmax(0, 1fr) clamp(5.75rem, 20%, 9rem);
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
  line-height: 1.25rem;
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
  padding-block: var(--space-6) 0.4rem;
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
  font-size: var(--text-label);
  text-align: center;
}

.served b {
  font-size: var(--text-h2);
}
</style>
