<script lang="ts">
// The stage of the rebalancing figures: the storage servers with their loads and their ranges. Each
// key has a bar for its requests per second, and the latest orders are cards in their ranges.

import Server from '../../../../kit/draw/Server.svelte';
import { letterOf } from '../../../../kit/text/nodes.ts';
import { STORAGE } from '../../../../systems/database/small-cluster.ts';
import ServerRow from '../../../../systems/raft/draw/ServerRow.svelte';
import { PER_SECOND, PRODUCT_KEYS } from './load.ts';
import { lastReport, type MovingState, recentOrders, requestRates } from './projection.ts';
import { ordersIn, rowsOf } from './rebalance.ts';

interface Props {
  state: MovingState;
  /** A server with more requests per second than this is drawn as hot. */
  limit?: number;
  /** The key that the buttons act on. */
  chosen?: string;
}
let { state, limit = 0.6 * PER_SECOND, chosen }: Props = $props();

/** Heights in rem: a key's row, and the frame of a range with the gap after it. */
const ROW_REM = 1.05;
const FRAME_REM = 0.55;
/** Enough for all the products, in four ranges. */
const RESERVED_REM = 9 * ROW_REM + 4 * FRAME_REM;

/** Gives each prefix its own hue. */
const hueOf = (prefix: string) => 90 + 36 * (PRODUCT_KEYS.indexOf(prefix) + 1);

const rates = $derived(requestRates({ seconds: [lastReport(state)] }));

/** Stacks each server's ranges in key order. */
const { placed, heightRem } = $derived.by(() => {
  const bottoms = new Map<number, number>();
  const placed = state.ranges.map((range) => {
    const rows = rowsOf(state, range);
    const orders = ordersIn(state, range);
    const topRem = bottoms.get(range.node) ?? 0;
    bottoms.set(range.node, topRem + FRAME_REM + (rows.length + orders.length) * ROW_REM);
    return { ...range, rows, orders, topRem };
  });
  return { placed, heightRem: Math.max(RESERVED_REM, ...bottoms.values()) };
});
</script>

<div class="cluster" style:--ranges="{heightRem}rem" style:--row="{ROW_REM}rem">
  {#if recentOrders(state).length > 0}
    <p class="sample ui-label ui-small">The cards are {state.ordersMax} recent orders.</p>
  {/if}
  <ServerRow label="Storage servers">
    {#each STORAGE as node, i (node)}
      {const isHot = $derived((rates[i] ?? 0) > limit)}
      <Server {node} warning={isHot ? 'hot' : undefined}>
        <p class={['load', { 'ui-bad': isHot }]} data-part="load-{node}">
          <b>{rates[i]}</b> requests/s
        </p>
      </Server>
    {/each}
  </ServerRow>
  {#each placed as { start, node, rows, orders, topRem } (start)}
    <div class="slot" data-moves style:--column={STORAGE.indexOf(node)} style:--top="{topRem}rem">
      <ul aria-label="A range on {letterOf(node)}" data-part="range-{start}">
        {#each rows as { name, perSecond } (name)}
          <li class={{ chosen: name === chosen }}>
            <span>{name}</span>
            <i style:--share={perSecond / PER_SECOND}></i>
            {perSecond || ''}
          </li>
        {/each}
        {#each orders as { key, prefix, name } (key)}
          <li class="order entry-card" style:--hue={hueOf(prefix)}>
            {#if prefix}<b>{prefix}</b>{/if}
            {name}
          </li>
        {/each}
      </ul>
    </div>
  {/each}
</div>

<style>
.cluster {
  --motion-step: calc(var(--motion-quick) * 4);
  --server-gap: var(--space-2);
  --head: 5rem;
  position: relative;
  display: grid;
  max-width: 46rem;
  height: calc(var(--head) + var(--ranges));
  margin: 0 auto var(--space-2);
}

.sample {
  line-height: 1;
}

.load {
  font-size: var(--text-min);
  white-space: nowrap;
}

.load b {
  font-size: clamp(1.1rem, 4cqw, 1.5rem);
  line-height: 1.5rem;
}

.slot {
  position: absolute;
  top: var(--head);
  width: calc((100% - 2 * var(--server-gap)) / 3);
  padding-inline: 5px;
  transform: translate(calc(var(--column) * (100% + var(--server-gap))), var(--top));
}

ul {
  background: var(--c-durable-wash);
  border: 1px solid var(--c-durable);
  border-radius: var(--radius);
}

li {
  display: flex;
  gap: 3px;
  align-items: center;
  padding-inline: 3px;
  font-size: var(--text-min);
  line-height: var(--row);
  white-space: nowrap;
}

span {
  flex: none;
  min-width: 1.4rem;
}

i {
  width: calc(var(--share) * 100%);
  height: 0.65rem;
  background: var(--c-durable);
}

.order {
  width: fit-content;
  height: calc(var(--row) - 1px);
  margin: 0 3px 1px;
}

.order b {
  min-width: 1.5rem;
  border-inline-end: 1px dashed var(--ink-soft);
  line-height: 1.1;
}

.chosen {
  background: var(--band);
  font-weight: 700;
}
</style>
