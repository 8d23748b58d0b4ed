<script lang="ts">
// Draws the client and the six servers, with each copy of the put in the layer that holds it. A new
// copy moves in from the place where it was copied from.

import { letterOf } from '../../../kit/draw/nodes.ts';
import { FIRST_STORAGE, type Recorded } from '../../../kit/engine.ts';
import { type Layer, layerOf } from './copies.ts';
import type { PieceId } from './pieces.ts';
import { FIRST_KEY, type PutState, timeText } from './scenario.ts';
import type { PutEvent } from './world.ts';

interface Props {
  state: PutState;
  entry: Recorded<PutEvent> | undefined;
}
let { state: now, entry }: Props = $props();

const COLUMNS = [0, 1, 2];
/** Grid rows. The client is in row 1, and each group of servers starts with a row of names. */
const GROUPS = [
  { name: 'Coordinators', first: 1, rows: '2 / 4' },
  { name: 'Storage', first: FIRST_STORAGE, rows: '4 / 9' },
];
const LAYERS: Readonly<Record<Layer, { name: string; row: number; piece: PieceId }>> = {
  'raft log': { name: 'Raft log', row: 3, piece: 'log' },
  'store log': { name: 'WAL', row: 5, piece: 'memtable' },
  memtable: { name: 'Memtable', row: 6, piece: 'memtable' },
  table: { name: 'SSTable', row: 7, piece: 'table' },
  compacted: { name: 'Compacted', row: 8, piece: 'merge' },
};
const WORDS = { volatile: 'not synced', durable: 'synced', replaced: 'deleted' } as const;

const key = $derived(now.key || FIRST_KEY);
const leader = $derived(now.copies[0]?.node ?? 1);

const columnOf = (node: number) => node - (node < FIRST_STORAGE ? 1 : FIRST_STORAGE);

/** Returns the offset in cells of a copy's source: the client, the leader or the layer above. */
function sourceOf(node: number, layer: Layer): readonly [columns: number, rows: number] {
  const toLeader = columnOf(leader) - columnOf(node);
  if (layer === 'raft log') return node === leader ? [0, -2] : [toLeader, 0];
  return layer === 'store log' ? [toLeader, -2] : [0, -1];
}
</script>

<div class="map" role="group" aria-label="Copies of {key}">
  <p class="group" style:grid-row="1">Client k</p>
  <p class="client" data-done={now.began.done === undefined ? undefined : ''}>
    put <code>{key}</code>:
    {#if now.began.done !== undefined}<b>acknowledged at {timeText(now.began.done)}</b>
    {:else}{now.key ? 'waiting' : 'not sent yet'}{/if}
  </p>
  {#each GROUPS as { name, first, rows } (name)}
    <p class="group" style:grid-row={Number.parseInt(rows, 10)}>{name}</p>
    {#each COLUMNS as column (column)}
      <p class="server" style:grid-row={rows} style:grid-column={column + 2}>
        {letterOf(first + column)}{#if first + column === leader}<small>leader</small>{/if}
      </p>
    {/each}
  {/each}
  {#each Object.values(LAYERS) as { name, row, piece } (name)}
    {@const at = now.began[piece]}
    <p class="layer" style:grid-row={row}>
      {name} <small>{at === undefined ? '' : timeText(at)}</small>
    </p>
    {#each COLUMNS as column (column)}<span class="slot" style:grid-area="{row} / {column + 2}"
      ></span>{/each}
  {/each}
  {#each now.copies as { node, layer, status } (`${node} ${layer}`)}
    {@const [columns, rows] = sourceOf(node, layer)}
    {@const isNew = entry?.node === node && layerOf(entry.event) === layer}
    <p
      class="copy"
      data-new={isNew ? '' : undefined}
      style:grid-area="{LAYERS[layer].row} / {columnOf(node) + 2}"
      style:--columns={columns}
      style:--rows={rows}
    >
      <span class="shape" data-concept={status === 'replaced' ? 'aborted' : status}>
        <span class="sr-only">{letterOf(node)}, {LAYERS[layer].name}:</span>
        <b>{key}</b>
        <small>{layer === 'memtable' && status === 'volatile' ? 'in memory' : WORDS[status]}</small>
      </span>
    </p>
  {/each}
</div>

<style>
.map {
  --gap: var(--space-1);
  --slot: 2.6rem;
  display: grid;
  grid-template-columns: 5.1rem repeat(3, minmax(0, 1fr));
  grid-template-rows: 2.25rem 2rem var(--slot) 2rem repeat(4, var(--slot));
  column-gap: var(--gap);
  font-size: var(--text-label);
  line-height: 1.15;
}

p {
  margin: 0;
}

small {
  font-size: var(--text-min);
  font-weight: 400;
}

.group,
.layer {
  grid-column: 1;
  align-self: center;
}

.group {
  font-weight: 700;
}

.layer small {
  display: block;
  font-family: var(--font-mono);
  color: var(--ink-soft);
}

.client,
.server {
  background: var(--band);
  border: var(--stroke) solid var(--line-strong);
  border-radius: var(--radius);
  text-align: center;
}

.client {
  grid-area: 1 / 2 / 2 / -1;
  align-content: center;
}

.client[data-done] {
  border: 2px solid var(--s-committed);
}

.client b {
  color: var(--s-committed);
}

.server {
  margin-block-start: var(--space-2);
  padding-block-start: var(--space-1);
  font-weight: 700;
}

.server small {
  margin-inline-start: var(--space-1);
}

.slot {
  margin: 0 4px 4px;
  background: var(--surface);
}

.copy {
  display: grid;
  padding: 0 4px 4px;
}

.shape {
  display: grid;
  place-content: center;
  min-width: 0;
  text-align: center;
  white-space: nowrap;
}

.shape b {
  font-family: var(--font-mono);
  font-size: var(--text-min);
}

.shape[data-concept='aborted'] b {
  text-decoration: line-through;
}

@media (prefers-reduced-motion: no-preference) {
  :global(.figure:not([data-scrubbing])) .copy[data-new] {
    z-index: 1;
    animation: arrive 250ms var(--motion-ease);
  }
}

@keyframes arrive {
  from {
    transform: translate(calc(var(--columns) * (100% + var(--gap))), calc(var(--rows) * 100%));
  }
}

@container figure (width < 21rem) {
  .map {
    --gap: 2px;
    grid-template-columns: 4.5rem repeat(3, minmax(0, 1fr));
    font-size: var(--text-min);
    letter-spacing: -0.02em;
  }

  .copy {
    padding-inline: 2px;
  }
}

@container figure (width >= 40rem) {
  .map {
    --gap: var(--space-6);
    grid-template-columns: 7rem repeat(3, minmax(0, 1fr));
    font-size: var(--text-ui);
  }

  .shape b {
    font-size: var(--text-ui);
  }
}
</style>
