<script lang="ts">
// The opening stage of the table lookup figure. The key's card moves along one lane in memory: through
// the filter, below the index, and then above the one block that has risen from the disk.
import { cubicInOut } from 'svelte/easing';
import Medium from '../../../kit/draw/Medium.svelte';
import { rove } from '../../../kit/draw/roving.ts';
import Table from '../../../kit/draw/Table.svelte';
import { travel } from '../../../kit/draw/travel.svelte.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { cssPercent, grouped, sizeText } from '../../../kit/text/format.ts';
import Card from '../../../systems/store/draw/map/Card.svelte';
import FilterGate from '../../../systems/store/draw/map/FilterGate.svelte';
import { hueOf } from '../../../systems/store/draw/map/layout.ts';
import { largeTable } from './large.ts';
import { sizeOf, type TableState } from './projection.ts';
import { FIRST_KEY, type tableLookup } from './scenario.ts';
import { STOCK_SHAPE as shape } from './world.ts';

let { player }: { player: PlayerOf<typeof tableLookup> } = $props();

/** The shares of the lane's width that the filter and a block's name take. */
const [FILTER_SHARE, NAME_SHARE] = [0.28, 0.14];

let tabStop = $state(FIRST_KEY);
const now = $derived(player.state);
const before = $derived(player.leg?.before ?? now);
const { entries, blocks, fileBytes } = $derived(sizeOf(now));
const cost = $derived(now.key ? `this lookup read ${sizeText(now.readBytes)} of ` : '');
const key = $derived(now.key ?? FIRST_KEY);
const read = $derived(now.readBytes > 0 ? now.block : undefined);
const rise = $derived({ part: 'copy', from: before.readBytes === 0 ? `block:${read}` : undefined });
const moved = $derived(cubicInOut(player.leg?.progress ?? 1));
const bounce = $derived(now.filter === 'no' ? 0.05 * Math.sin(Math.PI * moved) : 0);
const x = $derived(cssPercent((1 - moved) * placeOf(before) + moved * placeOf(now) + bounce));
const get = (key: string) => player.act({ do: 'get', key });

/** The last block shares its row with the metadata. */
const widthOf = (at: number) => (now.large ? 0.2 : at === blocks - 1 ? 0.5 : 1);

/** Returns the position of the card in its lane, from 0 to 1. */
function placeOf({ filter, block, entry, large }: TableState): number {
  if (block === undefined) return filter === 'maybe' ? 0.38 : 0;
  if (large) return 0.5;
  if (entry === undefined) return FILTER_SHARE + ((1 - FILTER_SHARE) * (block + 0.5)) / blocks;
  const count = shape.blocks[block]?.entries.length ?? 1;
  const width = widthOf(block);
  return (1 - width) / 2 + NAME_SHARE + ((width - NAME_SHARE) * (entry + 0.5)) / count;
}
</script>

