<script lang="ts">
// The pairs of an order and a customer that a join has tried. The head of the grid is the join's
// memory: a list of the customers, a hash table of them, or nothing.
import { cssPercent } from '../../../../kit/text/format.ts';
import type { QueryState } from '../../query/projection.ts';
import { QUERIES, TABLES } from '../../query/queries.ts';

let { now }: { now: QueryState } = $props();

const TITLES = {
  loop: 'List in memory',
  hash: 'Hash table',
  lookup: 'Nothing in memory',
};
const [orders, customers] = [TABLES.orders.rows, TABLES.customers.rows];

const method = $derived(QUERIES[now.query].joinMethod!);
const held = $derived(now.buckets.flat());
/** The pairs that the current order has been tried in. */
const own = $derived(now.pairs.filter(({ order }) => order === now.current.orders));
/** The key that is being hashed: a customer's while the table is built, and then an order's. */
const hashed = $derived(own[0]?.customer ?? now.current.customers);
</script>

<div class="head {method}" data-part="memory">
  <b class="title">{TITLES[method]}</b>
  {#if method === 'hash'}
    <b class={['function', { current: hashed }]}>hash({hashed ?? 'key'})</b>
    <svg aria-hidden="true">
      {#each customers as [id], at (id)}
        <line class={{ taken: id === hashed }} x1="50%" x2={cssPercent(at + 0.5, 4)} y2="100%" />
      {/each}
    </svg>
  {/if}
  {#each customers as [id, name] (id)}
    <span
      class={[
        'customer',
        {
          absent: method !== 'lookup' && !held.includes(id),
          current: own.some((pair) => pair.isMatch && pair.customer === id),
        },
      ]}
      data-part="held-{id}"
    >
      <b>id {id}</b>
      <span>{name}</span>
    </span>
  {/each}
</div>
<div class="pairs" data-part="pairs">
  <div class="grid" aria-hidden="true">
    {#each orders as [order] (order)}
      <span class="ui-soft">{order}</span>
      {#each customers as [customer] (customer)}
        {const pair = $derived(
          now.pairs.find((one) => one.order === order && one.customer === customer),
        )}
        <span class={['cell', { current: pair && pair === own.at(-1) }]} data-match={pair?.isMatch}>
          {pair ? (pair.isMatch ? '=' : '×') : ''}
        </span>
      {/each}
    {/each}
  </div>
  <p><b>{now.pairs.length}</b> of {orders.length * customers.length} pairs tried</p>
</div>

<style>
.head,
.grid {
  display: grid;
  grid-template-columns: 1.125rem repeat(4, minmax(0, 1fr));
  gap: 1px 3px;
  padding-inline: 3px;
  font-size: var(--text-min);
  text-align: center;
}

.head {
  padding-block: 1px 3px;
  background: var(--c-volatile-wash);
  border: var(--stroke) dashed var(--c-volatile);
  border-radius: 6px;
}

.lookup {
  background: none;
  border-color: transparent;
  color: var(--ink-soft);
}

.title {
  grid-area: 1 / 1 / 2 / -1;
  text-align: start;
}

.customer {
  display: grid;
  line-height: 1.1;
  border: var(--stroke) solid transparent;
}

.customer:first-of-type {
  grid-column-start: 2;
}

.function {
  grid-area: 1 / 2 / 2 / -1;
  justify-self: center;
  width: 4rem;
  background: var(--surface);
  border: 1px solid var(--c-volatile);
  border-radius: var(--radius);
}

svg {
  grid-column: 2 / -1;
  width: 100%;
  height: 0.75rem;
  stroke: var(--line-strong);
}

.taken {
  stroke: var(--c-current);
  stroke-width: 3px;
}

.loop .customer {
  margin-inline: -2px;
  background: var(--surface);
}

.hash .customer {
  border-color: var(--c-volatile);
  border-block-start-color: transparent;
  border-radius: 0 0 6px 6px;
}

/* An empty bucket keeps its outline. */
.absent > *,
.loop .absent {
  visibility: hidden;
}

.head .current {
  background: var(--c-current-wash);
  border-color: var(--c-current);
}

.grid {
  grid-auto-rows: calc(var(--line-height) - 1px);
  margin-inline: var(--stroke);
  line-height: 1;
}

.grid span {
  display: grid;
  place-content: center;
}

.cell {
  background: var(--band);
}

[data-match='false'] {
  background: var(--c-corrupt-wash);
  color: var(--wrong);
}

[data-match='true'] {
  background: var(--right);
  color: var(--on-solid);
}

.cell.current {
  z-index: 1;
  outline: 2px solid var(--c-current);
}

p {
  padding-block-start: 2px;
  text-align: center;
}
</style>
