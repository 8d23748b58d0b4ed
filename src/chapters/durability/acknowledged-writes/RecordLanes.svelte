<script lang="ts">
// The log's records in two lanes, page cache above disk, with each record under its order. The
// parent grid provides the areas `strip` and `scale` and sets the lane height.
import CacheAndDisk from '../../../kit/draw/CacheAndDisk.svelte';
import type { PromiseLayout } from './layout.ts';

interface Props {
  layout: PromiseLayout;
  /** The write that the current event refers to. */
  current: number | undefined;
  /** True while the power is off, when the page cache does not exist. */
  isOff: boolean;
  /** True if the disk acknowledges syncs without writing the data. */
  lies: boolean;
}
let { layout, current, isOff, lies }: Props = $props();

const percent = (part: number) => `${part * 100}%`;
const boxes = $derived(layout.columns.flatMap(({ pieces }) => pieces));
const currentBoxes = $derived(layout.columns.find(({ write }) => write === current)?.pieces ?? []);
</script>

<div class="strip">
  <CacheAndDisk
    {boxes}
    ticks={layout.ticks.map(({ x }) => x)}
    watermark={layout.watermark.x}
    isCurrent={(box) => currentBoxes.includes(box)}
    {isOff}
    {lies}
  />
</div>
<p class="scale" aria-hidden="true">
  {#each layout.ticks as tick (tick.x)}
    <span style:inset-inline-start={percent(tick.x)}>{tick.label}</span>
  {/each}
</p>

<style>
.strip {
  grid-area: strip;
}

.scale {
  margin: 0;
  position: relative;
  grid-area: scale;
  font-family: var(--font-mono);
  font-size: var(--text-min);
  color: var(--ink-soft);
}

.scale span {
  position: absolute;
  top: 0.35rem;
  translate: -50% 0;
}
</style>