<!-- Only the copy in memory shows the values. -->
{#snippet block(at: number, isCopy: boolean)}
  <div
    class={['block', { read: read === at, 'ruled-out': !now.candidates.includes(at) && !isCopy }]}
    style:width={cssPercent(widthOf(at))}
    data-part={isCopy ? 'copy' : `block:${at}`}
  >
    <b class="ui-center" style:flex="1 0 12cqw">block {at}</b>
    {#each now.large ? [] : shape.blocks[at]?.entries as { key, value } (key)}
      <button
        class="ui-pressable entry-card"
        style:--hue={hueOf(key)}
        type="button"
        translate="no"
        data-part={isCopy ? `key:${key}` : undefined}
        aria-label="Get {key}"
        disabled={!now.isOpen}
        tabindex={key === tabStop && !isCopy ? 0 : -1}
        onfocus={() => (tabStop = key)}
        onkeydown={(event) =>
          rove(event, event.currentTarget.closest('.blocks') ?? undefined, 'row')}
        onclick={() => get(key)}
      >
        {key.replace(/:.*/, ':')}<span>{key.replace(/.*:/, '')} <b>{isCopy ? value : ''}</b></span>
      </button>
    {/each}
  </div>
{/snippet}

<div class="ui-stack" style:--filter={cssPercent(FILTER_SHARE)}>
  <Medium kind="memory">
    <div class="lookup" style:visibility={now.isOpen ? undefined : 'hidden'}>
      <FilterGate verdict={now.filter} />
      <p class="ui-label"><b>index:</b> where each block starts</p>
      <div class="index" data-part="index">
        {#if now.large}
          <span class="shape ui-center">
            {blocks} entries in {sizeText(largeTable(now.large.entries).indexBytes)}
            {#if now.block !== undefined}<b>block {now.block}</b>{/if}
          </span>
        {:else}
          {#each shape.blocks as { separator }, at (at)}
            <span
              class={['shape ui-center', { 'ruled-out': !now.candidates.includes(at) }]}
              data-part="separator:{at}"
            >
              <span translate="no">{separator ? `≥ ${separator}` : '(start)'}</span>
              <span><span class="optional">block</span> {at}</span>
            </span>
          {/each}
        {/if}
      </div>
      <Card
        entry={now.answer?.value ? { key, value: now.answer.value } : { key }}
        part="card"
        isRow
        style="left: {x}; translate: -{x}; max-width: {now.filter === 'maybe' ? 45 : 25}%"
        onclick={() => get(key)}
      />
      <div class="tray" {@attach travel(() => player.leg?.progress, rise)}>
        {#if read === undefined}no block in memory{:else}{@render block(read, true)}{/if}
      </div>
    </div>
  </Medium>
  <Medium kind="disk" note="{cost}{sizeText(fileBytes)}">
    <Table name="SSTable" note="{grouped(entries)} sorted keys in {blocks} blocks">
      {#if now.large}
        <div class="blocks large" style:--columns={Math.ceil(Math.sqrt(3 * blocks))}>
          {#each { length: blocks }, at (at)}
            <i class={['shape', { read: read === at }]} data-part="block:{at}"></i>
          {/each}
        </div>
      {:else}
        <div class="blocks" role="group" aria-label="Keys in the table">
          {#each { length: blocks }, at (at)}{@render block(at, false)}{/each}
          {#each ['filter', 'index', 'footer'] as name (name)}
            <i class="shape ui-center ruled-out" data-part="stored:{name}">{name}</i>
          {/each}
        </div>
      {/if}
    </Table>
  </Medium>
</div>

<style>
.ui-stack {
  --gap: 6px;
  --card-height: 1.5rem;
  --gate-label: 2rem;
  --row: calc(1.45rem + var(--stage-spare) / 8);
  font-size: var(--text-label);
  line-height: 1.05;
  white-space: nowrap;
}

.lookup {
  position: relative;
  display: grid;
  grid-template: 4.25rem auto / var(--filter) minmax(0, 1fr);
  text-align: center;
}

.lookup > :global(.entry) {
  position: absolute;
  top: 2.375rem;
  width: auto;
  min-width: 20%;
  padding-inline: 0.2em;
}

p {
  inset: -1.125rem auto auto calc(var(--filter) + 3px);
}

.index {
  display: flex;
  gap: 1px;
  height: var(--gate-label);
  margin-inline-start: 3px;
}

.shape {
  flex: auto;
  border-width: 1px;
}

.tray {
  grid-column: 1 / -1;
  align-content: center;
  height: var(--row);
  box-shadow: inset 0 0 0 1px var(--line-strong);
}

.blocks {
  display: flex;
  flex-wrap: wrap;
  gap: 2px;
  height: calc(5 * var(--row) + 8px);
}

/* The filter can share a row with the last block, but is no part of it. */
.block + i {
  margin-inline-start: var(--space-3);
}

.large {
  display: grid;
  grid-template-columns: repeat(var(--columns), 1fr);
}

.block {
  display: flex;
  gap: 2px;
  height: var(--row);
  margin-inline: auto;
  padding: 1px;
  background: var(--c-durable-wash);
}

button {
  flex: 1 1 100%;
  color: var(--ink);
  line-height: 1;
}

.ui-stack :global([data-focus]) {
  z-index: 1;
}

.read {
  background: var(--c-durable);
  color: var(--on-solid);
}

.ruled-out,
.ruled-out button {
  background: var(--band);
  border-color: var(--line);
  color: var(--ink-soft);
}

@container figure (width < 36rem) {
  .ui-stack {
    --row: 1.825rem;
    --text-label: var(--text-min);
  }

  button span {
    display: block;
  }
}

@container figure (width < 22rem) {
  .optional {
    display: none;
  }
}
</style>
