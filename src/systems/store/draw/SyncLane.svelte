<script lang="ts">
// One store in a race: its writes travel from the clients to the page cache and, when a sync
// completes, to the log on its disk. A press pauses the race, and says what is durable.
import { easeSinInOut, interpolateArray } from 'd3';
import type { Snippet } from 'svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import { ramp } from '../../../kit/draw/ramp.ts';
import type { AnyPlayer } from '../../../kit/play/player.svelte.ts';
import { plural } from '../../../kit/text/format.ts';
import { orderKey, SYNC_TICKS } from '../timed-store.ts';
import { hueOf } from './map/layout.ts';
import { clientAt, DISK_X, type Tile } from './sync-lane.ts';

interface Props {
  player: AnyPlayer;
  name: string;
  tiles: readonly Tile[];
  /** The size of a tile and the left edge of the page cache, in percent. */
  size: readonly [width: number, height: number];
  cacheX: number;
  /** The time at which the sync in flight began. */
  syncTicks: number | null;
  isOff: boolean;
  note: string;
  /** Set to -1 to leave the lane out of the tab order. */
  tabindex?: number;
  /** The line above the lane. */
  head: Snippet;
  /** Further objects, which lie under the tiles. */
  children: Snippet;
}
let { player, name, tiles, size, cacheX, syncTicks, isOff, note, tabindex, head, children }: Props =
  $props();

const isSettled = $derived(isOff || player.cursor === player.length);

function explain(): void {
  const durable = plural(tiles.filter(({ record }) => record === 'durable').length, 'write');
  const fate = isOff ? 'which survived the power cut' : 'which would survive a power cut now';
  player.pause();
  player.notify(`${name}: the disk has ${durable}, ${fate}. A write is safe only after its sync.`);
}
</script>

<div
  class="lane"
  role="group"
  aria-label={name}
  style:grid-template-columns="{cacheX}% {DISK_X - cacheX}% minmax(0, 1fr)"
  style:--width="{size[0]}cqw"
  style:--height="{size[1]}cqh"
>
  <p class="heading" data-part="totals" data-bare>{@render head()}</p>
  <span></span>
  <Medium kind="memory" name="Page cache" note="not synced" {isOff} part="cache" />
  <Medium kind="disk" {note}><div class="log-tape"></div></Medium>
  {#if syncTicks !== null && !isOff}
    <i class="progress" style:scale="{ramp(player.nowTicks - syncTicks, [0, SYNC_TICKS])} 1"></i>
  {/if}
  <div class="objects" aria-hidden="true">
    {#each { length: 3 }, client (client)}
      <i class="client shape" style:top="{clientAt(client)[1] + 2}%"></i>
    {/each}
    <div>{@render children()}</div>
    {#each tiles as tile (tile.nth)}
      {const progress = $derived(isSettled ? 1 : ramp(player.nowTicks, tile.span))}
      {const [x, y] = $derived(interpolateArray(tile.from, tile.to)(easeSinInOut(progress)))}
      <span
        class="entry-card"
        data-concept={tile.record}
        hidden={!isOff && player.nowTicks < tile.span[0]!}
        style:--hue={hueOf(orderKey(tile.nth))}
        style:translate="{x}cqw {y}cqh"
      ></span>
    {/each}
  </div>
  <button type="button" aria-label="{name}: count its writes" {tabindex} onclick={explain}></button>
</div>

<style>
.lane {
  position: relative;
  display: grid;
  grid-template-rows: auto minmax(0, 1fr);
  font-size: var(--text-label);
  line-height: 1.25;
  white-space: nowrap;
}

.heading {
  display: flex;
  flex-wrap: var(--wrap, nowrap);
  grid-column: 1 / -1;
  gap: 0 var(--space-2);
  align-items: baseline;
  margin-bottom: 2px;
}

.heading :global(b) {
  font: 700 var(--text-ui) / 1.2 var(--font-mono);
}

.lane :global(.medium) {
  position: relative;
  padding: 2px 4px;
}

.lane :global(.medium p) {
  flex-wrap: var(--wrap, nowrap);
  row-gap: 0;
  overflow: hidden;
  white-space: nowrap;
}

.log-tape {
  position: absolute;
  inset: 1.25rem 0 3px 3px;
}

.progress {
  position: absolute;
  grid-area: 2 / 2 / 3 / 3;
  inset: auto 0 0;
  height: 5px;
  background: var(--c-durable);
  transform-origin: left;
}

.objects {
  position: absolute;
  grid-row: 2 / 3;
  inset: 1.55rem 0 7px;
  container-type: size;
}

.client {
  position: absolute;
  left: 0.8%;
  width: min(4.2%, 22px);
  height: 17px;
  border-bottom: 5px double;
  border-radius: 3px 3px 0 0;
}

.entry-card {
  position: absolute;
  width: var(--width);
  height: var(--height);
  transform: scale(var(--card-scale, 0.85));
  border-radius: 15%;
}

.entry-card[data-concept='volatile'] {
  border: min(2.5px, var(--width) / 5) dashed var(--tone);
}

.entry-card[data-concept='lost'] {
  --tone: #84928a; /* visible in an erased memory in both themes */
  background: linear-gradient(to top right, #0000 45%, var(--tone) 0 55%, #0000 0);
  border-color: var(--tone);
}

button {
  position: absolute;
  inset: 0;
  background: none;
  border: 0;
  cursor: pointer;
}

@container figure (width < 30rem) {
  .lane :global(:is(svg, .lost .ui-note)) {
    display: none;
  }
}
</style>
