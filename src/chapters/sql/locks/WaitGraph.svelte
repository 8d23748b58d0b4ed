<script lang="ts">
// The wait-for graph: an arrow from each row to the transactions that hold it, and from each
// waiting transaction to the row that it needs.
import { arrowsOf, describeLocks, type Ring, WIDTH } from './graph.ts';
import { nameOf } from './run.ts';
import type { Scene } from './scene.ts';

let { view, ring }: { view: Scene; ring: Ring } = $props();

const deadlock = $derived(view.searched === undefined ? view.deadlock : undefined);
</script>

<svg viewBox="0 0 {WIDTH} {ring.height}" role="img" aria-label={describeLocks(view, ring)}>
  {#each arrowsOf(view, ring) as { id, kind, from, to, degrees, label, labelAt, anchor, lockAt, isOnCycle, searchAt } (id)}
    <g class="arrow" data-kind={kind} data-cycle={isOnCycle}>
      <line x1={from[0]} y1={from[1]} x2={to[0]} y2={to[1]} />
      <path d="M2 0l-11 5.5v-11z" transform="translate({to[0]} {to[1]}) rotate({degrees})" />
      <text x={labelAt[0]} y={labelAt[1]} style:text-anchor={anchor}>{label}</text>
      {#if lockAt}
        <path
          d="M-6 -1h12v9h-12zM-4.5 -1v-3a4.5 4.5 0 0 1 9 0v3h-2v-3a2.5 2.5 0 0 0 -5 0v3z"
          transform="translate({lockAt[0]} {lockAt[1]})"
        />
      {/if}
      {#if searchAt}<circle class="search" cx={searchAt[0]} cy={searchAt[1]} r="7" />{/if}
    </g>
  {/each}
  {#each Object.entries(ring.rows) as [row, [x, y]] (row)}
    <g
      class="row"
      data-part={row}
      data-locked={view.held.some((lock) => lock.row === row)}
      transform="translate({x} {y})"
    >
      <rect x="-42" y="-16" width="84" height="32" rx="3" />
      <text>{ring.labelOf(row)}</text>
    </g>
  {/each}
  {#each ring.transactions as [x, y], transaction (transaction)}
    <g
      class="transaction"
      data-status={deadlock?.victim === transaction ? 'victim' : view.progress[transaction]?.status}
      transform="translate({x} {y})"
    >
      <circle r="22" />
      <text>{nameOf(transaction)}</text>
    </g>
  {/each}
  {#if deadlock && ring.transactions.length === 2}
    <g class="deadlock"><text x={WIDTH / 2} y={ring.transactions[0]?.[1]}>Deadlock</text></g>
  {/if}
</svg>

<style>
svg[role] {
  width: 100%;
  max-width: var(--graph-width, 20rem);
  margin-inline: auto;
  overflow: visible;
}

svg g text {
  font: 600 15px var(--font-ui);
  text-anchor: middle;
  dominant-baseline: central;
  fill: currentColor;
}

.arrow[data-kind='waiting'] {
  color: var(--x-intent);
}

.arrow[data-cycle='true'],
.deadlock {
  color: var(--c-corrupt);
}

.arrow text {
  font-weight: 400;
}

.arrow path {
  fill: currentColor;
}

line {
  stroke: currentColor;
  stroke-width: 2;
}

[data-kind='waiting'] line {
  stroke-dasharray: 5 4;
}

[data-cycle='true'] line {
  stroke-width: 3;
}

.deadlock text {
  font-size: 20px;
}

rect,
circle {
  fill: var(--surface);
  stroke: var(--line-strong);
  stroke-width: var(--stroke);
}

[data-locked='true'] rect {
  fill: var(--f-key);
  stroke: var(--f-key-ink);
}

circle {
  stroke: var(--ink);
}

.search {
  fill: var(--highlight);
}

[data-status='aborted'] circle {
  stroke-dasharray: 4 3;
}

[data-status='victim'] circle {
  fill: var(--c-corrupt);
  stroke: none;
}

[data-status='committed'] circle {
  fill: var(--s-committed);
  stroke: none;
}

[data-status='victim'],
[data-status='committed'] {
  color: var(--on-solid);
}
</style>
