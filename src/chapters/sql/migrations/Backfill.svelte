<script lang="ts">
// The orders in a row, each above its index entry. The open batch lies between them, and a flag
// marks the saved position of the backfill. The orders share one tab stop.
import { rove } from '../../../kit/draw/roving.ts';
import type { BuildState } from './build.ts';

interface Props {
  now: BuildState;
  onupdate: (id: number) => void;
}
let { now, onupdate }: Props = $props();

const BATCH_LABELS = { open: 'open batch', aborted: 'aborted', lost: 'lost' } as const;

let root: HTMLElement | undefined = $state.raw();
let focusedId = $state(1);

const fate = $derived(now.batchIs === 'committed' ? undefined : now.batchIs);
const indexed = $derived(now.orders.filter(({ entries }) => entries.length > 0).length);
</script>

<div class="backfill" bind:this={root}>
  <p class="name" style:grid-row="1"><b>table orders</b> Press an order to update it</p>
  {#each now.orders as { id, total, entries } (id)}
    <button
      class="order"
      type="button"
      tabindex={id === focusedId ? 0 : -1}
      style:grid-column={id}
      onfocus={() => (focusedId = id)}
      onkeydown={(event) => rove(event, root, 'row')}
      onclick={() => onupdate(id)}
    >
      <span class="sr-only">Update order</span>
      <small>#{id}</small>
      ${total}
    </button>
    <span
      class="entry"
      class:shape={entries.length > 0}
      data-concept={entries.length > 0 ? 'durable' : undefined}
      style:grid-column={id}
    >
      <span class="sr-only">index entry:</span>
      {#each entries as entry (entry)}${entry}{:else}<small>none</small>{/each}
    </span>
  {/each}
  {#if fate}
    <div
      class="batch"
      data-fate={fate}
      style:grid-column="{now.batch[0]} / span {now.batch.length}"
    >
      {#each now.batch as id, place (id)}
        {@const total = now.batchTotals[place]}
        <span class:stale={total !== now.orders[id - 1]?.total}>${total}</span>
      {/each}
      <small>{now.batch.length === 1 && fate === 'open' ? 'batch' : BATCH_LABELS[fate]}</small>
    </div>
  {/if}
  {#if now.position !== undefined}
    <div
      class="position"
      data-moves
      style:transform="translateX({(100 * now.position) / now.orders.length}%)"
    >
      <small class:before={now.position > 1}>saved position</small>
    </div>
  {/if}
  <p class="name" style:grid-row="5">
    <b>index by_total</b>
    {indexed} of {now.orders.length} entries
  </p>
</div>

<style>
.backfill {
  display: grid;
  grid-template: auto 3.5rem 5.5rem 2.75rem auto / repeat(8, minmax(0, 1fr));
  margin-block-start: var(--space-4);
  font-family: var(--font-mono);
}

small,
.name {
  font: var(--text-label) / 1.3 var(--font-ui);
}

.name {
  display: flex;
  grid-column: 1 / -1;
  justify-content: space-between;
  margin: var(--space-1) 0;
}

.order,
.entry {
  display: grid;
  place-content: center;
  padding: 0;
  border-radius: var(--radius);
}

.order {
  grid-row: 2;
  background: var(--surface);
  border: var(--stroke) solid var(--ink);
  cursor: pointer;
}

.order:hover {
  background: var(--band);
}

.entry {
  position: relative;
  grid-row: 4;
  margin-inline: 1px;
}

.entry:not(.shape) {
  border: 1px dotted var(--line-strong);
  color: var(--ink-soft);
}

.batch {
  display: flex;
  flex-wrap: wrap;
  grid-row: 3;
  align-self: center;
  padding-block: var(--space-1);
  background: var(--c-volatile-wash);
  border: var(--stroke) dashed var(--c-volatile);
  border-radius: var(--radius);
  text-align: center;
}

.batch span {
  flex: 1 1 0;
}

.batch small {
  flex-basis: 100%;
}

.batch[data-fate='aborted'] {
  background: var(--c-corrupt-wash);
  border-color: var(--c-corrupt);
}

.batch[data-fate='lost'] {
  background: none;
  border-color: var(--c-lost);
}

.batch:not([data-fate='open']) span {
  text-decoration: line-through;
}

.stale {
  color: var(--c-corrupt);
  font-weight: 700;
  text-decoration-line: underline;
  text-decoration-style: wavy;
}

.position {
  position: relative;
  grid-area: 3 / 1 / 4 / -1;
  pointer-events: none;
}

.position::before {
  position: absolute;
  inset: 0 auto 0 -1.5px;
  width: 3px;
  content: '';
  background: var(--c-durable);
}

.position small {
  position: absolute;
  top: 0;
  left: var(--space-2);
  color: var(--c-durable);
  font-weight: 600;
}

.position .before {
  top: 50%;
  left: auto;
  right: calc(100% + var(--space-2));
  width: min-content;
  text-align: end;
  translate: 0 -50%;
}

@container figure (width >= 40rem) {
  .order,
  .entry,
  .batch {
    margin-inline: var(--space-1);
  }
}
</style>
