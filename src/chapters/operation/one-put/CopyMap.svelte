<script lang="ts">
// Draws the client and the six servers. Each server has a row for every place that can hold the put.

import Laptop from '../../../kit/draw/Laptop.svelte';
import Server from '../../../kit/draw/Server.svelte';
import { msText } from '../../../kit/worlds/time.ts';
import type { Copy, Layer, PutState } from './projection.ts';
import { COORDINATORS, STORAGE } from './world.ts';

let { state }: { state: PutState } = $props();

type Rows = readonly (readonly [Layer, label: string])[];

const STORE_ROWS: Rows = [
  ['memtable', 'Memtable'],
  ['store log', 'Log'],
  ['table', 'Table'],
  ['compacted', 'Merged table'],
];

const { key, began, leader } = $derived(state);
/** A deleted file is struck through, but a dropped memtable disappears. */
const copies = $derived(state.copies.filter(({ file, status }) => file || status !== 'lost'));

function statusOf(node: number): string | undefined {
  const own = copies.filter((copy) => copy.node === node);
  if (own.length === 0) return undefined;
  return own.some(({ status }) => status === 'durable') ? 'synced' : 'unsynced';
}

function conceptOf({ layer, status }: Copy): string {
  return layer === 'raft log' && status === 'durable' && began.majority ? 'committed' : status;
}
</script>

{#snippet tier(name: string, nodes: readonly number[], rows: Rows)}
  <div class="tier" role="group" aria-label={name}>
    <div class="labels ui-small">
      <b>{name}</b>
      {#each rows as [layer, label] (layer)}<span class="ui-soft">{label}</span>{/each}
    </div>
    {#each nodes as node (node)}
      <Server {node} label={statusOf(node)} isLeader={node === leader} isCompact>
        {#each rows as [layer, label] (layer)}
          {const copy = $derived(copies.find((one) => one.node === node && one.layer === layer))}
          <div class="row" role="group" aria-label={label}>
            {#if copy}
              <b class="shape" data-concept={conceptOf(copy)} data-part={layer.replace(' ', '-')}>
                {key}
                {#if layer === 'table' || layer === 'compacted'}<i class="entry-stripes"></i>{/if}
              </b>
            {/if}
          </div>
        {/each}
      </Server>
    {/each}
  </div>
{/snippet}

<div class="map ui-narrow" role="group" aria-label="Copies of the put">
  <div class="client">
    <Laptop
      name="Client k"
      call={key && `put ${key}`}
      stage={began.done ? `acknowledged after ${msText(began.done)}` : key ? 'waiting…' : 'idle'}
      tone={began.done ? 'success' : undefined}
    />
  </div>
  {@render tier('Coordinators', COORDINATORS, [['raft log', 'Raft log']])}
  {@render tier('Storage', STORAGE, STORE_ROWS)}
</div>

<style>
.client {
  width: 14rem;
  height: 3.5rem;
  margin-inline: auto;
}

.tier {
  --row: calc(2rem + var(--stage-spare) / 5);
  display: grid;
  grid-template-columns: 4.9rem repeat(3, minmax(0, 1fr));
  gap: 3px;
  margin-block-start: 1.25rem;
}

.labels {
  display: grid;
  grid-template-rows: 1fr;
  grid-auto-rows: var(--row);
  align-items: center;
  font-size: var(--text-min);
}

.row {
  display: grid;
  height: var(--row);
  padding: 3px;
}

.row + .row {
  border-block-start: 1px solid var(--line);
}

.shape {
  display: grid;
  grid-template-rows: 1fr;
  align-items: center;
  line-height: 1.1;
  overflow: hidden;
  font-family: var(--font-mono);
  text-align: center;
}

.entry-stripes {
  min-height: calc(var(--row) / 2 - 0.625rem);
}
</style>
