<script lang="ts">
// The records of the log, the page cache above the disk, each under its own order. It lies
// in two areas of the grid around it, `strip` and `scale`, which says how high a lane is.
import CacheAndDisk from '../../../marks/CacheAndDisk.svelte';
import type { PromiseLayout } from './layout.ts';

interface Props {
  layout: PromiseLayout;
  /** The write that the current event is about. */
  current: number | undefined;
  /** Without power there is no memory. */
  isOff: boolean;
  /** The disk says more than it does. */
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
