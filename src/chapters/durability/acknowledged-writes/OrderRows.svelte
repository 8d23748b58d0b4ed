<script lang="ts">
// One row per order. The client shows the response that it received. The order's log record moves to
// the page cache and then to the disk, and a restart decides its outcome.
import Laptop from '../../../kit/draw/Laptop.svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import { plural } from '../../../kit/ui/format.ts';
import type { WriteState } from '../../../kit/worlds/projections/store.ts';
import {
  acknowledgmentOf,
  clientWrites,
  isRejected,
  type OrdersState,
  recordOf,
  verdictOf,
} from './projection.ts';

let { state, isCompact }: { state: OrdersState; isCompact: boolean } = $props();

const RESPONSES = {
  waiting: { stage: 'waiting' },
  durable: { stage: 'acknowledged', tone: 'success' },
  written: { stage: 'acknowledged', tone: 'success' },
  error: { stage: 'error', tone: 'trouble' },
  nothing: { stage: 'no response' },
} as const;
const OUTCOMES = {
  kept: 'Recovered',
  lost: 'Acknowledged, but lost',
  broken: 'Guarantee broken',
  gone: 'Lost, never acknowledged',
};
/** The column of a record in each state: 0 is the page cache, and 1 is the disk. */
const LANES = { sent: -0.3, volatile: 0, asked: 0.4, unstored: 1, durable: 1, lost: 1, torn: 1 };
const CONCEPTS = {
  sent: 'volatile',
  volatile: 'volatile',
  asked: 'volatile',
  unstored: 'volatile',
  durable: 'durable',
  lost: 'lost',
  torn: 'corrupt',
};

/** The drawing has room for only the latest orders. */
const ROWS_MAX = 6;

const { store, lies, unstored = [] } = $derived(state);
const writes = $derived(clientWrites(store).slice(-ROWS_MAX));
const hiddenCount = $derived(clientWrites(store).length - writes.length);
const isOff = $derived(store.phase === 'off');
/** After a restart, the middle column holds verdicts until the next write. */
const isDecided = $derived(
  !isOff && writes.length > 0 && writes.every((write) => verdictOf(write, store)),
);

function stateOf(write: WriteState) {
  const record = recordOf(write, store);
  return record === 'durable' && unstored.includes(write.id) ? 'unstored' : record;
}
</script>

<div
  class="orders"
  class:compact={isCompact}
  style:--rows={Math.max(writes.length, isCompact ? 3 : 4)}
>
  <b class="ui-note">{hiddenCount > 0 ? `↑ ${plural(hiddenCount, 'more order')}` : 'Clients'}</b>
  <Medium kind="memory" name={isDecided ? 'Outcome' : 'Memory'} {isOff} />
  <Medium kind="disk" name={lies ? 'Lying disk' : 'Disk'} />
  <ol aria-label="Orders">
    {#each writes as write (write.id)}
      {@const response = acknowledgmentOf(write)}
      {@const verdict = verdictOf(write, store)}
      {@const record = stateOf(write)}
      {@const outcome = verdict && (isRejected(write, store) ? 'Rejected' : OUTCOMES[verdict])}
      {@const isErased =
        LANES[record] < 1 &&
        (isOff || verdict !== undefined || (record === 'sent' && response !== 'waiting'))}
      <li data-told={response} data-outcome={verdict} data-part="order-{write.id}">
        <Laptop name="sync: {write.sync}" call="Order {write.id}" {...RESPONSES[response]} />
        {#if verdict && !isOff}<b class="outcome">
            {store.phase === 'refused' ? 'Store won’t open' : outcome}
          </b>{/if}
        {#if !isErased}
          <div class="carrier" data-moves style:transform="translateX({LANES[record] * 100}%)">
            <div class="shape" data-concept={CONCEPTS[record]}>
              <b>order {write.id}</b><span class="sr-only">, {CONCEPTS[record]}</span>
              {#if record === 'lost'}<span>never arrived</span>{/if}
              {#if record === 'unstored'}in disk cache{:else if record === 'asked'}{response ===
                'error'
                  ? 'sync failed'
                  : 'syncing'}{/if}
            </div>
          </div>
        {/if}
      </li>
    {/each}
  </ol>
</div>

<style>
.orders,
li {
  display: grid;
  grid-template-columns: repeat(3, minmax(0, 1fr));
}

.orders {
  --density: var(--rows);
  position: relative;
  column-gap: var(--space-1);
  height: min(21.5rem, var(--stage-room, 100rem) - 1rem);
}

.orders.compact {
  --density: 6;
  height: calc(2.5rem + var(--rows) * 3.25rem);
}

.ui-note {
  padding-top: var(--space-1);
  text-align: center;
}

ol {
  position: absolute;
  inset: 2rem 0 var(--space-2);
  display: grid;
  grid-template-rows: repeat(var(--rows), minmax(0, 1fr));
  gap: calc(2.75rem / var(--density) - 0.25rem);
}

.orders li > :global(.client) {
  justify-self: center;
  width: min(96%, 10rem);
  line-height: calc(1.6 - var(--density) / 10);
}

.carrier,
.outcome {
  display: grid;
  grid-area: 1 / 2;
  place-items: center;
  text-align: center;
}

.shape,
.outcome {
  display: grid;
  place-content: center;
  place-self: center;
  width: min(88%, 12rem);
  height: 2.75rem;
  line-height: 1.15;
}

.outcome {
  font-weight: 400;
  color: var(--ink-soft);
}

:is([data-outcome='lost'], [data-outcome='broken']) .outcome {
  background: var(--wrong);
  font-weight: 700;
  color: var(--on-solid);
}

/* The note of an erased memory may wrap, because no row is drawn over it then. */
.orders :global(.medium p) {
  flex-wrap: wrap;
}

@container figure (width < 40rem) {
  .orders {
    --machine-text: var(--text-min);
    height: min(21.5rem, var(--stage-room, 100rem) - 3.5rem);
    font-size: var(--text-min);
  }
}
</style>
