<script lang="ts">
// One row per order. The client's side shows the response that it received. On the server's side,
// the order moves to the page cache and then to the disk, and a restart decides its outcome.
import Icon from '../../../kit/ui/Icon.svelte';
import type { StoreState } from '../../../kit/worlds/projections/store.ts';
import { layoutPromises } from './layout.ts';
import type { Acknowledgment } from './projection.ts';
import { WRITES_MAX } from './scenario.ts';

let { store, lies }: { store: StoreState; lies: boolean } = $props();

const ROWS_MIN = 4;
const RESPONSES: Record<Acknowledgment, string> = {
  waiting: 'waiting…',
  durable: '✓ acknowledged',
  written: '✓ acknowledged',
  error: 'error',
  nothing: 'no response',
};
/** The two lines that explain a missing order. */
const LOSSES = {
  lost: ['Acknowledged, but lost', 'The client thinks it is saved.'],
  broken: ['Guarantee broken', 'It was acknowledged as durable.'],
  gone: ['Never acknowledged', 'The client can retry it.'],
} as const;

const orders = $derived(
  layoutPromises(store, WRITES_MAX).columns.map((column) => {
    const { pieces, verdict } = column;
    const isOnDisk = pieces.length > 0 && pieces.every(({ concept }) => concept === 'durable');
    const isSyncing = pieces.some(({ row }) => row === 0.5);
    const isWiped = pieces.some(({ concept }) => concept === 'lost' || concept === 'corrupt');
    const loss = verdict === undefined || verdict === 'kept' ? undefined : LOSSES[verdict];
    const concept = loss || isWiped ? 'lost' : isOnDisk ? 'durable' : 'volatile';
    // In lanes: -0.3 is on the way to the server, 0 is the page cache and 1 is the disk.
    const inCache = isSyncing ? 0.5 : pieces.length > 0 ? 0 : -0.3;
    return { ...column, loss, concept, lane: concept === 'durable' ? 1 : inCache };
  }),
);
</script>

<div class="orders" data-phase={store.phase} style:--rows={Math.max(orders.length, ROWS_MIN)}>
  <p class="head client"><b>Client</b><span>what it was told</span></p>
  <div class="server">
    <p class="head cache">
      <b>
        {#if store.phase === 'off'}<Icon name="crash" size={16} />No power{:else}Page cache{/if}
      </b>
      <span>server memory</span>
    </p>
    <p class="head disk">
      <b>{lies ? 'Lying disk' : 'Disk'}</b><span>{lies ? 'skips its syncs' : 'durable'}</span>
    </p>
  </div>
  <ol aria-label="Orders">
    {#each orders as { write, sync, told, verdict, loss, concept, lane } (write)}
      <li data-outcome={verdict}>
        <span class="receipt" data-told={told}>
          <span>order {write} · sync {sync}</span>
          <b>{RESPONSES[told]}</b>
        </span>
        <span class="lanes">
          {#if loss}
            <span class="loss"><b>{loss[0]}</b> <span>{loss[1]}</span></span>
          {:else}
            <span class="carrier" data-moves style:transform="translateX({lane * 100}%)">
              <span class="shape order" data-concept={concept}>
                <span>order {write}{verdict === 'kept' ? ' kept' : ''}</span><span class="sr-only">
                  , {concept}
                </span>
              </span>
            </span>
          {/if}
        </span>
      </li>
    {/each}
  </ol>
</div>

<style>
.orders {
  --columns: minmax(0, 1fr) minmax(0, 2fr);
  --between: var(--space-8);
  --head: 2.75rem;
  display: grid;
  grid-template: var(--head) 16.5rem / var(--columns);
  column-gap: var(--between);
}

.head {
  display: grid;
  align-content: start;
  justify-items: center;
  margin: 0;
  padding-top: var(--space-1);
  line-height: 1.2;
}

.head b {
  display: flex;
  align-items: center;
}

.head span {
  font-size: var(--text-min);
  color: var(--ink-soft);
}

.client {
  grid-area: 1 / 1;
}

.server {
  display: grid;
  grid-area: 1 / 2 / 3 / 3;
  grid-template-columns: 1fr 1fr;
  overflow: hidden;
  border: 2px solid var(--ink);
  border-radius: var(--space-2);
}

.disk {
  background: var(--band);
  border-inline-start: 1px solid var(--line-strong);
}

[data-phase='off'] .cache b {
  color: var(--c-current);
}

ol {
  display: grid;
  grid-area: 2 / 1 / 3 / 3;
  grid-template-rows: repeat(var(--rows), minmax(0, 1fr));
  margin: 0;
  padding: 0 0 var(--space-1);
  list-style: none;
}

li {
  display: grid;
  grid-template-columns: var(--columns);
  column-gap: var(--between);
  align-items: center;
  margin: 0;
}

.receipt,
.order,
.loss {
  display: grid;
  place-content: center;
  justify-items: center;
  box-sizing: border-box;
  height: min(3.25rem, 16rem / var(--rows) - 0.25rem);
  border-radius: var(--radius);
  line-height: 1.2;
  white-space: nowrap;
}

.receipt {
  border: var(--stroke) dotted var(--line-strong);
  color: var(--ink-soft);
}

.receipt:is([data-told='durable'], [data-told='written']) {
  border: var(--stroke) solid;
  color: var(--right);
}

.receipt span,
.loss span {
  font-size: var(--text-label);
}

.receipt span {
  color: var(--ink);
}

.carrier {
  display: block;
  width: 50%;
}

.order {
  width: min(86%, 10rem);
  margin-inline: auto;
  font-weight: 600;
}

.loss {
  margin-inline: var(--space-2);
  background: var(--surface);
  border: var(--stroke) dotted var(--line-strong);
  color: var(--ink-soft);
}

:is([data-outcome='lost'], [data-outcome='broken']) .loss {
  background: var(--wrong);
  border: 0;
  color: var(--on-solid);
}

@container figure (width < 40rem) {
  .orders {
    --columns: 8.25rem minmax(0, 1fr);
    --between: var(--space-2);
  }

  .receipt span,
  .loss span {
    font-size: var(--text-min);
  }

  .receipt b,
  .loss b,
  .order {
    font-size: 0.875rem;
  }

  .loss {
    margin-inline: var(--space-1);
    line-height: 1.1;
    text-align: center;
    white-space: normal;
  }

  .order {
    padding-inline: var(--space-2);
    text-align: center;
    white-space: normal;
  }
}

@container figure (width < 21rem) {
  .orders {
    --columns: 7.25rem minmax(0, 1fr);
    --between: var(--space-1);
  }

  .head b,
  .loss b,
  .order {
    font-size: var(--text-min);
  }
}
</style>
