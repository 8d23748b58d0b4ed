<script lang="ts">
// The clients, the server's memory and its disk, with a row for each order.
import { scaleLinear } from 'd3';
import Medium from '../../../kit/draw/Medium.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { plural } from '../../../kit/text/format.ts';
import OrderRow from './OrderRow.svelte';
import Plug from './Plug.svelte';
import { clientWrites, unsyncedIn } from './projection.ts';
import type { acknowledgedWrites } from './scenario.ts';

interface Props {
  player: PlayerOf<typeof acknowledgedWrites>;
  isCompact: boolean;
}
let { player, isCompact }: Props = $props();

/** The drawing has room for only the latest orders. */
const ROWS_MAX = 6;

const { between } = $derived(player);
const state = $derived(between?.after ?? player.state);
const { store, lies, unstored } = $derived(state);
const writes = $derived(clientWrites(store).slice(-ROWS_MAX));
const hiddenCount = $derived(clientWrites(store).length - writes.length);
const isOff = $derived(store.phase === 'off');
const hasDiskCache = $derived(lies || Boolean(unstored?.length));
const note = $derived.by(() => {
  if (store.phase === 'refused') return 'won’t open';
  const { length } = unsyncedIn(store);
  if (length > 0) return `${length} not synced`;
  return hasDiskCache ? 'volatile' : 'needs power'; // four columns leave less room
});

/** The steps of a restart share one state, so an order's verdict waits for the step about it. */
const unexplained = $derived.by(() => {
  const step = between?.step ?? player.step;
  const later = step ? player.stepsOf(step.action).slice(step.index + 1) : [];
  return later.flatMap(({ focus }) => focus);
});

/** Recovery copies one order after another. In any other step, the orders move together. */
function progressOf(id: number): number {
  if (between?.before.store.phase !== 'off') return between?.progress ?? 1;
  const kept = writes.filter(({ fate }) => fate === 'survived');
  const nth = kept.findIndex((write) => write.id === id);
  return scaleLinear([nth, nth + 1.5], [0, 1]).clamp(true)(between.progress * (kept.length + 0.5));
}
</script>

<div
  class={['orders', { compact: isCompact, crowded: hasDiskCache }]}
  style:--media={hasDiskCache ? 3 : 2}
  style:--rows={Math.max(writes.length, isCompact ? 3 : 4)}
>
  <div class="clients">
    <Plug {isOff} />
    <b class="ui-note">{hiddenCount > 0 ? `↑ ${plural(hiddenCount, 'more order')}` : 'Clients'}</b>
  </div>
  <Medium kind="memory" {note} {isOff} />
  {#if hasDiskCache}
    <Medium kind="memory" name="Disk cache" note="not stored" part="disk-cache" {isOff} />
  {/if}
  <Medium kind="disk" name={lies ? 'Lying disk' : 'Disk'}>
    <b class="log-tape">Log</b>
  </Medium>
  <ol aria-label="Orders">
    {#each writes as write (write.id)}
      <OrderRow
        {write}
        {state}
        {between}
        {hasDiskCache}
        progress={progressOf(write.id)}
        isExplained={!unexplained.includes(`order-${write.id}`)}
      />
    {/each}
  </ol>
</div>

<style>
.orders {
  --density: var(--rows);
  --columns: repeat(calc(var(--media) + 1), minmax(0, 1fr));
  position: relative;
  display: grid;
  grid-template-columns: var(--columns);
  column-gap: var(--space-1);
  height: min(21.5rem, var(--stage-room, 100rem) - 1rem);
}

.orders.compact {
  --density: 6;
  height: calc(3.25rem + var(--rows) * 3.25rem);
}

.clients {
  display: grid;
  align-content: start;
  margin-inline-end: calc(-1 * var(--space-1));
  line-height: 1;
  text-align: center;
}

/* The tape runs downward, so it is closed at the top. */
.log-tape {
  position: absolute;
  inset: 1.5rem 6% 0;
  border-width: 4px var(--stroke) 0;
  border-style: solid;
  border-color: var(--ink);
  font-size: var(--text-label);
  line-height: 1rem;
  text-align: center;
}

.orders :global([data-medium='disk']) {
  position: relative;
}

ol {
  position: absolute;
  inset: 2.75rem 0 var(--space-1);
  display: grid;
  grid-template-rows: repeat(var(--rows), minmax(0, 1fr));
  gap: calc(2.5rem / var(--density) - 0.25rem);
}

/* A medium's note has a separate line. */
.orders :global(.medium p) {
  flex-wrap: wrap;
  row-gap: 0;
  line-height: 1.3;
}

.orders :global(.medium:not(.lost) .ui-note) {
  width: 100%;
  overflow: hidden;
  font-size: var(--text-min);
  text-overflow: ellipsis;
  white-space: nowrap;
}

@container figure (width < 40rem) {
  .orders {
    --machine-text: var(--text-min);
    --columns: minmax(5.75rem, 5fr) repeat(var(--media), minmax(0, 6fr));
    height: min(20rem, var(--stage-room, 100rem) - 3.5rem);
    font-size: var(--text-min);
  }

  .orders :global(.medium) {
    padding-inline: 3px;
    letter-spacing: -0.02em;
  }

  /* Four columns leave no room for the icons, or for a name on two lines. */
  .crowded :global(.medium svg) {
    display: none;
  }

  .crowded :global(.medium p) {
    white-space: nowrap;
  }
}
</style>
