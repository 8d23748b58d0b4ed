<script lang="ts">
// One store's levels, with its tables as slabs (slabs.ts). A get is a line through its key.
import { ramp } from '../../../kit/draw/ramp.ts';
import { travel } from '../../../kit/draw/travel.svelte.ts';
import { cssPercent, plural } from '../../../kit/text/format.ts';
import { COPY, slabsBetween } from './slab-motion.ts';
import { type SideState, tablesAt } from './trees-projection.ts';

interface Props {
  side: SideState;
  /** The previous state, and the drawing's progress from there to `side`. */
  before: SideState;
  progress: number;
  /** The height of each level, which is 0 if it is not drawn, and of the whole drawing. */
  heights: readonly number[];
  ceiling: number;
  keyCount: number;
  readKey: number | undefined;
  /** The `data-part` name of the place that receives a copy of each rewritten table. */
  pile: string;
  onread: (key: number) => void;
}
let { side, before, progress, heights, ceiling, keyCount, readKey, pile, onread }: Props = $props();

const floorOf = (level: number) =>
  level < 0 ? ceiling : heights.slice(level + 1).reduce((sum, height) => sum + height, 0);
const slabs = $derived(slabsBetween(before, side, progress, floorOf));
const isCopying = $derived(ramp(progress, COPY) > 0 && progress < 1);
const crossed = $derived(readKey === undefined ? [] : tablesAt(side, readKey));
const middles = $derived(crossed.map((one) => floorOf(one.level) + one.bottom + one.height / 2));
const reached = $derived(middles.filter((y) => y >= ceiling * (1 - progress)));

/** The keyboard has no position, so it moves on by a tenth of the keys. */
function read({ currentTarget, clientX, detail }: MouseEvent): void {
  const { left, width } = (currentTarget as Element).getBoundingClientRect();
  const place = detail > 0 ? (clientX - left) / width : ((readKey ?? 0) / keyCount + 0.1) % 1;
  onread(Math.floor(ramp(place, [0, 1]) * (keyCount - 1)));
}
</script>

<div class="store">
  {#each heights as height, level}
    {#if height > 0}
      <p class="level" style:bottom={cssPercent(floorOf(level), ceiling)}><b>level {level}</b></p>
    {/if}
  {/each}
  <button type="button" aria-label="Get a key from {plural(slabs.length, 'table')}" onclick={read}>
    {#each slabs as { number, start, end, y, height, role, opacity, isRewritten } (number)}
      <span
        class="slab"
        data-role={role}
        data-part="{pile}-{number}"
        style:--start={start / keyCount}
        style:width={cssPercent(end - start, keyCount)}
        style:bottom={cssPercent(y, ceiling)}
        style:height={cssPercent(height, ceiling)}
        style:opacity
      >
        <span class="entry-stripes"></span>
      </span>
      {#if isRewritten && isCopying}
        {const trip = $derived({ from: `${pile}-${number}`, to: pile, span: COPY, resizes: true })}
        <span class="copy" {@attach travel(() => progress, trip)}></span>
      {/if}
    {/each}
    {#if readKey !== undefined}
      <span class="get" style:left={cssPercent(readKey, keyCount)} style:--progress={progress}>
        {#each reached as y}<i style:bottom={cssPercent(y, ceiling)}></i>{/each}
      </span>
    {/if}
  </button>
</div>
<p class="ui-note">
  {#if readKey === undefined}
    ← key range →
  {:else}
    <b data-part="read">Get: {plural(reached.length, 'table')}</b>
  {/if}
</p>

<style>
.store {
  position: relative;
  height: var(--store-height);
  font-size: var(--text-min);
}

.store :not(.copy, .entry-stripes, b) {
  position: absolute;
}

.level {
  inset-inline: 0;
  border-block-end: 1px solid var(--line-strong);
  line-height: 1.1;
  white-space: nowrap;
  translate: 0 1px;
}

.level > b {
  position: relative;
  z-index: 4; /* above a traveling copy */
  background: var(--surface);
}

button {
  inset: 0 0 0 var(--gutter);
  width: calc(100% - var(--gutter));
  padding: 0;
  container-type: inline-size;
  background: none;
  border: 0;
  cursor: pointer;
}

.slab {
  left: calc(var(--start) * 100%);
  overflow: hidden;
  background: linear-gradient(var(--c-durable) 5px, var(--fill, var(--surface)) 0);
  border: 1px solid var(--c-durable);
  box-shadow: 0 0 0 1px var(--surface);
}

/* Below the title bar, the stripes span all keys, so a key has one color in every table. */
.entry-stripes {
  width: 100cqw;
  height: 100%;
  margin: 5px 0 0 calc(var(--start) * -100cqw);
  opacity: 0.35;
}

[data-role='input'] {
  --c-durable: var(--c-current);
  --fill: var(--highlight);
}

[data-role='pending'] {
  background: color-mix(in srgb, var(--surface) 70%, transparent);
}

.slab:not([data-role='live']) > * {
  display: none;
}

.copy {
  background: var(--ink-soft);
  opacity: 0.45;
}

.get {
  inset-block: 0;
  width: 3px;
  background: linear-gradient(var(--ink) 0 0) top / 100% calc(var(--progress) * 100%) no-repeat;
}

.get > i {
  width: 13px;
  height: 7px;
  background: var(--highlight);
  border: 1px solid var(--ink);
  border-radius: 4px;
  translate: -5px 50%;
}

.ui-note {
  margin: 2px 0 -4px var(--gutter);
  text-align: center;
  white-space: nowrap;
}

.ui-note > b {
  padding-inline: var(--space-1);
  color: var(--ink);
}
</style>
