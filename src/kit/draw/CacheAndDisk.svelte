<script lang="ts">
// Draws a file as two lanes, with the page cache above the disk. Appended bytes appear dashed in
// the upper lane, and move down and turn solid when synced. A power cut leaves hollow and torn
// boxes. An ancestor sets the lane height and spacing with --lane and --gap.
import type { LaneBox } from './file-lanes.ts';

interface Props {
  boxes: readonly LaneBox[];
  /** Sector boundaries, as fractions of the width. `watermark` is the end of the durable bytes. */
  ticks: readonly number[];
  watermark: number;
  isCurrent: (box: LaneBox) => boolean;
  /** With the power off, memory is gone and only data that may have reached the disk remains. */
  isOff: boolean;
  /** Set if the disk acknowledges syncs that it has not performed. */
  lies?: boolean;
}
let { boxes, ticks, watermark, isCurrent, isOff, lies = false }: Props = $props();

const percent = (part: number) => `${part * 100}%`;
</script>

<div class="strip" data-off={isOff ? '' : undefined} data-lies={lies ? '' : undefined}>
  <div class="cache"></div>
  <div class="disk"></div>
  {#each ticks as tick (tick)}
    <span class="tick" style:inset-inline-start={percent(tick)}></span>
  {/each}
  <span class="watermark" style:inset-inline-start={percent(watermark)}></span>
  {#each boxes as box (box.key)}
    <div
      class="shape box"
      data-concept={box.concept}
      data-moves
      data-current={isCurrent(box) ? '' : undefined}
      title={box.title}
      style:inset-inline-start={percent(box.x)}
      style:width={percent(box.width)}
      style:--row={box.row}
    >
      <span>{box.label}</span>
    </div>
  {/each}
</div>

<style>
.strip {
  position: relative;
  height: calc(2 * var(--lane) + var(--gap));
}

.cache,
.disk {
  position: absolute;
  inset-inline: 0;
  height: var(--lane);
}

.cache {
  top: 0;
  border-block: 1px dashed var(--line);
}

.disk {
  bottom: 0;
  background: var(--band);
  border-block: 1px solid var(--line-strong);
}

.strip[data-lies] .disk {
  background: repeating-linear-gradient(-45deg, var(--line) 0 1px, transparent 1px 7px) var(--band);
  border-block-style: dotted;
}

.strip[data-off] .cache {
  background: repeating-linear-gradient(-45deg, var(--line) 0 1px, transparent 1px 6px);
}

.tick {
  position: absolute;
  bottom: 0;
  width: 1px;
  height: var(--lane);
  background: var(--line-strong);
}

.watermark {
  position: absolute;
  bottom: -5px;
  z-index: 1;
  width: 2px;
  height: calc(var(--lane) + 11px);
  translate: -1px 0;
  background: var(--c-durable);
  transition: inset-inline-start var(--motion-step) var(--motion-ease);
}

.watermark::after {
  position: absolute;
  top: -5px;
  left: -4px;
  border: 5px solid transparent;
  border-top-color: var(--c-durable);
  content: '';
}

.box {
  position: absolute;
  top: 0;
  display: grid;
  place-items: center;
  height: var(--lane);
  overflow: hidden;
  transform: translateY(calc(var(--row) * (var(--lane) + var(--gap))));
  font-family: var(--font-mono);
  font-size: var(--text-label);
  font-weight: 600;
}

.box[data-current] {
  z-index: 2;
  overflow: visible;
}

.box[data-concept='durable'] {
  border-inline-end-color: var(--surface);
}

.box[data-concept='lost'] span {
  padding-inline: 0.4em;
  background: var(--surface);
  text-decoration: line-through;
}

.strip[data-off] .box[data-concept='volatile'] {
  opacity: 0.6;
}
</style>
