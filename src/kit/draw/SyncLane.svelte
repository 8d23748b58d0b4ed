<script lang="ts">
// One store in a race: its writes travel from the clients to the page cache and, when a sync
// completes, to the log on its disk. A press pauses the race, and shows the lane's `status`.
import { easeSinInOut, interpolateNumber } from 'd3';
import type { Snippet } from 'svelte';
import type { AnyPlayer } from '../play/player.svelte.ts';
import { hueOf } from './lsm/layout.ts';
import Medium from './Medium.svelte';
import { ramp } from './ramp.ts';
import { clientAt, DISK_X, type Tile } from './sync-lane.ts';

interface Props {
  player: AnyPlayer;
  status: string;
  tiles: readonly Tile[];
  /** The size of a tile and the left edge of the page cache, in percent. */
  size: readonly [width: number, height: number];
  cacheX: number;
  /** The time during which the sync in flight runs. */
  syncSpan: readonly number[] | undefined;
  isOff: boolean;
  diskNote: string;
  /** Reports whether one of the three clients is blocked. */
  isWaiting?: (client: number) => boolean;
  /** Further objects, which lie under the tiles. */
  children: Snippet;
}
let { player, status, tiles, size, cacheX, syncSpan, isOff, diskNote, isWaiting, children }: Props =
  $props();

function placeOf({ from, to }: Tile, progress: number): string {
  const along = (axis: 0 | 1) => interpolateNumber(from[axis], to[axis])(easeSinInOut(progress));
  return `${along(0)}cqw ${along(1)}cqh`;
}

function explain(): void {
  player.pause();
  player.notify(status);
}
</script>

<div
  class="lane"
  style:grid-template-columns="{cacheX}% {DISK_X - cacheX}% minmax(0, 1fr)"
  style:--width="{size[0]}cqw"
  style:--height="{size[1]}cqh"
>
  <span></span>
  <Medium kind="memory" name="Page cache" note="not synced" {isOff} part="cache" />
  <Medium kind="disk" note={diskNote}><div class="log-tape"></div></Medium>
  {#if syncSpan && !isOff}
    <i class="progress" style:scale="{ramp(player.nowTicks, syncSpan)} 1"></i>
  {/if}
  <div class="objects" aria-hidden="true">
    {#each { length: 3 }, client (client)}
      <i
        class={['client shape', { waiting: isWaiting?.(client) }]}
        style:top="{clientAt(client)[1] + 5}%"
      ></i>
    {/each}
    <div>{@render children()}</div>
    {#each tiles as tile (tile.nth)}
      {const progress = $derived(isOff ? 1 : ramp(player.nowTicks, tile.span))}
      <span
        class="entry-card"
        data-concept={tile.record}
        hidden={!isOff && player.nowTicks < tile.span[0]!}
        style:--hue={hueOf(`order ${tile.nth + 1}`)}
        style:translate={placeOf(tile, progress)}
      ></span>
    {/each}
  </div>
  <button type="button" aria-label={status} onclick={explain}></button>
</div>

<style>
.lane {
  --space-1: 2px;
  --space-2: 4px;
  position: relative;
  display: grid;
  min-height: 0;
}

.lane :global(.medium p) {
  flex-wrap: var(--note-wrap, nowrap);
  row-gap: 0;
  overflow: hidden;
  line-height: 1.25;
  white-space: nowrap;
}

.lane :global([data-medium='disk']) {
  position: relative;
}

.log-tape {
  position: absolute;
  inset: 1.25rem 0 3px 3px;
}

.progress {
  position: absolute;
  grid-column: 2 / 3;
  inset: auto 0 0;
  height: 5px;
  background: var(--c-durable);
  transform-origin: left;
}

.objects {
  position: absolute;
  inset: 1.55rem 0 7px;
  container-type: size;
}

.client {
  position: absolute;
  left: 0.8%;
  width: 3.8%;
  height: 20%;
  border-radius: 3px 3px 0 0;
  box-shadow:
    -3px 7px 0 -2px var(--ink),
    3px 7px 0 -2px var(--ink);
}

.waiting {
  background: var(--highlight);
}

.entry-card {
  position: absolute;
  inset: calc(var(--height) * 0.17) auto auto calc(var(--width) * 0.17);
  width: calc(var(--width) * 0.66);
  height: calc(var(--height) * 0.66);
  border-radius: 15%;
}

.entry-card[data-concept='volatile'] {
  border: min(2px, var(--width) / 10) dashed var(--tone);
}

.entry-card[data-concept='lost'] {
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
</style>
