<script lang="ts">
// Draws the client and the six servers, each with the places that currently hold the put. A copy
// disappears when a newer file replaces it, so the put moves down through a storage server.

import Cells from '../../../kit/draw/Cells.svelte';
import type { Cell } from '../../../kit/draw/cell.ts';
import Laptop from '../../../kit/draw/Laptop.svelte';
import Log from '../../../kit/draw/Log.svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import Server from '../../../kit/draw/Server.svelte';
import ServerRow from '../../../kit/draw/ServerRow.svelte';
import Table from '../../../kit/draw/Table.svelte';
import { msText } from '../../../kit/worlds/time.ts';
import type { Layer, PutState } from './projection.ts';
import { COORDINATORS, STORAGE } from './world.ts';

let { state }: { state: PutState } = $props();

const { key, began } = $derived(state);
const copies = $derived(state.copies.filter(({ status }) => status !== 'replaced'));

function cellsOf(node: number, layer: Layer): Cell[] {
  return copies
    .filter((copy) => copy.node === node && copy.layer === layer)
    .map(({ status }) => ({ key: layer, label: key, concept: status as 'durable' | 'volatile' }));
}

function statusOf(node: number): string | undefined {
  const own = copies.filter((copy) => copy.node === node);
  if (own.length === 0) return undefined;
  return own.some(({ status }) => status === 'durable') ? 'synced' : 'unsynced';
}
</script>

{#snippet tier(name: string, event: string, atTicks: number | undefined)}
  <p class="tier ui-spread ui-note">
    <span>{name}</span>
    {#if atTicks !== undefined}<b>{event} after {msText(atTicks)}</b>{/if}
  </p>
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
  {@render tier('Coordinators', 'committed', began.majority)}
  <ServerRow label="Coordinators">
    {#each COORDINATORS as node (node)}
      <Server {node} label={statusOf(node)}>
        <Log records={cellsOf(node, 'raft log')} part="raft-log" />
      </Server>
    {/each}
  </ServerRow>
  {#if began.merge}{@render tier('Storage servers', 'compacted', began.merge)}
  {:else if began.table}{@render tier('Storage servers', 'flushed', began.table)}
  {:else}{@render tier('Storage servers', 'synced', began.group)}{/if}
  <ServerRow label="Storage servers">
    {#each STORAGE as node (node)}
      {@const compacted = cellsOf(node, 'compacted')}
      {@const cells = compacted.length > 0 ? compacted : cellsOf(node, 'table')}
      <Server {node} label={statusOf(node)}>
        <div class="store" data-part="storage">
          <Medium kind="memory" name="Memtable">
            <Cells cells={cellsOf(node, 'memtable')} label="Memtable" />
          </Medium>
          <Log name="Log" records={cellsOf(node, 'store log')} />
          {#if cells.length > 0}
            <Table name={compacted.length > 0 ? 'Compacted' : 'Table'} {cells} part="tables" />
          {:else}
            <p class="ui-note">no table yet</p>
          {/if}
        </div>
      </Server>
    {/each}
  </ServerRow>
</div>

<style>
.client {
  width: 14rem;
  height: 3.5rem;
  margin-inline: auto;
}

/* The label takes the room that the row keeps for crowns. */
.tier {
  margin-block: var(--space-2) -0.85rem;
}

.store {
  display: grid;
  grid-template: 4.1rem auto 3.7rem / minmax(0, 1fr);
  gap: var(--space-1);
}

.store > p {
  align-self: center;
}

/* A long key is cut off instead of widening its server. */
.map :global(.ui-cell) {
  grid-template-columns: minmax(0, 1fr);
  padding-inline: 2px;
  overflow: hidden;
}
</style>
