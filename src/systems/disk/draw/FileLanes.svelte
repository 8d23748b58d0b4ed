<script lang="ts">
// Draws the files in the page cache and on the disk, on a common scale. Unsynced bytes and names are
// dashed, and only in the page cache. A power cut leaves hollow and torn boxes. A step can highlight
// `memory`, `disk`, `name` or `box-LABEL`. A segment is named by its ID, and can leave `cached-ID`.

import Medium from '../../../kit/draw/Medium.svelte';
import { cssPercent } from '../../../kit/text/format.ts';
import type { FilesState, Segment } from '../projection.ts';
import { type LaneBox, layoutLanes } from './file-lanes.ts';

interface Props {
  state: FilesState;
  /** Bytes represented by the full width. Fixing it keeps the scale steady as files grow. */
  capacityBytes?: number;
  /** Returns a short label for a segment. By default, segments have no label. */
  label?: (segment: Segment) => string;
  /** ID of the segment that the current event refers to. */
  current?: string | undefined;
  /** Uses compact lanes and omits the scale, for figures with many files. */
  isDense?: boolean;
  /** After a power cut, distinguishes the file’s size from the bytes that were durable before it. */
  showsChance?: boolean;
}
let {
  state,
  capacityBytes = 4096,
  label = () => '',
  current,
  isDense = false,
  showsChance = false,
}: Props = $props();

const { lanes, ticks } = $derived(layoutLanes(state, capacityBytes, label));
</script>

{#snippet strip(boxes: readonly LaneBox[], isCache: boolean)}
  <div class="strip">
    {#each ticks as { at } (at)}<i style:left={cssPercent(at)}></i>{/each}
    {#each boxes.filter(({ concept }) => isCache || concept !== 'volatile') as box (box.key)}
      {const isGone = $derived(isCache && box.concept !== 'volatile')}
      <div
        class={isGone ? undefined : 'shape ui-cell'}
        data-concept={isGone ? undefined : box.concept}
        data-part={isGone ? `cached-${box.key}` : `box-${box.label} ${box.key}`}
        data-current={box.key === current && !isGone ? '' : undefined}
        title={isGone ? undefined : box.title}
        style:left={cssPercent(box.x)}
        style:width={cssPercent(box.width)}
      >
        {#if !isGone}<b>{box.label}</b>{/if}
      </div>
    {/each}
  </div>
{/snippet}

<div class="ui-stack" style:--lane={isDense ? '1.25rem' : '2.5rem'}>
  <Medium kind="memory" name="Page cache" note="not synced" isOff={state.power === 'off'}>
    {#each lanes as { key, name, nameConcept, boxes } (key)}
      <p class={['ui-mono', { only: lanes.length === 1 }]} data-part="cached-name">
        {#if nameConcept === 'volatile'}
          <b class="shape" data-concept="volatile" data-part="name">{name}</b>
        {:else if lanes.length > 1}{name}{/if}
      </p>
      {@render strip(boxes, true)}
    {:else}
      {@render strip([], true)}
    {/each}
  </Medium>
  <Medium kind="disk">
    {#each lanes as lane (lane.key)}
      <div role="group" aria-label="File {lane.name}">
        <p class="head ui-spread ui-mono" data-part="name">
          {#if lane.nameConcept === 'volatile'}
            <span class="ui-soft" title={lane.nameTitle}>
              {lanes.length > 1 ? lane.name : 'no name'}
            </span>
          {:else}
            <b
              class="shape"
              data-concept={lane.nameConcept}
              data-part="stored-name"
              title={lane.nameTitle}
            >
              {lane.name}
            </b>
          {/if}
          {#if showsChance && lane.chanceBytes > 0}
            <span>{lane.size} bytes, <b>{lane.size - lane.chanceBytes}</b> were durable</span>
          {:else}
            <span><b>{lane.durableBytes}</b> of {lane.size} bytes durable</span>
          {/if}
        </p>
        {@render strip(lane.boxes, false)}
      </div>
    {:else}
      <p class="ui-note">The disk is empty.</p>
    {/each}
    {#if !isDense}
      <p class="ui-spread ui-note" aria-hidden="true">
        {#each ticks as { at, label } (at)}<span class="tick">
            <span>{at === 0 ? 'byte ' : ''}{label}</span>
          </span>{/each}
      </p>
    {/if}
  </Medium>
</div>

<style>
.strip {
  position: relative;
  height: var(--lane);
}

[role='group'] .strip {
  background: var(--band);
}

.strip > * {
  position: absolute;
  inset-block: 0;
}

i {
  border-inline-start: 1px solid var(--line);
}

.ui-cell {
  min-width: 0;
  min-height: 0;
  padding: 0;
  overflow: hidden;
}

.only {
  float: right;
  margin-top: -1.5rem;
}

.ui-cell[data-concept='durable'] {
  border-inline-end-color: var(--surface);
}

.head {
  height: 1.3rem;
  margin-block: var(--space-1);
}

p .shape {
  padding-inline: var(--space-2);
}

/* A label is centered on its tick, except at the two ends of the scale. */
.tick {
  display: flex;
  justify-content: center;
  width: 0;
  white-space: nowrap;
}

.tick:first-child {
  justify-content: flex-start;
}

.tick:last-child {
  justify-content: flex-end;
}
</style>
